#pragma once

#include "txn/context/node_context.h"

namespace paxledger {

/// Finds the ledgers that a shard's journal names before format level 13, so that new ledgers can skip that part. It reads archived entries
/// only once an index or a feed has had to read them for want of this.
/// Threads: the event loop.
class FirstEntryBackfill {
 public:
  explicit FirstEntryBackfill(NodeContext& node) : node_(node) {}

  /// Call this periodically for each hosted shard.
  void Look(ShardId shard);
  void Stop() { stopped_ = true; }

 private:
  bool HasWork(ShardId shard);
  Task<void> Run(ShardId shard);

  NodeContext& node_;
  bool running_ = false;  // for one shard at a time
  bool stopped_ = false;
};

}  // namespace paxledger
