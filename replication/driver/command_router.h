#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "replication/driver/disk_watch.h"
#include "replication/driver/peers.h"
#include "replication/driver/replica_turn.h"
#include "replication/driver/routing.h"
#include "replication/driver/shard_replica.h"

namespace paxledger {

/// Brings commands to whoever can have them chosen soonest: says who that is, and keeps what waits until the turn ends.
/// Threads: the node's strand.
class CommandRouter {
 public:
  /// Borrows all.
  CommandRouter(const ReplicaOptions& options, const ReplicaPorts& ports, ShardReplicas& shards, Peers& peers,
                DiskWatch& disk, ReplicaTurn& turn);

  /// `attempt` counts the caller's tries, from 0.
  void Route(ShardId shard, PendingCommand command, uint32_t attempt);
  /// Of another node, which knows the shard to be chosen up to `forwarded.chosen`.
  void Take(ReplicaId from, ForwardedCommands& forwarded);
  /// To one who may propose, where this replica may not.
  void RouteElsewhere(ShardId shard, PendingCommand command, uint32_t attempt);
  /// A command that was sent on for the last time: it is proposed where it comes to.
  static void EndWay(PendingCommand& command) { command.hops = kHopsMax - 1; }

  /// At the end of a turn: proposes what was gathered, and sends the rest.
  void Propose();
  void Send();
  void Drop(ShardId shard) { proposals_[shard.value].clear(); }
  bool idle() const;

  /// Nodes to turn to for a shard, best first: see Replica::HostsOf.
  std::vector<ReplicaId> HostsOf(ShardId shard) const;
  /// Those of them that can be asked for entries and states now, and who left and still has the journal.
  std::vector<ReplicaId> SourcesOf(ShardId shard) const;
  /// One of them, the `turn`-th time; nullopt: nobody can be asked now.
  std::optional<ReplicaId> SourceOf(ShardId shard, uint32_t turn) const;
  /// Rule 14: members that are up, with the incarnation last heard from them.
  std::vector<Owner> HeirsOf(const Configuration& members) const;
  /// The round trip to the nearest majority of `members`, this replica among it.
  int64_t MajorityRoundTrip(const Configuration& members) const;
  /// The same without the time in queues; 0: unknown.
  uint64_t QuorumDistance(const Configuration& members) const;
  /// Whether all other members are up, and each has a known distance of at most `distance_us`.
  bool AreAllWithin(const Configuration& members, int64_t distance_us) const;
  /// Tells `owners()` this replica's quorum distance for each shard that it hosts.
  void UpdateOwnDistances();
  /// How all peers look now. True: one was up and is no more.
  bool UpdateHealth(int64_t now_us);
  /// The peers that were down, silent, deaf or jammed at the last `UpdateHealth`, in ascending order.
  const std::vector<ReplicaId>& unreached() const { return unreached_; }
  /// Also for this node itself. True: commands from here may have been lost on one of its links.
  bool NoteCondition(ReplicaId node, const NodeCondition& condition, int64_t now_us);
  /// Hands a shard over whose owner should be another, if it is time for that.
  void HandOverNext(int64_t now_us);
  /// Every shard that is owned here, each to one of the living.
  void HandOverAll();

  Router& owners() { return owners_; }
  /// See Replica::Spare.
  void set_spared(std::set<ReplicaId> nodes) { spared_ = std::move(nodes); }

 private:
  /// Of a forwarded command: to a host, to the owner, who is none any more, and to the next one. One that has so many is proposed
  /// where it is, lest it go in a circle, and so is one that is to take the shard over.
  static constexpr uint32_t kHopsMax = 4;
  /// A replica that cannot propose passes a command on until it has so many.
  static constexpr uint32_t kHopsBeforeDrop = 2 * kHopsMax;
  static constexpr int64_t kRelayUs = 1'000'000;  // after that, a coordinator repeats its commands anyway

  int64_t ToMajority(const Configuration& members, int64_t (PeerWatch::*measure)() const) const;
  void Gather(ShardId shard, PendingCommand command);
  void RouteAnew(ShardReplica& shard);
  std::optional<ReplicaId> ElsewhereWithRoom(ShardId shard, uint32_t attempt) const;
  /// It is up, and no other node has lost it. A link that carries little can look well although its node is congested.
  bool LooksWell(ReplicaId peer) const;
  void HandOver(const Router::HandOver& next);
  void Forward(ReplicaId to, ShardId shard, PendingCommand command);

  const ReplicaOptions& options_;
  const ReplicaPorts& ports_;
  ShardReplicas& shards_;
  Peers& peers_;
  DiskWatch& disk_;
  ReplicaTurn& turn_;
  Router owners_;
  std::set<ReplicaId> spared_;
  std::vector<ReplicaId> unreached_;
  std::map<ReplicaId, int64_t> forwarded_at_us_;        // the last time, by receiver
  std::vector<std::vector<PendingCommand>> proposals_;  // of this turn, by shard
  ShardSet proposing_;                                  // includes every shard that has some
  std::map<std::pair<ReplicaId, uint64_t>, ForwardedCommands>
      forwards_;  // by peer, and shard with urgency and hops
};

}  // namespace paxledger
