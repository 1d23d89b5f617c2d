#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>

#include "absl/container/flat_hash_map.h"
#include "base/async/task.h"
#include "base/digest.h"
#include "txn/context/node_context.h"
#include "txn/shard/tally.h"
#include "txn/write/order.h"

namespace paxledger {

/// The batch items that start in one turn travel as a convoy, with one task and one timer for all. A convoy handles only the usual case: a new id,
/// and a first attempt that is committed or refused. An item that meets anything else leaves the convoy, and the coordinator continues with it.
/// Shards see the same commands either way. Items with a shard on another node form a *remote* convoy, which has one watch for each such shard.
/// Borrows: the node and the owner.
/// Threads: the node's strand.
/// Source:  ADR 0024, ADR 0061, ADR 0065
class Convoys : private VoteRelay {
 public:
  /// Each order that was taken ends with OnFinished, OnLeft or OnLeftUnfinished. No call comes inside Apply.
  class Owner {
   public:
    virtual ~Owner() = default;
    virtual void OnDecided(const TransactionOrder& order, TransactionResult&& result) = 0;
    /// No shard has a reservation of the order any more.
    virtual void OnFinished() = 0;
    /// Its caller has no response yet. `sending` describes its first attempt; nullopt: nothing was sent.
    virtual void OnLeft(TransactionOrder order, std::optional<Sending> sending) = 0;
    /// The home's vote on the first attempt of an order arrived after the order had left. See Vote::made_by.
    virtual void OnLateVote(const Digest& digest, ReplicaId made_by) = 0;
    /// It was decided, and Finish was sent. `round` is 1 if that may have been lost, and otherwise 0.
    virtual void OnLeftUnfinished(TransactionOrder order, Tally tally, uint32_t round) = 0;
  };

  Convoys(NodeContext& node, Owner& owner);
  Convoys(const Convoys&) = delete;
  Convoys& operator=(const Convoys&) = delete;
  ~Convoys() override;

  /// Adds the order to a convoy that is being gathered. False: it must go alone; nothing was sent, and `order` is as it was.
  bool Take(TransactionOrder& order);
  /// Ends the gathering. In the same turn as `Take`.
  void Depart();
  /// Where an order of this body is in a convoy, the owner hears of it now.
  void Release(const Digest& digest);

 private:
  struct Convoy;
  struct Member;
  struct Seat {
    Convoy* convoy;
    size_t number;
  };
  /// False: nothing was sent.
  bool Send(const TransactionOrder& order);
  Task<void> Follow(std::unique_ptr<Convoy> convoy);
  /// Asks the hosts what they know of a remote convoy's members, and then sends the commands of those that are new.
  Task<void> AskAndSend(Convoy& convoy);
  void WatchHosts(Convoy& convoy);
  void OnTold(Convoy& convoy, ShardId shard, const ToldVotes& told);
  /// Fills in the assets for a remote member's response. False if one is not known here.
  bool FindAssets(Member& member);
  /// False if votes may have been lost or withdrawn.
  bool IsIntact(const Convoy& convoy) const;
  /// Only records the vote, so it may run inside Apply.
  static void Record(Seat seat, ShardId shard, const Vote& vote);
  /// Acts on the votes that have come.
  void Advance(Seat seat);
  void Respond(Convoy& convoy, Member& member, const Decision& decision);
  /// Hands the member to the owner, unless it is finished.
  void Vacate(Seat seat);
  void Remove(Convoy& convoy, Member& member);

  // VoteRelay
  void OnVote(ShardId shard, const Vote& vote) override;
  bool Awaits(const Digest& digest) const override;
  void OnDistrusted(ShardId shard) override;

  NodeContext& node_;
  Owner& owner_;
  std::unique_ptr<Convoy> gathering_;
  std::unique_ptr<Convoy> gathering_remote_;
  absl::flat_hash_map<Digest, Seat> seats_;
  ByteBuffer command_;
};

}  // namespace paxledger
