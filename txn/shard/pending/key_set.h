#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/function_ref.h"
#include "txn/shard/pending/row_changes.h"

namespace paxledger {

/// A sorted set of keys in a shard's state. It is on disk; what changed since the last checkpoint is in memory.
/// Owns:    its rows in kState, which have empty values and which a checkpoint writes. Borrows the engine.
/// Threads: the event loop.
class StoredKeySet {
 public:
  StoredKeySet(ShardId shard, StateRow kind, Engine& engine)
      : prefix_(StateRowKey(shard, kind, {})), engine_(engine) {}

  /// Only a missing key may be added, and only a present one removed. The two then cancel out before they reach the disk.
  enum class Change : uint8_t { kAdd, kRemove };
  void Apply(Change change, std::string key);

  /// Visits the keys from `begin` and below `end`, until `visit` returns false. A read error stops the process.
  void ForEach(std::string_view begin, std::string_view end,
               absl::FunctionRef<bool(std::string_view)> visit) const;
  /// The rest of the first `limit` keys that have `prefix`, where that rest is above `after`.
  std::vector<std::string> Suffixes(const std::string& prefix, std::string_view after, size_t limit) const;

  size_t unwritten() const { return changes_.recent.size(); }
  /// See RowChanges.
  void BeginRows() { changes_.BeginRows(); }
  void AddRows(size_t* budget, EngineBatch* batch);
  void RowsWritten() { changes_.RowsWritten(engine_); }

 private:
  std::string prefix_;
  Engine& engine_;
  RowChanges<Change> changes_;
};

}  // namespace paxledger
