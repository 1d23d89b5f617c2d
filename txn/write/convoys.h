#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>

#include "absl/container/flat_hash_map.h"
#include "base/async/task.h"
#include "base/digest.h"
#include "txn/context/node_context.h"
#include "txn/write/order.h"

namespace paxledger {

/// The transactions of batches that are begun in one turn travel as a convoy: one task and one timer for all. Only the plain way is gone here:
/// a new id, one shard that is hosted here, one Execute, committed or refused. Whoever meets anything else leaves the convoy and goes on alone, from
/// where it stands. Shards see the same commands either way.
/// Borrows: the node and the owner.
/// Threads: the node's strand.
/// Source:  ADR 0024
class Convoys : private VoteRelay {
 public:
  /// Hears of each order that was taken exactly once, never inside Apply.
  class Owner {
   public:
    virtual ~Owner() = default;
    virtual void OnArrived(TransactionOrder order, TransactionResult result) = 0;
    /// Its first attempt was handed to the shard.
    virtual void OnLeft(TransactionOrder order, Sending sending) = 0;
  };

  Convoys(NodeContext& node, Owner& owner);
  Convoys(const Convoys&) = delete;
  Convoys& operator=(const Convoys&) = delete;
  ~Convoys() override;

  /// Sends the order with the convoy that is being gathered. False: it must go alone; nothing was sent, and `order` is as it was.
  bool Take(TransactionOrder& order);
  /// Ends the gathering. In the same turn as `Take`.
  void Depart();
  /// Where an order of this body is in a convoy, the owner hears of it now.
  void Release(const Digest& digest);

 private:
  struct Convoy;
  struct Seat {
    Convoy* convoy;
    size_t number;
  };
  Task<void> Follow(std::unique_ptr<Convoy> convoy);
  void Vacate(Seat seat);

  // VoteRelay
  void OnVote(ShardId shard, const Vote& vote) override;
  bool Awaits(const Digest& digest) const override;
  void OnDistrusted(ShardId) override {}  // counts as a lost peer, which ends all convoys

  NodeContext& node_;
  Owner& owner_;
  std::unique_ptr<Convoy> gathering_;
  absl::flat_hash_map<Digest, Seat> seats_;
};

}  // namespace paxledger
