#include "txn/list_watches.h"

#include <algorithm>
#include <optional>

#include "txn/context/watch_lists.h"
#include "txn/shard/limits.h"

namespace paxledger {

void ListWatches::Begin(ReplicaId from, const WatchTries& request) {
  const Name name{from, request.watch};
  const size_t count = request.tries.size();
  const bool is_hosted = request.shard.value < node_.shards() && node_.Hosts(request.shard);
  if (!is_hosted || watches_.contains(name) || tries_of_[from] + count > limits::kVoteWatchesPerPeerMax)
    return Reject(name);
  tries_of_[from] += count;
  watched_.Add(static_cast<int64_t>(count));
  const TimerId timer = node_.timers().Set(node_.now_us() + limits::kVoteWatchUs,
                                           [this, name] { End(name.first, name.second); });
  Watch& watch = watches_.emplace(name, Watch{name, request.shard, timer}).first->second;

  ShardMachine& machine = node_.machine(request.shard);
  watch.digests.reserve(count);
  for (const Try& of : request.tries) {
    machine.PrefetchId(of.key.ledger, of.key.id);
    places_[of.digest].push_back({&watch, static_cast<uint32_t>(watch.digests.size())});
    watch.digests.push_back(of.digest);
  }
  for (uint32_t position = 0; position < count; ++position) {
    if (const std::optional<Vote> vote = machine.FindVote(request.tries[position]))
      AppendListedVote(position, *vote, &watch.votes);
  }
  Send(watch, ToldVote::Why::kAsked);
}

void ListWatches::End(ReplicaId from, uint64_t id) {
  const auto found = watches_.find({from, id});
  if (found == watches_.end()) return;
  const Watch& watch = found->second;
  for (const Digest& digest : watch.digests) {
    const auto of_digest = places_.find(digest);
    auto& places = of_digest->second;
    places.erase(std::ranges::find(places, &watch, &Place::watch));
    if (places.empty()) places_.erase(of_digest);
  }
  tries_of_[from] -= watch.digests.size();
  watched_.Add(-static_cast<int64_t>(watch.digests.size()));
  node_.timers().Cancel(watch.timer);
  watches_.erase(found);
}

void ListWatches::OnVote(ShardId shard, const Vote& vote) {
  if (places_.empty()) return;
  const auto found = places_.find(vote.of.digest);
  if (found == places_.end()) return;
  for (const Place& place : found->second) {
    Watch& watch = *place.watch;
    if (watch.shard != shard) continue;
    if (watch.vote_count == 0) with_votes_.push_back(watch.name);
    AppendListedVote(place.position, vote, &watch.votes);
    // An entry can repeat a command any number of times.
    if (++watch.vote_count == limits::kTriesAskedMax) Send(watch, ToldVote::Why::kApplied);
  }
}

void ListWatches::OnApplied() {
  for (const Name& name : with_votes_) {
    const auto found = watches_.find(name);
    if (found != watches_.end() && found->second.vote_count > 0) Send(found->second, ToldVote::Why::kApplied);
  }
  with_votes_.clear();
}

void ListWatches::OnDistrusted(ShardId shard) {
  std::vector<Name> affected;
  for (const auto& [name, watch] : watches_) {
    if (watch.shard == shard) affected.push_back(name);
  }
  for (const Name& name : affected) {
    Reject(name);
    End(name.first, name.second);
  }
}

void ListWatches::Send(Watch& watch, ToldVote::Why why) {
  watch.vote_count = 0;
  node_.mail().Send(watch.name.first, ToldVotes{watch.name.second, why, std::exchange(watch.votes, {})});
}

void ListWatches::Reject(Name name) {
  rejected_.Add();
  node_.mail().Send(name.first, ToldVotes{name.second, ToldVote::Why::kRefused, {}});
}

}  // namespace paxledger
