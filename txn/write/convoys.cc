#include "txn/write/convoys.h"

#include <algorithm>
#include <limits>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/mark.h"
#include "base/planted.h"
#include "txn/shard/limits.h"

namespace paxledger {

struct Convoys::Convoy {
  struct Member {
    TransactionOrder order;
    int64_t patience_us = 0;
    std::optional<Decision> outcome{};
    ReplicaId made_by{};  // see Vote
    bool voted = false;
    bool gone = false;
  };

  explicit Convoy(NodeContext& node) : wakeup(node.wakes()), peer_losses(node.peer_losses()) {
    members.reserve(limits::kBegunPerTurn);
  }

  Wakeup wakeup;
  uint64_t peer_losses;
  int64_t until_us = std::numeric_limits<int64_t>::max();  // the first member has waited long enough then
  std::vector<Member> members;
  std::vector<size_t> voted;  // members, since the task looked last
  size_t seated = 0;
};

Convoys::Convoys(NodeContext& node, Owner& owner) : node_(node), owner_(owner) {
  node_.board().set_convoys(this);
}

Convoys::~Convoys() { node_.board().set_convoys(nullptr); }

bool Convoys::Take(TransactionOrder& order) {
  const ShardId shard = order.participants.front();
  if (order.participants.size() > 1 || !node_.Hosts(shard)) return false;
  Try of{LedgerKey{order.body.ledger, order.body.id}, order.digest, 1};
  node_.machine(shard).PrefetchId(of.key);
  TxnCommand command =
      ExecuteCommand{std::move(of), std::move(order.body), order.after, node_.options().self};
  const std::string encoded = EncodeTxnCommand(command);
  order.body = std::move(std::get<ExecuteCommand>(command).body);
  // What is recorded needs no entry to be told again.
  if (node_.machine(shard).FindVote(std::get<ExecuteCommand>(command).of).has_value()) return false;
  if (!node_.Submit(shard, encoded, Urgency::kBulk, 0).ok()) return false;

  if (gathering_ == nullptr) gathering_ = std::make_unique<Convoy>(node_);
  Convoy& convoy = *gathering_;
  const int64_t patience_us = node_.DrawPatienceMicros(0);
  convoy.until_us = std::min({convoy.until_us, order.deadline_us, order.began_us + patience_us});
  const bool first = seats_.emplace(order.digest, Seat{&convoy, convoy.members.size()}).second;
  Check(first, "a body is under way once at a gateway");
  convoy.members.push_back({std::move(order), patience_us});
  ++convoy.seated;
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
  found->second.convoy->wakeup.Set();  // it may have been the last
  Vacate(found->second);
}

Task<void> Convoys::Follow(std::unique_ptr<Convoy> convoy) {
  while (convoy->seated > 0) {
    bool voted = co_await convoy->wakeup.Wait(convoy->until_us);
    (void)voted;
    for (size_t number : std::exchange(convoy->voted, {})) Vacate({convoy.get(), number});
    if (node_.now_us() < convoy->until_us && node_.peer_losses() == convoy->peer_losses) continue;
    Mark("txn.convoy_dissolved");
    for (size_t number = 0; number < convoy->members.size(); ++number) Vacate({convoy.get(), number});
  }
}

void Convoys::Vacate(Seat seat) {
  Convoy::Member& member = seat.convoy->members[seat.number];
  if (std::exchange(member.gone, true)) return;
  --seat.convoy->seated;
  TransactionOrder& order = member.order;
  seats_.erase(order.digest);
  if (!member.outcome.has_value()) {
    const Sending sending{order.began_us, seat.convoy->peer_losses, member.patience_us, member.voted};
    return owner_.OnLeft(std::move(order), sending);
  }
  Mark("txn.convoy_arrived");
  TransactionResult result = ResultOf(*member.outcome);
  result.shards = std::move(order.participants);
  result.assets = UnnamedAssets(node_, order.body);
  result.replayed = member.made_by != node_.options().self;
  owner_.OnArrived(std::move(order), std::move(result));
}

bool Convoys::Awaits(const Digest& digest) const { return !seats_.empty() && seats_.contains(digest); }

void Convoys::OnVote(ShardId shard, const Vote& vote) {
  if (seats_.empty()) return;
  const auto found = seats_.find(vote.of.digest);
  if (found == seats_.end()) return;
  Convoy& convoy = *found->second.convoy;
  const size_t number = found->second.number;
  Convoy::Member& member = convoy.members[number];
  // A Resolve under a forged token may name other shards.
  if (shard != member.order.participants.front() || member.outcome.has_value()) return;
  // These two are the id's for ever, whatever attempt they came of (transactions.md rule 3).
  const bool final =
      vote.finished.kind == DecisionKind::kCommitted || vote.finished.kind == DecisionKind::kRefused;
  if (vote.kind == VoteKind::kFinished && final) {
    member.outcome = vote.finished;
    member.made_by = vote.made_by;
    if (Bug("txn.convoy_shares_an_outcome"))
      member.outcome = convoy.members.front().outcome.value_or(vote.finished);
  } else {
    Mark("txn.convoy_left_for_a_vote");
  }
  member.voted = true;
  convoy.voted.push_back(number);
  convoy.wakeup.Set();
}

}  // namespace paxledger
