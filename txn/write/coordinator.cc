#include "txn/write/coordinator.h"

#include <algorithm>
#include <iterator>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/mark.h"
#include "base/metrics/turn_meter.h"
#include "base/planted.h"
#include "ledger/encoding.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"
#include "txn/write/recovery_token.h"

namespace paxledger {

namespace {

constexpr int64_t kSubmitAgainUs = 10'000;  // after a full queue or a lost majority
constexpr int64_t kSubmitAgainMaxUs = 80'000;
constexpr int64_t kAssetBarrierUs = 2'000'000;
constexpr uint32_t kFinishRoundsMax = 4;  // after them recovery does it
// Commands that are sent again since no vote came in time. Where all are slow, copies of them would make them slower.
constexpr double kSentAgainBurst = 2048;  // what a data centre that stands still may hold up
constexpr double kSentAgainPerSecond = 100;
constexpr double kSentAgainPerAnswer = 0.1;
constexpr uint32_t kBackoffDoublingsMax = 7;
constexpr int64_t kBackoffMinUs = 2'000;
constexpr absl::Duration kLateTurn = absl::Seconds(2);  // in the simulator

std::string_view StateName(TransactionState state) {
  switch (state) {
    case TransactionState::kCommitted:
      return "committed";
    case TransactionState::kRefused:
      return "refused";
    case TransactionState::kConflict:
      return "conflict";
    case TransactionState::kInDoubt:
      return "in_doubt";
    case TransactionState::kContended:
      return "contended";
    case TransactionState::kUnavailable:
      return "unavailable";
    case TransactionState::kOverloaded:
      return "overloaded";
    case TransactionState::kCancelled:
      return "cancelled";
    case TransactionState::kInvalid:
      return "invalid";
  }
  return "";
}

TransactionResult NothingHappened(TransactionState state) {
  TransactionResult result;
  result.state = state;
  return result;
}

TransactionState StateOf(const absl::Status& not_submitted) {
  if (absl::IsInvalidArgument(not_submitted)) return TransactionState::kInvalid;
  return not_submitted.code() == absl::StatusCode::kResourceExhausted ? TransactionState::kOverloaded
                                                                      : TransactionState::kUnavailable;
}

}  // namespace

/// What is left of a call with many transactions.
struct Coordinator::Waiting {
  std::shared_ptr<Batch> batch;
  size_t next = 0;
  LogTime after;
  Deadline deadline;
  TimerId timer = 0;
  std::vector<Digest> digests{};  // of the first bodies
};

/// One transaction on its way.
struct Coordinator::Run {
  Run(NodeContext& node, Try of, std::vector<ShardId> participants)
      : watch(node.board(), node.wakes(), std::move(of), std::move(participants)) {}
  Tally& tally() { return watch.tally(); }
  bool open() { return tally().standing() == Tally::Standing::kOpen; }
  bool HasBegun() { return !open() || !tally().IsMissing(watch.home()); }
  bool alone() { return tally().participants().size() == 1; }
  TransactionResult InDoubt() {
    TransactionResult unknown;
    unknown.state = TransactionState::kInDoubt;
    unknown.shards = tally().participants();
    unknown.recovery_token = EncodeRecoveryToken({tally().of(), tally().participants(), wall_deadline_us});
    return unknown;
  }

