#pragma once

#include "txn/context/node_context.h"

namespace paxledger {

/// Reads a shard's journal from before format level 13. It finds the ledgers, so that new ones can skip that part, and the captures, so that
/// refunds need no index. It reads archived entries only once an index or a feed has had to read them for want of this.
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
