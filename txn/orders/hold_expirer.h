#pragma once

#include <map>
#include <string>
#include <vector>

#include "absl/container/flat_hash_set.h"
#include "txn/orders/order_writer.h"
#include "txn/write/due_scan.h"

namespace paxledger {

/// Ends the holds and orders that have timed out on the shards of this node. Those that a request waits for go first.
/// Threads: the event loop.
/// Source:  transactions.md rules 12 and 23
class HoldExpirer {
 public:
  HoldExpirer(NodeContext& node, Settler& settler, Coordinator& coordinator, OrderWriter& orders);

  /// Call this a few times a second.
  void Look();
  void Stop() { stopped_ = true; }

 private:
  struct Work {
    DueScan scan;
    bool running = false;
  };

  bool MayWork(ShardId shard) const { return !stopped_ && !node_.timers_paused() && node_.Hosts(shard); }
  Task<void> Run(ShardId shard);
  /// `holds`: their ledger keys.
  void Send(ShardId shard, const std::vector<std::string>& holds);
  Task<void> ExpireOrder(LedgerKey order);

  NodeContext& node_;
  Settler& settler_;
  Coordinator& coordinator_;
  OrderWriter& orders_;
  std::map<ShardId, Work> work_;
  absl::flat_hash_set<LedgerKey> holds_in_flight_;
  absl::flat_hash_set<LedgerKey> orders_in_flight_;
  bool stopped_ = false;
  Counter& expired_;
  Gauge& open_;
  Gauge& overdue_seconds_;
};

}  // namespace paxledger
