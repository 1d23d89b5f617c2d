#include "txn/write/convoys.h"

#include <algorithm>
#include <iterator>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/level.h"
#include "base/mark.h"
#include "base/planted.h"
#include "txn/context/watch_lists.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

constexpr int64_t kConvoyAssetsUs = 250'000;  // the longest that a convoy waits for assets before it sends
constexpr int64_t kLateVotesUs = 250'000;
static_assert(limits::kBegunPerTurn <= limits::kTriesAskedMax, "one watch holds a whole convoy");

/// These two are the id's for ever, whatever attempt they came of (transactions.md rule 3).
bool IsOutcome(const Decision& decision) {
  return decision.kind == DecisionKind::kCommitted || decision.kind == DecisionKind::kRefused;
}

Try FirstTryOf(const TransactionOrder& order) {
  return {LedgerKey{std::string(order.body().ledger), order.body().fields.id}, order.digest, 1};
}

/// A vote that is recorded needs no entry to be told again.
bool HasVotedHere(NodeContext& node, ShardId shard, const TransactionOrder& order) {
  const TransactionRef body = order.body();
  return node.Hosts(shard) && node.machine(shard).KnowsId(body.ledger, body.fields.id) &&
         node.machine(shard).FindVote(FirstTryOf(order)).has_value();
}

}  // namespace

struct Convoys::Member {
  Member(TransactionOrder&& taken, int64_t patience, ShardId home_shard)
      : order(std::move(taken)), patience_us(patience), home(home_shard) {}

  TransactionOrder order;
  int64_t patience_us = 0;
  ShardId home;
  std::unique_ptr<Tally> tally{};                    // null: it has one participant
  std::optional<Decision> outcome{};                 // of its only participant
  ReplicaId made_by{};                               // see Vote
  std::optional<std::vector<std::string>> assets{};  // in a remote convoy, once all are known
  bool sent = false;
  bool voted = false;
  bool answered = false;
  bool gone = false;
};

struct Convoys::Convoy {
  Convoy(NodeContext& node, bool remote)
      : is_remote(remote), wakeup(node.wakes()), peer_losses(node.peer_losses()) {
    members.reserve(limits::kBegunPerTurn);
  }

  struct Watch {
    std::optional<uint64_t> id;
    std::vector<size_t> members;  // by position in the watch
    bool heard = false;
  };

  bool is_remote;
  Wakeup wakeup;
  uint64_t peer_losses;
  int64_t votes_until_us =
      std::numeric_limits<int64_t>::max();  // the first member has waited long enough then
  int64_t answered_us = 0;                  // when the last Finish was sent
  std::vector<Member> members;
  std::vector<size_t> voted;  // members, since the task looked last
  size_t seated = 0;
  size_t unanswered = 0;
  std::map<ShardId, Watch> watches;
  size_t unheard = 0;     // watches
  bool rejected = false;  // a shard has no host that reports its votes
  bool expects_late_votes = false;
};

Convoys::Convoys(NodeContext& node, Owner& owner) : node_(node), owner_(owner) {
  node_.board().set_convoys(this);
}

Convoys::~Convoys() { node_.board().set_convoys(nullptr); }

bool Convoys::Take(TransactionOrder& order) {
  const bool is_remote =
      !std::ranges::all_of(order.participants, [this](ShardId shard) { return node_.Hosts(shard); });
  // Every node of a cluster at that level knows WatchTries.
  if (is_remote && !IsActive(Feature::kRemoteConvoys, node_.level())) return false;
  if (!is_remote && !Send(order)) return false;

  std::unique_ptr<Convoy>& gathering = is_remote ? gathering_remote_ : gathering_;
  if (gathering == nullptr) gathering = std::make_unique<Convoy>(node_, is_remote);
  Convoy& convoy = *gathering;
  const bool is_spread = order.participants.size() > 1;
  // This node does not measure the queues of other nodes. A remote convoy waits twice as long, so that BatchPace slows down first.
  const int64_t patience_us = node_.DrawPatienceMicros(is_remote ? 1 : 0);
  convoy.votes_until_us = std::min({convoy.votes_until_us, order.deadline_us, order.began_us + patience_us});
  const bool first = seats_.emplace(order.digest, Seat{&convoy, convoy.members.size()}).second;
  Check(first, "a body is under way once at a gateway");
  const ShardId home = is_spread
                           ? ShardOfTransaction(order.body().ledger, order.body().fields.id, node_.shards())
                           : order.participants.front();
  auto tally = is_spread ? std::make_unique<Tally>(FirstTryOf(order), order.participants) : nullptr;
  Member& member = convoy.members.emplace_back(std::move(order), patience_us, home);
  member.tally = std::move(tally);
  member.sent = !is_remote;
  ++convoy.seated;
  ++convoy.unanswered;
  return true;
}

