#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/strong_id.h"
#include "replication/store/engine.h"

namespace paxledger {

/// The open plans of a shard in the order of their next tries. They lie on disk; what changed since the last checkpoint is in memory.
/// Follows from the plans' rows, and is in no digest.
/// Owns:    its rows in kState, which a checkpoint writes. Borrows the engine.
/// Threads: the node's strand.
/// Format:  docs/formats.md#shard-state
class PlanQueue {
 public:
  PlanQueue(ShardId shard, Engine& engine) : shard_(shard), engine_(engine) {}

  /// `plan`: its ledger key.
  void Add(LogTime at, std::string_view plan);
  void Remove(LogTime at, std::string_view plan);
  /// Those of `now` or before, the earliest first. A damaged row stops the process.
  std::vector<std::string> Due(LogTime now, size_t limit);

  void AppendRows(EngineBatch* batch);
  void RowsWritten() { writing_.clear(); }

 private:
  using Changes = std::map<std::string, bool, std::less<>>;  // by time and plan: whether it is there

  bool IsThere(std::string_view place) const;

  ShardId shard_;
  Engine& engine_;
  Changes changed_;
  Changes writing_;
  std::string
      floor_;  // none is before it: a look neither reads the disk in vain, nor walks over what was deleted
};

}  // namespace paxledger
