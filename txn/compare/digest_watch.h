#pragma once

#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "base/async/task.h"
#include "base/metrics/metrics.h"
#include "base/strong_id.h"
#include "txn/compare/digest_verdict.h"
#include "txn/compare/divergence_finder.h"
#include "txn/context/node_context.h"
#include "txn/context/node_messages.h"
#include "txn/context/wakeup.h"
#include "txn/shard/shard_comparison.h"

namespace paxledger {

/// Compares the state of each shard that is hosted here with the other members', at equal indexes, every second while it changes.
/// Whoever differs from a majority of equal ones stops serving the shard, says which keys came out differently, and has a peer's
/// state take the place of its own. It serves again once it was seen to be as most members, or as all that are left where these are
/// most members; from the second time on it rests before that, twice as long each time. Who was found wrong is held to be so until
/// another state is there, whoever is away meanwhile. Where no majority is equal otherwise, it is said, and nobody gives out his state:
/// nobody knows whose is wrong.
/// Where the journals differ too, no state cures it: it is said, and whoever differs from a majority serves the shard no more.
/// Threads: the node's strand.
class DigestWatch {
 public:
  explicit DigestWatch(NodeContext& node);
  DigestWatch(const DigestWatch&) = delete;
  DigestWatch& operator=(const DigestWatch&) = delete;

  Task<void> Run();
  void Stop() { stop_.Set(); }

  /// What other nodes' watches are told.
  DigestsAnswer Say(const DigestsQuestion& question);
  /// Data centres are not filled in.
  ShardComparison Of(ShardId shard) const;

 private:
  struct Heard {
    ShardDigests said;     // in the last round that it answered
    LogIndex compared_at;  // the newest
    bool agrees = true;
    bool wrong = false;  // a majority with this one had another state; it has none in its place yet
  };
  struct Watched {
    LogIndex asked_at;     // of this round; 0: the shard is left out
    LogIndex agreed_at;    // all members that were heard were equal there
    LogIndex differed_at;  // the newest index at which some were not: that all were equal before says nothing
    DigestVerdict verdict;
    std::map<ReplicaId, Heard> heard;
    std::optional<Divergence> divergence;
    bool looking = false;        // for what diverged
    uint32_t wrong = 0;          // how often the state here was, since the process began
    int64_t rests_until_us = 0;  // the one that took its place serves no sooner

    bool AgreesAt(ReplicaId replica, LogIndex index) const {
      auto found = heard.find(replica);
      return found != heard.end() && found->second.agrees && found->second.compared_at == index;
    }
  };

  bool IsSettled(ShardId shard, const std::vector<ReplicaId>& members) const;
  LogIndex CommonIndex(ShardId shard, const std::vector<ReplicaId>& members);
  std::map<ReplicaId, DigestsQuestion> Questions();
  Task<void> AskAll();
  Task<absl::Status> AskOne(ReplicaId peer, DigestsQuestion question);
  void Judge(ShardId shard);
  std::vector<SaidDigests> SaidAt(ShardId shard, const DigestsAtIndex& own);
  void Accept(ShardId shard, size_t members, size_t heard);
  void NoteAgreement(ShardId shard, const std::vector<ReplicaId>& members);
  void NoteDivergence(ShardId shard, LogIndex at);
  Task<void> Look(DivergedWithin within);
  void Replace(ShardId shard, LogIndex wrong_since);
  void CountOpen();

  NodeContext& node_;
  std::vector<Watched> shards_;
  Wakeup stop_;
  Counter& divergences_;
  Gauge& open_;
  Gauge& distrusted_;
};

}  // namespace paxledger