bool Convoys::Send(const TransactionOrder& order) {
  const BodyCommand command{order.body(), order.digest, 1, order.after, node_.options().self};
  const bool is_spread = order.participants.size() > 1;
  std::vector<std::string> assets;
  if (is_spread && !ReadAssets(node_, command.body, &assets).empty()) return false;
  const auto has_voted = [&](ShardId shard) { return HasVotedHere(node_, shard, order); };
  if (std::ranges::any_of(order.participants, has_voted)) return false;
  const std::string_view encoded =
      is_spread
          ? EncodePrepare(command, order.participants, node_.WallOf(order.deadline_us), assets, &command_)
          : EncodeExecute(command, &command_);
  if (!node_.Submit(order.participants.front(), encoded, Urgency::kBulk, 0).ok()) return false;
  // Rule 17: from here on it may commit. A command that is not taken counts as lost, and the coordinator sends it again.
  for (size_t i = 1; i < order.participants.size(); ++i)
    node_.Submit(order.participants[i], encoded, Urgency::kBulk, 0).IgnoreError();
  return true;
}

void Convoys::Depart() {
  if (gathering_ != nullptr) node_.tasks().Spawn(Follow(std::move(gathering_)));
  if (gathering_remote_ != nullptr) node_.tasks().Spawn(Follow(std::move(gathering_remote_)));
}

void Convoys::Release(const Digest& digest) {
  if (seats_.empty()) return;
  const auto found = seats_.find(digest);
  if (found == seats_.end()) return;
  Mark("txn.convoy_left_for_the_same_body");
  const Seat seat = found->second;
  seat.convoy->wakeup.Set();  // it may have been the last
  Advance(seat);
  Vacate(seat);
}

Task<void> Convoys::Follow(std::unique_ptr<Convoy> convoy) {
  const auto until_us = [&] {
    return convoy->unanswered > 0 ? convoy->votes_until_us
                                  : convoy->answered_us + kFinishPatienceUs + node_.PatienceMicros();
  };
  if (convoy->is_remote) {
    co_await AskAndSend(*convoy);
  }
  while (convoy->seated > 0) {
    bool voted = co_await convoy->wakeup.Wait(until_us());
    (void)voted;
    for (const size_t number : std::exchange(convoy->voted, {})) Advance({convoy.get(), number});
    if (convoy->seated == 0 || (node_.now_us() < until_us() && IsIntact(*convoy))) continue;
    Mark("txn.convoy_dissolved");
    for (size_t number = 0; number < convoy->members.size(); ++number) Vacate({convoy.get(), number});
  }
  // A list that is on its way says whose command was executed. A later watch cannot tell, and the response would be marked as a replay.
  if (convoy->expects_late_votes) {
    co_await SleepFor(*node_.ports().executor, absl::Microseconds(kLateVotesUs));
  }
  for (const auto& [shard, watch] : convoy->watches) {
    if (watch.id.has_value()) node_.remote().EndWatch(*watch.id);
  }
}

bool Convoys::IsIntact(const Convoy& convoy) const {
  return !convoy.rejected && node_.peer_losses() == convoy.peer_losses;
}

