#include "txn/write/convoys.h"

#include <algorithm>
#include <limits>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/level.h"
#include "base/mark.h"
#include "base/planted.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

/// These two are the id's for ever, whatever attempt they came of (transactions.md rule 3).
bool IsOutcome(const Decision& decision) {
  return decision.kind == DecisionKind::kCommitted || decision.kind == DecisionKind::kRefused;
}

Try FirstTryOf(const TransactionOrder& order) {
  return {LedgerKey{order.body.ledger, order.body.id}, order.digest, 1};
}

}  // namespace

struct Convoys::Member {
  TransactionOrder order;
  int64_t patience_us = 0;
  ShardId home;
  std::unique_ptr<Tally> tally{};     // null: it has one participant
  std::optional<Decision> outcome{};  // of its only participant
  ReplicaId made_by{};                // see Vote
  bool voted = false;
  bool answered = false;
  bool gone = false;
};

struct Convoys::Convoy {
  explicit Convoy(NodeContext& node) : wakeup(node.wakes()), peer_losses(node.peer_losses()) {
    members.reserve(limits::kBegunPerTurn);
  }

  Wakeup wakeup;
  uint64_t peer_losses;
  int64_t votes_until_us =
      std::numeric_limits<int64_t>::max();  // the first member has waited long enough then
  int64_t answered_us = 0;                  // when the last Finish was sent
  std::vector<Member> members;
  std::vector<size_t> voted;  // members, since the task looked last
  size_t seated = 0;
  size_t unanswered = 0;
};

Convoys::Convoys(NodeContext& node, Owner& owner) : node_(node), owner_(owner) {
  node_.board().set_convoys(this);
}

Convoys::~Convoys() { node_.board().set_convoys(nullptr); }

bool Convoys::Take(TransactionOrder& order) {
  if (!std::ranges::all_of(order.participants, [this](ShardId shard) { return node_.Hosts(shard); }))
    return false;
  const bool is_spread = order.participants.size() > 1;
  if (!(is_spread ? SendPrepare(order) : SendExecute(order))) return false;

  if (gathering_ == nullptr) gathering_ = std::make_unique<Convoy>(node_);
  Convoy& convoy = *gathering_;
  const int64_t patience_us = node_.DrawPatienceMicros(0);
  convoy.votes_until_us = std::min({convoy.votes_until_us, order.deadline_us, order.began_us + patience_us});
  const bool first = seats_.emplace(order.digest, Seat{&convoy, convoy.members.size()}).second;
  Check(first, "a body is under way once at a gateway");
  const ShardId home = is_spread ? ShardOfTransaction(order.body.ledger, order.body.id, node_.shards())
                                 : order.participants.front();
  auto tally = is_spread ? std::make_unique<Tally>(FirstTryOf(order), order.participants) : nullptr;
  convoy.members.push_back({std::move(order), patience_us, home, std::move(tally)});
  ++convoy.seated;
  ++convoy.unanswered;
  return true;
}

bool Convoys::SendExecute(TransactionOrder& order) {
  const ShardId shard = order.participants.front();
  Try of = FirstTryOf(order);
  node_.machine(shard).PrefetchId(of.key);
  TxnCommand command =
      ExecuteCommand{std::move(of), std::move(order.body), order.after, node_.options().self};
  const std::string encoded = EncodeTxnCommand(command);
  order.body = std::move(std::get<ExecuteCommand>(command).body);
  // What is recorded needs no entry to be told again.
  if (node_.machine(shard).FindVote(std::get<ExecuteCommand>(command).of).has_value()) return false;
  return node_.Submit(shard, encoded, Urgency::kBulk, 0).ok();
}

bool Convoys::SendPrepare(TransactionOrder& order) {
  // No format depends on this, but the simulator's recorded seeds of older levels replay only with the older schedule.
  if (!IsActive(Feature::kShortfall, node_.level())) return false;
  Try of = FirstTryOf(order);
  for (const ShardId shard : order.participants) node_.machine(shard).PrefetchId(of.key);
  std::vector<std::string> assets;
  if (!ReadAssets(node_, order.body, &assets).empty()) return false;
  TxnCommand command =
      PrepareCommand{std::move(of),         order.participants, node_.WallOf(order.deadline_us),
                     std::move(order.body), std::move(assets),  order.after,
                     node_.options().self,  Decline{}};
  const std::string encoded = EncodeTxnCommand(command);
  auto& prepare = std::get<PrepareCommand>(command);
  order.body = std::move(prepare.body);
  const auto has_voted = [&](ShardId shard) { return node_.machine(shard).FindVote(prepare.of).has_value(); };
  if (std::ranges::any_of(order.participants, has_voted)) return false;
  if (!node_.Submit(order.participants.front(), encoded, Urgency::kBulk, 0).ok()) return false;
  // Rule 17: from here on it may commit. A command that is not taken counts as lost, and the coordinator sends it again.
  for (size_t i = 1; i < order.participants.size(); ++i)
    node_.Submit(order.participants[i], encoded, Urgency::kBulk, 0).IgnoreError();
  return true;
}

void Convoys::Depart() {
  if (gathering_ != nullptr) node_.tasks().Spawn(Follow(std::move(gathering_)));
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
  while (convoy->seated > 0) {
    bool voted = co_await convoy->wakeup.Wait(until_us());
    (void)voted;
    for (const size_t number : std::exchange(convoy->voted, {})) Advance({convoy.get(), number});
    if (convoy->seated == 0 || (node_.now_us() < until_us() && node_.peer_losses() == convoy->peer_losses))
      continue;
    Mark("txn.convoy_dissolved");
    for (size_t number = 0; number < convoy->members.size(); ++number) Vacate({convoy.get(), number});
  }
}

void Convoys::Advance(Seat seat) {
  Convoy& convoy = *seat.convoy;
  Member& member = convoy.members[seat.number];
  if (member.gone || !member.voted) return;
  if (member.tally == nullptr) {
    if (!member.outcome.has_value()) {
      Mark("txn.convoy_left_for_a_vote");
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
  member.answered = true;
  --convoy.unanswered;
  TransactionOrder& order = member.order;
  TransactionResult result = ResultOf(decision);
  result.shards = member.gone ? std::exchange(order.participants, {}) : order.participants;
  result.assets = UnnamedAssets(node_, order.body);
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
  const Sending sending{member.order.began_us, convoy.peer_losses, member.patience_us, member.voted,
                        member.made_by};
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
  if (found == seats_.end()) return;
  Convoy& convoy = *found->second.convoy;
  const size_t number = found->second.number;
  Member& member = convoy.members[number];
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
  convoy.voted.push_back(number);
  convoy.wakeup.Set();
}

// What a shard with a wrong state has said must not count. The convoys then end, because this also counts as a lost peer.
void Convoys::OnDistrusted(ShardId shard) {
  for (const auto& [digest, seat] : seats_) {
    if (Tally* tally = seat.convoy->members[seat.number].tally.get()) tally->Forget(shard);
  }
}

}  // namespace paxledger
