#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/container/inlined_vector.h"
#include "base/digest.h"
#include "base/metrics/metrics.h"
#include "txn/context/node_context.h"
#include "txn/context/node_messages.h"

namespace paxledger {

/// Serves the WatchTries of other nodes: sends each watch one list of votes for each entry that concerns it.
/// Owns:    the watches, which end after limits::kVoteWatchUs at the latest. Borrows the node and the metrics.
/// Threads: the node's strand.
/// Source:  ADR 0065
class ListWatches {
 public:
  /// `watched` counts tries, and `rejected` watches.
  ListWatches(NodeContext& node, Gauge& watched, Counter& rejected)
      : node_(node), watched_(watched), rejected_(rejected) {}
  ListWatches(const ListWatches&) = delete;
  ListWatches& operator=(const ListWatches&) = delete;

  /// Rejects the watch if the shard is not hosted here, or if the lists of `from` would exceed limits::kVoteWatchesPerPeerMax tries.
  void Begin(ReplicaId from, const WatchTries& request);
  /// Ignores an unknown watch.
  void End(ReplicaId from, uint64_t id);

  // As in VoteRelay.
  void OnVote(ShardId shard, const Vote& vote);
  bool Awaits(const Digest& digest) const { return !places_.empty() && places_.contains(digest); }
  void OnApplied();
  void OnDistrusted(ShardId shard);

 private:
  using Name = std::pair<ReplicaId, uint64_t>;
  struct Watch {
    Name name;
    ShardId shard;
    TimerId timer = 0;
    std::vector<Digest> digests{};
    std::string votes{};  // not sent yet
    size_t vote_count = 0;
  };
  struct Place {
    Watch* watch;
    uint32_t position;
  };

  void Send(Watch& watch, ToldVote::Why why);
  void Reject(Name name);

  NodeContext& node_;
  Gauge& watched_;
  Counter& rejected_;
  std::map<Name, Watch> watches_;
  absl::flat_hash_map<Digest, absl::InlinedVector<Place, 2>> places_;
  std::map<ReplicaId, size_t> tries_of_;
  std::vector<Name> with_votes_;  // in the entry that is being applied
};

}  // namespace paxledger
