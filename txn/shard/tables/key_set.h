#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "replication/store/engine.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {

/// A sorted set of keys in a shard's state. It is on disk; what changed since the last checkpoint is in memory.
/// Owns:    its rows in kState, which have empty values and which a checkpoint writes. Borrows the engine.
/// Threads: the node's strand.
class StoredKeySet {
 public:
  StoredKeySet(ShardId shard, StateRow kind, Engine& engine)
      : prefix_(StateRowKey(shard, kind, {})), engine_(engine) {}

  void Add(std::string key) { changed_[std::move(key)] = true; }
  void Remove(std::string key) { changed_[std::move(key)] = false; }
  /// The first `limit` keys from `begin` on and below `end`, followed by the next key if that leaves room. A damaged row stops the process.
  std::set<std::string> Scan(std::string_view begin, std::string_view end, size_t limit) const;

  void AppendRows(EngineBatch* batch);
  void RowsWritten() { writing_.clear(); }

 private:
  using Changes = std::map<std::string, bool, std::less<>>;  // by key: whether it is in the set
  bool Survives(std::string_view key) const;

  std::string prefix_;
  Engine& engine_;
  Changes changed_;
  Changes writing_;
};

}  // namespace paxledger
