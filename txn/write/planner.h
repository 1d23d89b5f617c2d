#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "base/async/task.h"
#include "txn/context/node_context.h"
#include "txn/write/coordinator.h"
#include "txn/write/due_scan.h"
#include "txn/write/settler.h"

namespace paxledger {

class WriteGate;

/// The payment that is try `number` of a plan: the same whoever makes it.
Transaction PaymentOf(Transaction plan, uint32_t number, ShardId arbiter);

/// Does what is due on the shards that are hosted here: sends the payments of plans, in batches that give way to those of clients
/// (corrections.md rule 7), and has an entry written when the notice of a hold is due.
/// Threads: the node's strand.
class Planner {
 public:
  Planner(NodeContext& node, Settler& settler, Coordinator& coordinator)
      : node_(node), settler_(settler), coordinator_(coordinator) {}

  /// To be called a few times a second.
  void Look(ShardId shard);
  void Stop() { stopped_ = true; }
  /// Nothing is paid from or into a ledger that the gate stops. It must outlive the planner.
  void set_gate(WriteGate* gate) { gate_ = gate; }

 private:
  struct Work {
    bool running = false;
    DueScan scan;
    /// Tries that came to an end which the plan's row does not show; the next is made when its hour has come.
    absl::flat_hash_map<LedgerKey, uint32_t> spent;
  };

  bool MayPay() const;
  /// `ledger` is a stored name.
  bool IsStopped(std::string_view ledger) const;
  Task<void> Fire(ShardId shard);
  /// Of the plans that have these ledger keys.
  Task<std::vector<Transaction>> Payments(ShardId shard, std::vector<std::string> due);

  NodeContext& node_;
  Settler& settler_;
  Coordinator& coordinator_;
  WriteGate* gate_ = nullptr;
  std::map<ShardId, Work> work_;
  bool stopped_ = false;
};

}  // namespace paxledger