Task<void> Convoys::AskAndSend(Convoy& convoy) {
  const int64_t asked_us = node_.now_us();
  const int64_t hear_until_us = std::min(convoy.votes_until_us, asked_us + node_.remote().PatienceMicros());
  WatchHosts(convoy);
  std::vector<LedgerKey> accounts;
  for (const Member& member : convoy.members) {
    if (!member.gone)
      std::ranges::move(UnknownAssets(node_, member.order.body()), std::back_inserter(accounts));
  }
  if (!accounts.empty()) {
    std::sort(accounts.begin(), accounts.end());
    accounts.erase(std::unique(accounts.begin(), accounts.end()), accounts.end());
    const Deadline soon{std::min(convoy.votes_until_us, asked_us + kConvoyAssetsUs)};
    co_await node_.remote().LearnAssets(std::move(accounts), Freshness::kApplied, soon);
  }
  // The first lists spare replays and conflicts an entry. If a host is slow, its later votes give the same results.
  while (convoy.unheard > 0 && IsIntact(convoy) && node_.now_us() < hear_until_us) {
    bool heard = co_await convoy.wakeup.Wait(hear_until_us);
    (void)heard;
  }
  if (!IsIntact(convoy) || node_.now_us() >= convoy.votes_until_us) {
    convoy.wakeup.Set();  // so that `Follow` dissolves it now
    co_return;
  }
  for (const auto& [shard, watch] : convoy.watches) node_.remote().DoubtUnheard(*watch.id);
  for (size_t number = 0; number < convoy.members.size(); ++number) {
    Member& member = convoy.members[number];
    if (member.gone) continue;
    member.sent = !member.voted && Send(member.order);
    if (member.sent) {
      FindAssets(member);  // now, because the node's cache may drop them
    } else {
      Vacate({&convoy, number});
    }
  }
}

void Convoys::WatchHosts(Convoy& convoy) {
  for (size_t number = 0; number < convoy.members.size(); ++number) {
    if (convoy.members[number].gone) continue;
    for (const ShardId shard : convoy.members[number].order.participants) {
      if (!node_.Hosts(shard)) convoy.watches[shard].members.push_back(number);
    }
  }
  convoy.unheard = convoy.watches.size();
  for (auto& entry : convoy.watches) {
    const ShardId shard = entry.first;
    Convoy::Watch& watch = entry.second;
    std::vector<Try> tries;
    tries.reserve(watch.members.size());
    for (const size_t number : watch.members) tries.push_back(FirstTryOf(convoy.members[number].order));
    watch.id = node_.remote().WatchList(
        shard, std::move(tries),
        [this, &convoy, shard](const ToldVotes& told) { OnTold(convoy, shard, told); });
    if (!watch.id.has_value()) convoy.rejected = true;
  }
}

void Convoys::OnTold(Convoy& convoy, ShardId shard, const ToldVotes& told) {
  Convoy::Watch& watch = convoy.watches.at(shard);
  if (told.why == ToldVote::Why::kRefused) {
    Mark("txn.remote_convoy_rejected");
    // The host may have found that its state is wrong.
    for (const size_t number : watch.members) {
      Member& member = convoy.members[number];
      if (!member.gone && member.tally != nullptr) member.tally->Forget(shard);
    }
    convoy.rejected = true;
    return convoy.wakeup.Set();
  }
  if (!std::exchange(watch.heard, true) && --convoy.unheard == 0) convoy.wakeup.Set();
  ReadVoteList(told.votes, [&](uint32_t position, const Vote& vote) {
    if (position >= watch.members.size()) return;
    const size_t number = watch.members[position];
    const Member& member = convoy.members[number];
    if (!member.gone) return Record({&convoy, number}, shard, vote);
    if (member.sent && !member.answered && shard == member.home && vote.of.attempt == 1)
      owner_.OnLateVote(member.order.digest, vote.made_by);
  });
}

bool Convoys::FindAssets(Member& member) {
  if (member.assets.has_value()) return true;
  std::vector<std::string> assets = UnnamedAssets(node_, member.order.body());
  if (std::ranges::any_of(assets, &std::string::empty)) return false;
  member.assets = std::move(assets);
  return true;
}

