#include "txn/write/settler.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/mark.h"
#include "ledger/encoding.h"
#include "txn/shard/limits.h"

namespace paxledger {

namespace {

using Whom = VoteBoard::TallyWatch::Whom;

constexpr int64_t kSweepEveryUs = 250'000;
constexpr int64_t kStaggerUs = 500'000;     // between the members of a shard (rule 18)
constexpr int64_t kAskAgainUs = 1'000'000;  // a host may have forgotten who watches
constexpr size_t kSweepTriesMax = 64;       // begun by one sweep
constexpr size_t kSweepRunningMax = 512;    // while so many are driven, a sweep begins none
constexpr int64_t kBarrierTimeUs = 2'000'000;
constexpr int64_t kOrphanedAfterUs = 100'000;  // and four commits
constexpr uint32_t kRoundsMax = 6;  // of Resolve, and of Finish; after them the next sweep begins again

int64_t OrphanedAfterMicros(NodeContext& node) {
  return kOrphanedAfterUs + 4 * absl::ToInt64Microseconds(node.replica().TypicalCommit());
}

// Rule 10c: the reader may have been on the lost node. If it is alive, this costs it another round.
void LiftOldFences(NodeContext& node, ShardId shard) {
  const LogTime now = std::max(node.machine(shard).clock(), LogTime{node.wall_us()});
  node.machine(shard).fences().ForEachReadFence(now, [&](std::string_view account, LogTime since) {
    if (now.value - since.value < OrphanedAfterMicros(node)) return;
    Mark("txn.orphaned_fence_lifted");
    const FenceCommand lift{SplitLedgerKey(account), FenceAction::kLift, since};
    node.Submit(shard, EncodeTxnCommand(lift), Urgency::kNow, 0).IgnoreError();
  });
}

}  // namespace

/// One try being driven.
struct Settler::Settlement {
  Settlement(NodeContext& node, const Try& of, std::vector<ShardId> participants, int64_t deadline)
      : watch(node.board(), node.wakes(), of, std::move(participants)), deadline_us(deadline) {}
  Tally& tally() { return watch.tally(); }
  bool open() { return tally().standing() == Tally::Standing::kOpen; }

