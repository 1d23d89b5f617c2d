#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "base/strong_id.h"
#include "replication/store/engine.h"
#include "txn/shard/tables/key_set.h"

namespace paxledger {

/// The open plans of a shard in the order of their next tries. They lie on disk; what changed since the last checkpoint is in memory.
/// Follows from the plans' rows, and is in no digest.
/// Owns:    its rows in kState, which a checkpoint writes. Borrows the engine.
/// Threads: the node's strand.
/// Format:  docs/internals/formats.md#shard-state
class PlanQueue {
 public:
  PlanQueue(ShardId shard, Engine& engine) : places_(shard, StateRow::kPlanDue, engine) {}

  /// `plan`: its ledger key.
  void Add(LogTime at, std::string_view plan);
  void Remove(LogTime at, std::string_view plan);
  /// Those of `now` or before, the earliest first. A damaged row stops the process.
  std::vector<std::string> Due(LogTime now, size_t limit);

  void AppendRows(EngineBatch* batch) { places_.AppendRows(batch); }
  void RowsWritten() { places_.RowsWritten(); }

 private:
  StoredKeySet places_;  // time and plan
  std::string
      floor_;  // none is before it: a look neither reads the disk in vain, nor walks over what was deleted
};

}  // namespace paxledger