void Convoys::Advance(Seat seat) {
  Convoy& convoy = *seat.convoy;
  Member& member = convoy.members[seat.number];
  if (member.gone || !member.sent || !member.voted) return;
  if (member.tally == nullptr) {
    if (!member.outcome.has_value()) {
      Mark("txn.convoy_left_for_a_vote");
      return Vacate(seat);
    }
    if (convoy.is_remote && !FindAssets(member)) {
      Mark("txn.remote_convoy_left_for_an_asset");
      return Vacate(seat);
    }
    Remove(convoy, member);
    owner_.OnFinished();
    return Respond(convoy, member, *member.outcome);
  }
  const Tally& tally = *member.tally;
  if (tally.standing() == Tally::Standing::kOpen) return;
  if (!member.answered && (!IsOutcome(tally.decision()) || tally.was_told())) {
    Mark("txn.convoy_left_for_a_vote");
    return Vacate(seat);
  }
  if (tally.finished_everywhere()) {
    Mark("txn.convoy_finished");
    Remove(convoy, member);
    owner_.OnFinished();
  } else if (!member.answered && !Bug("txn.convoy_sends_no_finish")) {
    SendFinish(node_, tally, Urgency::kLazy, 0);
  }
  if (member.answered) return;
  convoy.answered_us = node_.now_us();
  Respond(convoy, member, tally.decision());
}

void Convoys::Respond(Convoy& convoy, Member& member, const Decision& decision) {
  Mark("txn.convoy_arrived");
  if (convoy.is_remote) Mark("txn.remote_convoy_arrived");
  member.answered = true;
  --convoy.unanswered;
  TransactionOrder& order = member.order;
  TransactionResult result = ResultOf(decision);
  result.shards = member.gone ? std::exchange(order.participants, {}) : order.participants;
  result.assets = member.assets.has_value() ? *std::move(member.assets) : UnnamedAssets(node_, order.body());
  result.replayed = member.made_by != node_.options().self;
  owner_.OnDecided(order, std::move(result));
}

void Convoys::Vacate(Seat seat) {
  Convoy& convoy = *seat.convoy;
  Member& member = convoy.members[seat.number];
  if (member.gone) return;
  Remove(convoy, member);
  if (member.answered) {
    Mark("txn.convoy_left_unfinished");
    const bool may_be_lost =
        node_.peer_losses() != convoy.peer_losses || node_.now_us() >= convoy.answered_us + kFinishPatienceUs;
    return owner_.OnLeftUnfinished(std::move(member.order), std::move(*member.tally), may_be_lost ? 1 : 0);
  }
  --convoy.unanswered;
  if (!member.sent) {
    Mark("txn.remote_convoy_left_unsent");
    return owner_.OnLeft(std::move(member.order), std::nullopt);
  }
  if (convoy.is_remote && member.made_by == ReplicaId{}) convoy.expects_late_votes = true;
  const Sending sending{member.order.began_us, convoy.peer_losses, member.patience_us,
                        member.voted || convoy.is_remote, member.made_by};
  owner_.OnLeft(std::move(member.order), sending);
}

void Convoys::Remove(Convoy& convoy, Member& member) {
  member.gone = true;
  --convoy.seated;
  seats_.erase(member.order.digest);
}

bool Convoys::Awaits(const Digest& digest) const { return !seats_.empty() && seats_.contains(digest); }

void Convoys::OnVote(ShardId shard, const Vote& vote) {
  if (seats_.empty()) return;
  const auto found = seats_.find(vote.of.digest);
  if (found != seats_.end()) Record(found->second, shard, vote);
}

void Convoys::Record(Seat seat, ShardId shard, const Vote& vote) {
  Convoy& convoy = *seat.convoy;
  Member& member = convoy.members[seat.number];
  if (member.tally != nullptr) {
    if (shard == member.home && vote.of.attempt == 1 && vote.made_by != ReplicaId{})
      member.made_by = vote.made_by;
    member.voted = true;
    if (!member.tally->See(shard, vote)) return;
  } else {
    // A Resolve under a forged token may name other shards.
    if (shard != member.home || member.outcome.has_value()) return;
    if (vote.kind == VoteKind::kFinished && IsOutcome(vote.finished)) {
      member.outcome = vote.finished;
      member.made_by = vote.made_by;
      if (Bug("txn.convoy_shares_an_outcome"))
        member.outcome = convoy.members.front().outcome.value_or(vote.finished);
    }
    member.voted = true;
  }
  convoy.voted.push_back(seat.number);
  convoy.wakeup.Set();
}

// What a shard with a wrong state has said must not count. The convoys then end, because this also counts as a lost peer.
void Convoys::OnDistrusted(ShardId shard) {
  for (const auto& [digest, seat] : seats_) {
    if (Tally* tally = seat.convoy->members[seat.number].tally.get()) tally->Forget(shard);
  }
}

}  // namespace paxledger