  VoteBoard::TallyWatch watch;
  Transaction body;
  std::vector<std::string> assets;
  Decline decline;
  std::shared_ptr<const Expander> expand;
  LogTime after;
  int64_t deadline_us = 0;  // monotonic
  int64_t wall_deadline_us = 0;
  int64_t began_us = 0;
  size_t weight = 0;  // in the pace of batches
  Caller first;
  std::vector<Caller> joined;
  bool answered = false;
  TransactionResult result;  // once answered
  // Something was handed to an acceptor whose outcome is not known: "nothing happened" may not be said (rule
  // 17).
  bool may_have_proposed = false;
  absl::Status not_submitted;      // of the last Submit that failed
  std::vector<ShardId> unsent;     // participants whose last Submit failed
  bool begun_before = false;       // the id's home had voted on the attempt before it was sent from here
  uint64_t losses_when_asked = 0;  // NodeContext::peer_losses at the last AskHere
  std::optional<Sending> sent;     // the first attempt, by a convoy, until votes are collected
  uint32_t aborts = 0;
  Boxed<TryTimes> times;  // of one that came alone, until it is answered
};

Coordinator::Coordinator(NodeContext& node, Settler& settler)
    : node_(node),
      settler_(settler),
      convoys_(node, *this),
      again_(kSentAgainBurst, kSentAgainPerSecond, kSentAgainPerAnswer),
      attempts_(node.counter("paxledger_transaction_attempts_total")),
      resubmissions_(node.counter("paxledger_transaction_resubmissions_total")),
      blocked_(node.counter("paxledger_transaction_blocked_total")),
      latency_(node.ports().metrics->latency("paxledger_transaction_latency")),
      waiting_gauge_(node.ports().metrics->gauge("paxledger_transactions_waiting")) {
  for (size_t i = 0; i < std::size(outcomes_); ++i) {
    if (static_cast<TransactionState>(i) == TransactionState::kCancelled) continue;  // only reads report it
    std::string_view name = StateName(static_cast<TransactionState>(i));
    outcomes_[i] =
        &node.counter(absl::StrCat("paxledger_transactions_total{outcome=\"", ToAbsl(name), "\"}"));
  }
  for (uint32_t i = 0; i < kAttemptsCounted; ++i) {
    attempts_needed_[i] =
        &node.counter(absl::StrCat("paxledger_transactions_by_attempts_total{attempts=\"", i + 1, "\"}"));
  }
}

void Coordinator::Execute(TransactionBatch transactions, LogTime after, Deadline deadline,
                          absl::AnyInvocable<void(std::vector<TransactionResult>)> done) {
  if (transactions.empty()) return done({});
  auto batch = std::make_shared<Batch>(std::move(transactions), std::move(done));
  // Who sends one must not wait for who sends thousands.
  if (batch->bodies.size() == 1 && !Fault("txn.single_waits_its_turn"))
    return Start({batch, 0}, after, deadline, 0);
  deadline.monotonic_us = std::min(deadline.monotonic_us, node_.now_us() + limits::kRequestTimeoutMaxUs);
  batch->timeout_us = deadline.monotonic_us - node_.now_us();
  waiting_transactions_ += batch->bodies.size();
  auto waiting = std::make_shared<Waiting>(Waiting{std::move(batch), 0, after, deadline, TimerId{}});
  waiting->timer = node_.timers().Set(deadline.monotonic_us, [this] { GiveUpWaiting(); });
  waiting_.push_back(std::move(waiting));
  if (Fault("txn.turn_comes_later")) return StartSoon();
  if (!starting_) StartNext();
}

Task<TransactionResult> Coordinator::ExecuteOne(Transaction transaction, Decline decline, LogTime after,
                                                Deadline deadline) {
  Expansion only;
  only.transaction = std::move(transaction);
  only.decline = decline;
  only.after = after;
  return ExecuteAlone(std::move(only), nullptr, deadline);
}

Task<TransactionResult> Coordinator::ExecuteDerived(Expansion first, Expander expand, Deadline deadline) {
  return ExecuteAlone(std::move(first), std::make_shared<const Expander>(std::move(expand)), deadline);
}

Task<TransactionResult> Coordinator::ExecuteAlone(Expansion first, std::shared_ptr<const Expander> expand,
                                                  Deadline deadline) {
  const Completion<std::vector<TransactionResult>> done(*node_.ports().executor);
  const auto answer = [done](std::vector<TransactionResult> results) { done.Set(std::move(results)); };
  TransactionBatch bodies = TransactionBatch::Of(std::move(first.transaction));
  if (expand == nullptr && !first.decline.any()) {
    Execute(std::move(bodies), first.after, deadline, answer);
  } else {
    Start({std::make_shared<Batch>(std::move(bodies), answer), 0}, first.after, deadline, 0, first.decline,
          std::move(expand));
  }
  std::vector<TransactionResult> results = co_await done;
  co_return std::move(results.front());
}

void Coordinator::LookAhead(Waiting& call, size_t first) {
  const TransactionBatch& bodies = call.batch->bodies;
  for (size_t i = first, weight = 0;
       i < bodies.size() && i - first < Sha256Batch::kFull && weight < limits::kBegunWeightPerTurn / 16;
       ++i) {
    const TransactionRef body = bodies[i];
    weight += BatchPace::WeightOf(body.fields);
    hasher_.Add([&](ByteWriter& out) { WriteDigestInput(out, body); });
    const ShardId home = ShardOfTransaction(body.ledger, body.fields.id, node_.shards());
    if (node_.Hosts(home)) node_.machine(home).PrefetchId(body.ledger, body.fields.id);
  }
  call.digests.resize(first + hasher_.size());
  hasher_.Finish(std::span(call.digests).subspan(first));
}

// One from each in turn, so that a short batch is not held up by a long one.
void Coordinator::StartNext() {
  TurnPart part("begin");
  starting_ = true;
  size_t weight_begun = 0;
  for (size_t begun = 0; begun < limits::kBegunPerTurn && weight_begun < limits::kBegunWeightPerTurn;
       ++begun) {
    if (waiting_.empty() || pace_.full()) break;
    std::shared_ptr<Waiting> call = std::move(waiting_.front());
    waiting_.pop_front();
    const size_t item = call->next++;
    --waiting_transactions_;
    if (call->next < call->batch->bodies.size()) {
      waiting_.push_back(call);
    } else {
      node_.timers().Cancel(call->timer);
    }
    if (item >= call->digests.size()) LookAhead(*call, item);
    const size_t weight = BatchPace::WeightOf(call->batch->bodies[item].fields);
    weight_begun += weight;
    Start({call->batch, item}, call->after, call->deadline, weight, {}, nullptr, &call->digests[item]);
  }
  convoys_.Depart();
  starting_ = false;
  waiting_gauge_.Set(static_cast<int64_t>(waiting_transactions_));
  StartSoon();
}

void Coordinator::StartSoon() {
  if (starting_ || waiting_.empty() || pace_.full()) return;
  starting_ = true;
  // As behind a batch that is not answered for long.
  if (Fault("txn.turn_comes_late")) {
    node_.ports().executor->After(kLateTurn, [this] { StartNext(); });
  } else {
    node_.ports().executor->Post([this] { StartNext(); });
  }
}

// Nothing was proposed of what still waits.
void Coordinator::GiveUpWaiting() {
  const int64_t now_us = node_.now_us();
  std::vector<std::shared_ptr<Waiting>> late;
  std::copy_if(waiting_.begin(), waiting_.end(), std::back_inserter(late),
               [now_us](const auto& call) { return call->deadline.Passed(now_us); });
  std::erase_if(waiting_, [now_us](const auto& call) { return call->deadline.Passed(now_us); });
  for (const std::shared_ptr<Waiting>& call : late) {
    Mark("txn.given_up_before_its_turn");
    waiting_transactions_ -= call->batch->bodies.size() - call->next;
    for (; call->next < call->batch->bodies.size(); ++call->next) {
      TransactionResult nothing = NothingHappened(TransactionState::kUnavailable);
      nothing.reason = "the request timed out before this item of the batch was started";
      outcomes_[static_cast<size_t>(nothing.state)]->Add();
      call->batch->Answer(call->next, std::move(nothing));
    }
  }
  waiting_gauge_.Set(static_cast<int64_t>(waiting_transactions_));
}

void Coordinator::Start(Caller caller, LogTime after, Deadline deadline, size_t weight, Decline decline,
                        std::shared_ptr<const Expander> expand, const Digest* known_digest) {
  const auto& [batch, item] = caller;
  const TransactionRef body = batch->bodies[item];
  const Digest digest = known_digest != nullptr ? *known_digest : TransactionDigest(body);
  convoys_.Release(digest);
  auto it = running_.find(digest);
  if (it != running_.end()) return Join(*it->second, batch, item, deadline);
  int64_t now_us = node_.now_us();
  if (in_flight_ >= limits::kTransactionsInFlightMax) {
    return batch->Answer(item, NothingHappened(TransactionState::kOverloaded));
  }
  if (deadline.Passed(now_us)) return batch->Answer(item, NothingHappened(TransactionState::kUnavailable));

  const bool in_company = batch->bodies.size() > 1 && node_.options().convoys;
  std::vector<ShardId> participants = Participants(body, node_.shards());
  const int64_t deadline_us = std::min(deadline.monotonic_us, now_us + limits::kRequestTimeoutMaxUs);
  TransactionOrder order{
      std::move(caller), digest,           std::move(participants), after, now_us, deadline_us, weight,
      decline,           std::move(expand)};
  pace_.Begin(weight);
  ++in_flight_;
  if (!in_company || !convoys_.Take(order))
    node_.tasks().Spawn(Drive(NewRun(std::move(order), std::nullopt)));
}

std::unique_ptr<Coordinator::Run> Coordinator::NewRun(TransactionOrder order, std::optional<Sending> sent) {
  Transaction body = order.body().Own();
  Try of{LedgerKey{body.ledger, body.id}, order.digest, 1};
  auto run = std::make_unique<Run>(node_, std::move(of), std::move(order.participants));
  run->body = std::move(body);
  run->after = order.after;
  run->decline = order.decline;
  run->expand = std::move(order.expand);
  run->began_us = order.began_us;
  run->deadline_us = order.deadline_us;
  run->wall_deadline_us = node_.WallOf(run->deadline_us);
  run->first = std::move(order.caller);
  run->weight = order.weight;
  run->sent = sent;
  run->may_have_proposed = sent.has_value() && !Bug("txn.convoy_forgets_it_sent");
  if (order.weight == 0) KeepTimes(*run);
  running_.emplace(order.digest, run.get());
  return run;
}

void Coordinator::KeepTimes(Run& run) {
  TryTimes& times = run.times.Edit();
  times.began_us = run.began_us;
  times.home = run.watch.home();
  run.watch.set_listener([this, &run](ShardId shard, const Vote& vote) {
    // Only the first word of a shard on the attempt that is under way.
    if (!run.open() || vote.of.attempt < run.tally().of().attempt || !run.tally().IsMissing(shard)) return;
    NoteStep(run, {.shard = shard, .kind = TryTimes::Kind::kVote, .vote = static_cast<uint8_t>(vote.kind)});
  });
}

void Coordinator::NoteStep(Run& run, TryTimes::Step step) {
  if (run.times->began_us == 0 || run.times->steps.size() >= TryTimes::kStepsMax) return;
  step.at_us = node_.now_us();
  step.attempt = run.tally().of().attempt;
  run.times.Edit().steps.push_back(step);
}

void Coordinator::OnDecided(const TransactionOrder& order, TransactionResult&& result) {
  attempts_.Add();
  const Caller& caller = order.caller;
  Count(order.body().ledger, result, 1, order.began_us, order.weight, caller.batch->timeout_us);
  caller.batch->Answer(caller.item, std::move(result));
}

void Coordinator::OnLeft(TransactionOrder order, std::optional<Sending> sending) {
  std::unique_ptr<Run> run = NewRun(std::move(order), sending);
  if (sending.has_value()) run->watch.set_made_by(1, sending->made_by);
  node_.tasks().Spawn(Drive(std::move(run)));
}

void Coordinator::OnLateVote(const Digest& digest, ReplicaId made_by) {
  const auto found = running_.find(digest);
  if (found != running_.end() && found->second->tally().of().attempt == 1)
    found->second->watch.set_made_by(1, made_by);
}

void Coordinator::OnLeftUnfinished(TransactionOrder order, Tally tally, uint32_t round) {
  std::unique_ptr<Run> run = NewRun(std::move(order), std::nullopt);
  run->tally() = std::move(tally);
  run->result = DecidedResult(*run);
  run->answered = true;
  run->first = {};
  node_.tasks().Spawn(FinishAfterConvoy(std::move(run), round));
}

Task<void> Coordinator::FinishAfterConvoy(std::unique_ptr<Run> run, uint32_t first_round) {
  if (first_round == 0) run->watch.AskHosts(Whom::kSame);  // later rounds ask by themselves
  co_await AwaitFinish(*run, first_round);
  Leave(*run);
  --in_flight_;
}

void Coordinator::Join(Run& run, const std::shared_ptr<Batch>& batch, size_t item, Deadline deadline) {
  if (run.answered) {
    TransactionResult result = run.result;
    result.replayed = true;
    return batch->Answer(item, std::move(result));
  }
  run.joined.push_back(Caller{batch, item});
  if (deadline.monotonic_us >= run.deadline_us) return;
  node_.timers().Set(deadline.monotonic_us, [batch, item, in_doubt = run.InDoubt()]() mutable {
    batch->Answer(item, std::move(in_doubt));
  });
}

Task<void> Coordinator::Drive(std::unique_ptr<Run> owned) {
  Run& run = *owned;
  if (!run.sent.has_value() || run.sent->voted) BeginAttempt(run);
  if (run.watch.asks_hosts()) {
    co_await HearHosts(run);
  }
  if (run.sent.has_value()) {
    run.begun_before = false;  // the convoy looked before it sent
  } else if (run.may_have_proposed && BoundElsewhere(run)) {
    // Rule 1: for ever, so nothing is proposed, and no shard keeps a record of yet another body. What another
    // gateway proposed of this one cannot commit, and is finished by it or by recovery.
    TransactionResult conflict = NothingHappened(TransactionState::kConflict);
    conflict.shards = run.tally().participants();
    Answer(run, std::move(conflict));
    Leave(run);
    --in_flight_;
    co_return;
  }
  if (run.open() && !run.alone()) {
    co_await FillAssets(run);
  }
  for (;;) {
    Collected collected = co_await Collect(run);
    if (collected == Collected::kNothingProposed) {
      TransactionResult nothing = NothingHappened(StateOf(run.not_submitted));
      nothing.Explain(run.not_submitted);
      Answer(run, std::move(nothing));
      Leave(run);
      --in_flight_;
      co_return;
    }
    if (collected == Collected::kTimedOut) {
      AnswerInDoubt(run);
      Leave(run);
      co_await Linger(run);
      --in_flight_;
      co_return;
    }
    Tally& tally = run.tally();
    if (tally.standing() == Tally::Standing::kSuperseded) {
      // Rule 3: a later attempt runs; the same Prepare joins it.
      Mark("txn.joined_later_attempt");
      tally.Restart(tally.superseded_by());
      BeginAttempt(run);
      continue;
    }
    if (tally.decision().kind != DecisionKind::kAborted) break;
    run.may_have_proposed = false;  // all votes of this attempt are known, and it is aborted
    bool again = co_await GiveWay(run);
    if (!again) {
      if (run.alone()) SendFinish(node_, run.tally(), Urgency::kLazy, 0);
      AnswerBlocked(run);
      Leave(run);
      --in_flight_;
      co_return;
    }
    // Only after all votes of an attempt were known may the next begin (rule 2).
    tally.Restart(tally.decided_try().attempt + 1);
    BeginAttempt(run);
  }
  if (run.watch.asks_hosts()) {
    co_await LearnAssets(run, Freshness::kApplied);
  }
  Answer(run, DecidedResult(run));
  co_await FinishEverywhere(run);
  Leave(run);
  --in_flight_;
}

void Coordinator::AskHere(Run& run, Whom whom) {
  // What is recorded, as applied here, needs no entry to be told again.
  AskMachines(node_, run.tally());
  run.watch.AskHosts(whom);
  run.losses_when_asked = node_.peer_losses();
  NoteOthers(run);
}

void Coordinator::BeginAttempt(Run& run) {
  NoteStep(run, {.kind = TryTimes::Kind::kTry});
  AskHere(run, Whom::kSame);
  run.begun_before = run.HasBegun();
}

void Coordinator::NoteOthers(Run& run) {
  Tally& tally = run.tally();
  // Rule 17: somebody proposed this attempt, and it may commit whether or not it is proposed from here.
  if (!run.open() || tally.Missing().size() < tally.participants().size()) run.may_have_proposed = true;
}

Task<void> Coordinator::HearHosts(Run& run) {
  // So that a replay is answered as one, and a taken id as that, without an entry. It is a hop within the data centre;
  // where it takes longer, the votes will say the same.
  int64_t until_us = std::min(run.deadline_us, node_.now_us() + node_.remote().PatienceMicros());
  while (run.watch.unheard() > 0 && node_.now_us() < until_us) {
    bool heard = co_await run.watch.wakeup().Wait(until_us);
    (void)heard;
  }
  run.watch.DoubtUnheard();
  NoteOthers(run);
  run.begun_before = run.HasBegun();
}

bool Coordinator::BoundElsewhere(Run& run) { return run.tally().IsConflictAt(run.watch.home()); }

Task<Coordinator::Collected> Coordinator::Collect(Run& run) {
  const std::optional<Sending> sent = std::exchange(run.sent, std::nullopt);
  attempts_.Add();
  uint32_t tries =
      0;  // that were given their time: a lost peer is no reason for more patience with the others
  for (uint32_t round = 0; run.open(); ++round) {
    int64_t now_us = node_.now_us();
    if (now_us >= run.deadline_us) {
      bool unknown = run.may_have_proposed && !Bug("txn.unknown_called_nothing");
      co_return unknown ? Collected::kTimedOut : Collected::kNothingProposed;
    }
    uint64_t losses = node_.peer_losses();
    if (round > 0) {
      resubmissions_.Add();
      AskHere(run, Whom::kOthers);
    } else if (!sent.has_value() && run.losses_when_asked != losses) {
      AskHere(run, Whom::kSame);  // a shard may have left this node
    }
    if (round > 0 && Bug("txn.next_attempt_on_timeout")) run.tally().Restart(run.tally().of().attempt + 1);
    const bool was_sent = round == 0 && sent.has_value();
    if (!was_sent) Send(run, run.tally().Missing(), tries);
    if (!run.may_have_proposed) co_return Collected::kNothingProposed;
    if (round > 0 || !run.unsent.empty()) ReleaseIfCutOff(run);
    const Sending sending = was_sent ? *sent : Sending{now_us, losses, node_.DrawPatienceMicros(tries)};
    losses = sending.peer_losses;
    const int64_t patience_us = sending.patience_us;
    int64_t until_us = std::min(run.deadline_us, sending.at_us + patience_us);
    int64_t again_us = kSubmitAgainUs;
    int64_t again_at_us = now_us + again_us;
    while (run.open() && node_.peer_losses() == losses) {
      now_us = node_.now_us();
      if (now_us >= until_us) {
        if (now_us >= run.deadline_us || again_.TakeIfAny(now_us)) break;
        until_us = std::min(run.deadline_us, now_us + patience_us);
      }
      int64_t wake_us = run.unsent.empty() ? until_us : std::min(until_us, again_at_us);
      bool changed = co_await run.watch.wakeup().Wait(wake_us);
      (void)changed;
      if (run.unsent.empty() || !run.open() || node_.now_us() < again_at_us) continue;
      // Only where nothing was handed over: the others have all the patience that they need.
      Send(run, std::exchange(run.unsent, {}), tries);
      ReleaseIfCutOff(run);
      again_us = std::min(2 * again_us, kSubmitAgainMaxUs);
      again_at_us = node_.now_us() + again_us;
    }
    if (node_.peer_losses() == losses) ++tries;
  }
  co_return Collected::kSettled;
}

// The run goes on without its callers, so that the transaction ends soon after the majority is back, and holds nothing until recovery.
void Coordinator::ReleaseIfCutOff(Run& run) {
  if (!run.open() || !node_.IsCutOff(run.tally().Missing())) return;
  Mark("txn.unknown_when_cut_off");
  run.first.batch->Answer(run.first.item, run.InDoubt());
  for (const Caller& caller : std::exchange(run.joined, {})) caller.batch->Answer(caller.item, run.InDoubt());
}

void Coordinator::Send(Run& run, const std::vector<ShardId>& shards, uint32_t tries) {
  Tally& tally = run.tally();
  const BodyCommand command{run.body,  tally.of().digest,    tally.of().attempt,
                            run.after, node_.options().self, run.decline};
  const std::string_view encoded =
      run.alone() ? EncodeExecute(command, &command_)
                  : EncodePrepare(command, tally.participants(), run.wall_deadline_us, run.assets, &command_);
  run.unsent.clear();
  const Urgency urgency = run.weight > 0 ? Urgency::kBulk : Urgency::kNow;
  for (ShardId shard : shards) {
    absl::Status submitted = node_.Submit(shard, encoded, urgency, tries);
    if (submitted.ok()) {
      run.may_have_proposed = true;
    } else {
      run.not_submitted = submitted;
      run.unsent.push_back(shard);
      // Where nothing was handed over yet, nothing is: the client may be told so.
      if (!run.may_have_proposed) return;
    }
  }
}

Task<void> Coordinator::FillAssets(Run& run) {
  std::vector<ShardId> unknown = ReadAssets(node_, run.body, &run.assets);
  if (unknown.empty()) co_return;
  if (run.watch.asks_hosts()) {
    co_await LearnAssets(run, Freshness::kBarrier);
    unknown = ReadAssets(node_, run.body, &run.assets);
    std::erase_if(unknown, [this](ShardId shard) { return !node_.Hosts(shard); });
  }
  // The account may have been opened in another data centre a moment ago. If it exists nowhere, its shard
  // refuses.
  Deadline soon{std::min(run.deadline_us, node_.now_us() + kAssetBarrierUs)};
  absl::Status read = co_await node_.BarrierAll(unknown, soon);
  if (read.ok()) ReadAssets(node_, run.body, &run.assets);
}

Task<void> Coordinator::LearnAssets(Run& run, Freshness freshness) {
  std::vector<LedgerKey> unknown = UnknownAssets(node_, run.body);
  if (unknown.empty()) co_return;
  Deadline soon{std::min(run.deadline_us, node_.now_us() + kAssetBarrierUs)};
  co_await node_.remote().LearnAssets(std::move(unknown), freshness, soon);
}

Task<bool> Coordinator::GiveWay(Run& run) {
  // Rule 7: nobody waits while holding.
  blocked_.Add();
  if (!run.alone())
    SendFinish(node_, run.tally(), Urgency::kNow, 0);  // an Execute that was blocked holds nothing
  std::vector<Blocker> blockers = run.tally().Blockers();
  const bool may_wait_for_expiry = blockers.empty() || run.body.submission->overdue_until_us != 0;
  NoteStep(run, {.kind = TryTimes::Kind::kBlocked});
  if (run.times->began_us != 0 && run.times->blocker.empty() && !blockers.empty())
    run.times.Edit().blocker = blockers.front().of.key.id;
  do {
    co_await settler_.SettleAll(std::move(blockers), run.deadline_us);
    if (node_.IsCutOff(run.tally().participants())) co_return false;
    bool in_time = co_await BackOff(run);
    if (!in_time) co_return false;
    // An attempt that the shards here would block again, as they stand now, is not worth its entries.
    blockers = BlockersHere(run);
  } while (!blockers.empty());
  if (run.expand != nullptr || IsSettlement(run.body)) {
    const bool may_run = co_await ExpandAgain(run);
    if (!may_run) co_return false;
  }
  // Rule 23: holds that time out from now on must not keep it waiting.
  if (const int64_t until_us = may_wait_for_expiry ? node_.OverdueUntil(run.began_us) : 0)
    run.body.submission.Edit().overdue_until_us = until_us;
  // An account whose asset was not known may have been opened meanwhile.
  if (!run.alone()) {
    co_await FillAssets(run);
  }
  co_return true;
}

Task<bool> Coordinator::ExpandAgain(Run& run) {
  Task<absl::StatusOr<Expansion>> expanding =
      run.expand != nullptr ? (*run.expand)() : expand_settlement_(run.body, Deadline{run.deadline_us});
  absl::StatusOr<Expansion> next = co_await std::move(expanding);
  // The old body is safe to send again, since its guards block it if the state has changed.
  if (!next.ok())
    co_return !absl::IsAborted(next.status()) &&
        (run.expand == nullptr || !absl::IsInvalidArgument(next.status()));
  if (next->transaction != run.body) Mark("order.expanded_again");
  run.body = std::move(next->transaction);
  run.decline = next->decline;
  run.after = std::max(run.after, next->after);
  run.assets.clear();
  co_return true;
}

Task<bool> Coordinator::BackOff(Run& run) {
  int64_t bound_us = std::max(absl::ToInt64Microseconds(node_.replica().TypicalCommit()), kBackoffMinUs)
                     << std::min(run.aborts, kBackoffDoublingsMax);
  ++run.aborts;
  int64_t backoff_us = 1 + static_cast<int64_t>(node_.ports().random->Below(static_cast<uint64_t>(bound_us)));
  if (node_.now_us() + backoff_us >= run.deadline_us) co_return false;
  co_await SleepFor(*node_.ports().executor, absl::Microseconds(backoff_us));
  co_return true;
}

void Coordinator::AnswerBlocked(Run& run) {
  const absl::Status archive =
      node_.history().CheckCanVote(run.tally().participants(), EncodeNextPrepare(run));
  TransactionResult blocked =
      NothingHappened(archive.ok() ? TransactionState::kContended : TransactionState::kUnavailable);
  blocked.Explain(archive);
  Answer(run, std::move(blocked));
}

std::string Coordinator::EncodeNextPrepare(Run& run) {
  const Try aborted = run.tally().decided_try();
  const BodyCommand next{run.body, aborted.digest, aborted.attempt + 1, run.after, ReplicaId{}, run.decline};
  ByteBuffer encoded;
  return std::string(
      EncodePrepare(next, run.tally().participants(), run.wall_deadline_us, run.assets, &encoded));
}

std::vector<Blocker> Coordinator::BlockersHere(Run& run) {
  const std::string encoded = EncodeNextPrepare(run);
  std::vector<Blocker> blockers;
  for (ShardId shard : run.tally().participants()) {
    if (!node_.Hosts(shard)) continue;
    std::optional<Vote> vote = node_.machine(shard).TryOut(encoded);
    if (!vote.has_value()) continue;
    // Another shard's vote decides it at once, whatever is in doubt here.
    if (vote->kind != VoteKind::kPrepared && vote->kind != VoteKind::kBlocked) return {};
    std::move(vote->blockers.begin(), vote->blockers.end(), std::back_inserter(blockers));
  }
  return blockers;
}

Task<void> Coordinator::FinishEverywhere(Run& run) {
  Tally& tally = run.tally();
  if (tally.was_told()) AskMachines(node_, tally);  // of a replay all are finished, as a rule
  SendFinish(node_, run.tally(), Urgency::kLazy, 0);
  co_await AwaitFinish(run, 0);
}

Task<void> Coordinator::AwaitFinish(Run& run, uint32_t first_round) {
  const Tally& tally = run.tally();
  const int64_t recovery_us = std::max(run.deadline_us, node_.now_us()) + limits::kRecoveryGraceUs;
  for (uint32_t round = first_round; !tally.finished_everywhere() && round < kFinishRoundsMax; ++round) {
    uint64_t losses = node_.peer_losses();
    if (round > 0) {
      AskHere(run, Whom::kOthers);
      SendFinish(node_, run.tally(), Urgency::kNow, round);
    }
    int64_t until_us = node_.now_us() + ((kFinishPatienceUs + node_.PatienceMicros()) << round);
    while (!tally.finished_everywhere() && node_.peer_losses() == losses) {
      const int64_t now_us = node_.now_us();
      if (now_us >= until_us) {
        if (again_.TakeIfAny(now_us)) break;
        if (now_us >= recovery_us) co_return;
        until_us = now_us + kFinishPatienceUs;
      }
      bool changed = co_await run.watch.wakeup().Wait(until_us);
      (void)changed;
    }
  }
}

Task<void> Coordinator::Linger(Run& run) {
  // The caller was told that the outcome is unknown; should it become known before recovery begins, finish it
  // here.
  int64_t until_us = run.deadline_us + limits::kRecoveryGraceUs;
  uint64_t losses = node_.peer_losses();
  while (run.open() && node_.now_us() < until_us) {
    bool changed = co_await run.watch.wakeup().Wait(until_us);
    (void)changed;
    if (std::exchange(losses, node_.peer_losses()) != node_.peer_losses()) AskHere(run, Whom::kOthers);
  }
  if (!run.open()) {
    co_await FinishEverywhere(run);
  }
}

void Coordinator::Count(std::string_view ledger, const TransactionResult& result, uint32_t attempts,
                        int64_t began_us, size_t weight, int64_t timeout_us) {
  if (result.state != TransactionState::kInDoubt) again_.OnAnswer();
  const int64_t now_us = node_.now_us();
  if (weight > 0) {
    const bool committed = result.state == TransactionState::kCommitted;
    if (committed && !result.replayed) pace_.Committed(now_us - began_us);
    // Later attempts have waited for a contended account, which says nothing about the load.
    if (attempts == 1 && !result.replayed) {
      if (committed || result.state == TransactionState::kRefused)
        pace_.Voted(weight, began_us, now_us, timeout_us);
      if (result.state == TransactionState::kInDoubt) pace_.TimedOut(began_us, now_us, timeout_us);
    }
    pace_.End(weight, began_us, now_us);
    StartSoon();
  }
  if (ledger.starts_with('!')) return;  // what the cluster notes for itself is no payment
  outcomes_[static_cast<size_t>(result.state)]->Add();
  latency_.Record(now_us - began_us);
  attempts_needed_[std::min(attempts, kAttemptsCounted) - 1]->Add();
}

void Coordinator::Answer(Run& run, TransactionResult result) {
  run.answered = true;
  Count(run.body.ledger, result, run.tally().of().attempt, run.began_us, run.weight,
        run.first.batch->timeout_us);
  run.result = result;
  if (run.times->began_us != 0) run.times.Edit().answered_us = node_.now_us();
  result.times = std::exchange(run.times, {});
  Caller first = std::exchange(run.first, Caller{});
  first.batch->Answer(first.item, std::move(result));
  for (Caller& caller : std::exchange(run.joined, {})) {
    TransactionResult again = run.result;
    again.replayed = true;
    caller.batch->Answer(caller.item, std::move(again));
  }
}

TransactionResult Coordinator::DecidedResult(Run& run) {
  TransactionResult result = ResultOf(run.tally().decision());
  result.shards = run.tally().participants();
  result.assets = UnnamedAssets(node_, run.body);
  result.replayed = IsReplay(run);
  return result;
}

bool Coordinator::IsReplay(Run& run) {
  const DecisionKind kind = run.tally().decision().kind;
  if (kind != DecisionKind::kCommitted && kind != DecisionKind::kRefused)
    return false;  // no outcome of the id
  if (run.begun_before) return true;
  const ReplicaId made_by = run.watch.made_by();
  return made_by == ReplicaId{} ? run.tally().was_told() : made_by != node_.options().self;
}

void Coordinator::AnswerInDoubt(Run& run) { Answer(run, run.InDoubt()); }

void Coordinator::Leave(Run& run) { running_.erase(run.tally().of().digest); }

}  // namespace paxledger