  VoteBoard::TallyWatch watch;
  int64_t deadline_us;
  bool over = false;
  int64_t blocks_since_us = 0;  // a write has waited for it since then; 0: none
  std::vector<Wakeup*> waiting;
};

Settler::Settler(NodeContext& node)
    : node_(node),
      stop_(node.wakes()),
      settled_(node.counter("paxledger_recovery_settled_total")),
      resolves_(node.counter("paxledger_recovery_resolves_total")),
      overdue_(node.counter("paxledger_recovery_overdue_total")) {}

std::shared_ptr<Settler::Settlement> Settler::Begin(const Try& of, std::vector<ShardId> participants,
                                                    int64_t deadline_us, Wakeup* waiting) {
  auto it = running_.find({of.digest, of.attempt});
  if (it != running_.end()) {
    // Who reads without knowing the deadline must not keep others from recovery.
    it->second->deadline_us = std::min(it->second->deadline_us, deadline_us);
    if (waiting != nullptr) it->second->waiting.push_back(waiting);
    return it->second;
  }
  auto settlement = std::make_shared<Settlement>(node_, of, std::move(participants), deadline_us);
  // Before it is driven: what nobody waits for is given up, perhaps at once.
  if (waiting != nullptr) settlement->waiting.push_back(waiting);
  running_.emplace(TryName{of.digest, of.attempt}, settlement);
  node_.tasks().Spawn(Drive(settlement));
  return settlement;
}

Task<Settler::Learned> Settler::Settle(Try of, std::vector<ShardId> participants, int64_t deadline_us,
                                       int64_t until_us) {
  Wakeup over(node_.wakes());
  std::shared_ptr<Settlement> settlement = Begin(of, std::move(participants), deadline_us, &over);
  while (!settlement->over && node_.now_us() < until_us) {
    const bool ended = co_await over.Wait(until_us);
    if (!ended && node_.IsCutOff(settlement->tally().participants())) break;
  }
  std::erase(settlement->waiting, &over);
  co_return Learned{settlement->tally().standing(), settlement->tally().decision()};
}

Task<void> Settler::SettleAll(std::vector<Blocker> blockers, int64_t until_us) {
  // All are begun before the first is waited for.
  Wakeup over(node_.wakes());
  std::vector<std::shared_ptr<Settlement>> begun;
  for (const Blocker& blocker : blockers) {
    begun.push_back(Begin(blocker.of, blocker.participants, blocker.deadline_us, &over));
    Settlement& settlement = *begun.back();
    if (settlement.blocks_since_us == 0) settlement.blocks_since_us = node_.now_us();
  }
  auto all_over = [&begun] {
    return std::all_of(begun.begin(), begun.end(), [](const auto& settlement) { return settlement->over; });
  };
  const auto is_cut_off = [this](const auto& one) {
    return !one->over && node_.IsCutOff(one->tally().participants());
  };
  while (!all_over() && node_.now_us() < until_us) {
    const bool ended = co_await over.Wait(until_us);
    if (!ended && std::ranges::any_of(begun, is_cut_off)) break;
  }
  for (std::shared_ptr<Settlement>& settlement : begun) std::erase(settlement->waiting, &over);
}

Task<absl::Status> Settler::FinishDecided(ShardId shard, std::vector<InDoubt> doubts, Deadline deadline) {
  std::vector<Tally> tallies;
  tallies.reserve(doubts.size());
  std::vector<Tally*> undecided;
  std::vector<ShardId> silent;
  for (const InDoubt& doubt : doubts) {
    Tally& tally = tallies.emplace_back(doubt.vote.of, doubt.participants);
    AskMachines(node_, tally);
    if (tally.standing() != Tally::Standing::kOpen) continue;
    undecided.push_back(&tally);
    for (ShardId one : tally.Missing()) silent.push_back(one);
  }
  std::sort(silent.begin(), silent.end());
  silent.erase(std::unique(silent.begin(), silent.end()), silent.end());
  if (!silent.empty()) {
    absl::Status learned = co_await node_.LearnVotes(std::move(undecided), std::move(silent),
                                                     Freshness::kBarrier, LogTime{}, deadline);
    if (!learned.ok()) co_return learned;
  }
  std::vector<Due> due;
  for (size_t i = 0; i < doubts.size(); ++i) {
    if (tallies[i].standing() == Tally::Standing::kOpen) continue;
    due.push_back({{doubts[i].vote.of, std::move(doubts[i].participants), doubts[i].deadline_us}, shard});
  }
  absl::Status finished = co_await FinishHere(std::move(due), deadline);
  co_return finished;
}

bool Settler::Holds(const Due& due) {
  std::optional<Vote> vote = node_.machine(due.shard).FindVote(due.blocker.of);
  return vote.has_value() && vote->kind == VoteKind::kPrepared;
}

Task<absl::Status> Settler::FinishHere(std::vector<Due> due, Deadline deadline) {
  if (due.empty()) co_return absl::OkStatus();
  Wakeup applied(node_.wakes());
  VoteBoard::EntryWatch watch(node_.board(), applied);
  std::vector<std::shared_ptr<Settlement>> begun;
  auto begin = [this, &applied](const Due& one) {
    return Begin(one.blocker.of, one.blocker.participants, one.blocker.deadline_us, &applied);
  };
  for (const Due& one : due) begun.push_back(begin(one));
  absl::Status status;
  for (size_t i = 0; i < due.size() && status.ok();) {
    if (!node_.Hosts(due[i].shard)) {
      status = absl::UnavailableError("the shard moved to another node meanwhile");
    } else if (!Holds(due[i])) {
      ++i;
    } else if (node_.IsCutOff({due[i].shard})) {
      status = absl::UnavailableError("a majority of data centres became unreachable");
    } else if (deadline.Passed(node_.now_us())) {
      status = absl::DeadlineExceededError("timed out waiting for decided transactions to be applied");
    } else {
      if (begun[i]->over) begun[i] = begin(due[i]);  // its commands were lost again and again
      bool changed = co_await applied.Wait(deadline.monotonic_us);
      (void)changed;
    }
  }
  for (std::shared_ptr<Settlement>& settlement : begun) std::erase(settlement->waiting, &applied);
  co_return status;
}

Task<void> Settler::Drive(std::shared_ptr<Settlement> settlement) {
  co_await Learn(settlement);
  if (!settlement->open()) {
    co_await Finish(settlement);
  }
  settlement->over = true;
  for (Wakeup* waiting : settlement->waiting) waiting->Set();
  const Try& of = settlement->tally().of();
  running_.erase(TryName{of.digest, of.attempt});
}

Task<void> Settler::Learn(std::shared_ptr<Settlement> settlement) {
  Ask(*settlement, Whom::kSame);
  if (!settlement->open()) co_return;
  // What a shard has chosen and its replica here, or a host's, has not applied yet is learned by a barrier.
  absl::Status read = co_await ReadVotes(*settlement);
  // A vote that is not learned now is waited for.
  uint64_t losses = node_.peer_losses();
  int64_t ask_at_us = node_.now_us() + (read.ok() ? kAskAgainUs : kSweepEveryUs);
  while (settlement->open()) {
    const int64_t overdue_us = ResolveAt(*settlement);
    int64_t now_us = node_.now_us();
    if (now_us >= overdue_us) break;
    // Nobody waits for it any more, and it is not due: the sweep comes back to it.
    if (settlement->waiting.empty()) co_return;
    int64_t look_again_us = std::min(overdue_us, now_us + kSweepEveryUs);
    bool changed = co_await settlement->watch.wakeup().Wait(look_again_us);
    (void)changed;
    if (node_.peer_losses() == losses && node_.now_us() < ask_at_us) continue;
    losses = node_.peer_losses();
    ask_at_us = node_.now_us() + (read.ok() ? kAskAgainUs : kSweepEveryUs);
    Ask(*settlement, Whom::kOthers);
    if (settlement->open() && !read.ok()) read = co_await ReadVotes(*settlement);
  }
  for (uint32_t round = 0; settlement->open() && round < kRoundsMax; ++round) {
    if (round > 0) Ask(*settlement, Whom::kOthers);
    if (!settlement->open()) break;
    Resolve(*settlement, round);
    bool changed = co_await settlement->watch.wakeup().Wait(node_.now_us() + node_.PatienceMicros());
    (void)changed;
  }
}

// Rule 18. A Resolve is safe at any time. It aborts only this attempt, and a coordinator that is alive makes the next one.
int64_t Settler::ResolveAt(const Settlement& settlement) {
  const int64_t overdue_us = node_.MonotonicOf(settlement.deadline_us) + limits::kRecoveryGraceUs;
  NoteLosses();
  const bool may_be_orphan = lost_at_us_ != 0 && node_.now_us() - lost_at_us_ < limits::kRequestTimeoutMaxUs;
  if (settlement.blocks_since_us == 0 || !may_be_orphan) return overdue_us;
  return std::min(overdue_us, settlement.blocks_since_us + OrphanedAfterMicros(node_));
}

void Settler::NoteLosses() {
  if (std::exchange(peer_losses_, node_.peer_losses()) != node_.peer_losses()) lost_at_us_ = node_.now_us();
}

Task<absl::Status> Settler::ReadVotes(Settlement& settlement) {
  Tally& tally = settlement.tally();
  Deadline soon{node_.now_us() + kBarrierTimeUs};
  absl::Status read =
      co_await node_.LearnVotes({&tally}, tally.Missing(), Freshness::kBarrier, LogTime{}, soon);
  co_return read;
}

void Settler::Ask(Settlement& settlement, VoteBoard::TallyWatch::Whom whom) {
  AskMachines(node_, settlement.tally());
  settlement.watch.AskHosts(whom);
}

void Settler::Resolve(Settlement& settlement, uint32_t round) {
  Mark("txn.resolve_written");
  ResolveCommand resolve{settlement.tally().of(), settlement.tally().participants()};
  std::string encoded = EncodeTxnCommand(resolve);
  for (ShardId shard : settlement.tally().Missing()) {
    resolves_.Add();
    absl::Status submitted = node_.Submit(shard, encoded, Urgency::kNow, round);
    (void)submitted;  // the next round tries again
  }
}

Task<void> Settler::Finish(std::shared_ptr<Settlement> settlement) {
  Tally& tally = settlement->tally();
  std::string encoded = EncodeTxnCommand(FinishCommand{tally.decided_try(), tally.decision()});
  // Once even where nothing is held any more: a home that said conflict records it, and nobody waits for that.
  for (uint32_t round = 0; (round == 0 || !tally.finished_everywhere()) && round < kRoundsMax; ++round) {
    uint64_t losses = node_.peer_losses();
    if (round > 0) Ask(*settlement, Whom::kOthers);
    for (ShardId shard : tally.Unfinished()) {
      // A refusal or a conflict lifts no clock, so the cut of a restore may keep it and leave out a vote that it rests on. That shard still
      // holds an earlier attempt, which this Finish does not end.
      if (round > 0 && tally.decision().kind != DecisionKind::kCommitted &&
          tally.decided_try().attempt > tally.of().attempt) {
        if (tally.decision().kind != DecisionKind::kRefused) Mark("txn.resolved_below_a_conflict");
        node_
            .Submit(shard, EncodeTxnCommand(ResolveCommand{tally.decided_try(), tally.participants()}),
                    Urgency::kNow, round)
            .IgnoreError();
      }
      absl::Status submitted = node_.Submit(shard, encoded, Urgency::kNow, round);
      (void)submitted;  // the next round tries again
    }
    int64_t until_us = node_.now_us() + node_.PatienceMicros();
    while (!tally.finished_everywhere() && node_.now_us() < until_us && node_.peer_losses() == losses) {
      bool changed = co_await settlement->watch.wakeup().Wait(until_us);
      (void)changed;
    }
  }
  if (tally.finished_everywhere()) settled_.Add();
}

Task<void> Settler::Sweep() {
  for (;;) {
    bool stopped = co_await stop_.Wait(node_.now_us() + kSweepEveryUs);
    if (stopped) co_return;
    NoteLosses();
    size_t budget = running_.size() < kSweepRunningMax ? kSweepTriesMax : 0;
    const bool has_lost_peer = lost_at_us_ != 0 && node_.now_us() - lost_at_us_ < FenceTable::kReadFenceUs;
    for (ShardId shard : node_.HostedShards()) {
      if (has_lost_peer) LiftOldFences(node_, shard);
      SweepShard(shard, budget);
    }
  }
}

void Settler::Stop() { stop_.Set(); }

int64_t Settler::StaggerMicros(ShardId shard) const {
  const std::vector<ReplicaId> members = node_.replica().MembersOf(shard).members;
  return kStaggerUs * (std::find(members.begin(), members.end(), node_.options().self) - members.begin());
}

void Settler::SweepShard(ShardId shard, size_t& budget) {
  ShardMachine& machine = node_.machine(shard);
  if (budget == 0 || machine.in_doubt() == 0) return;
  for (const InDoubt& doubt : machine.Overdue(node_.wall_us() - StaggerMicros(shard))) {
    if (budget == 0) return;
    const Try& of = doubt.vote.of;
    if (!running_.contains(TryName{of.digest, of.attempt})) {
      Mark("txn.recovery_begun");
      overdue_.Add();
      --budget;
    }
    Begin(of, doubt.participants, doubt.deadline_us);
  }
}

}  // namespace paxledger
