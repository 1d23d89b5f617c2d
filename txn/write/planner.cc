#include "txn/write/planner.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/mark.h"
#include "base/planted.h"
#include "ledger/limits.h"
#include "txn/shard/placement.h"
#include "txn/write/write_gate.h"

namespace paxledger {
namespace {

constexpr size_t kPlansAtOnce = 512;
constexpr size_t kPlansPerTurn = 16;
constexpr size_t kSpentKept = 4 * kPlansAtOnce;
constexpr size_t kIdDigits = 24;
constexpr int64_t kPayUs = 5'000'000;

/// A cluster that stood still for hours does not make up for the tries in between.
uint32_t TryAt(const PlanTries& plan, LogTime now) {
  const int64_t by_time = (now.value - plan.due_at.value) / std::max<int64_t>(plan.every_us, 1) + 1;
  return static_cast<uint32_t>(
      std::clamp<int64_t>(by_time, plan.tries + 1, std::max(limits::kPlanTriesMax, plan.tries + 1)));
}

}  // namespace

Transaction PaymentOf(Transaction plan, uint32_t number, ShardId arbiter) {
  Transfer& payment = plan.transfers.front();
  payment.kind = TransferKind::kMove;
  TransferExtras extras;
  extras.plan = plan.id;
  extras.plan_try = number;
  extras.concerns = payment.extras->concerns;
  extras.personal.subject = payment.extras->personal.subject;  // the text is sealed for the plan's id
  payment.extras = Boxed(std::move(extras));
  plan.id = PlacedTransactionId(
      absl::StrCat("plan:", Sha256(plan.id).hex().substr(0, kIdDigits), ".", number), arbiter);
  payment.id = plan.id;
  return plan;
}

void Planner::Look(ShardId shard) {
  if (node_.timers_paused()) return;
  ShardMachine& machine = node_.machine(shard);
  const int64_t stagger_us = settler_.StaggerMicros(shard);
  const LogTime notice_at = machine.holds().NextNotice(machine.clock(), LogTime{node_.wall_us()});
  if (notice_at != LogTime{} && notice_at.value + stagger_us <= node_.wall_us()) {
    const absl::Status sent =
        node_.Submit(shard, EncodeTxnCommand(CloseCommand{notice_at}), Urgency::kLazy, 0);
    (void)sent;  // or the next time
  }
  Work& work = work_[shard];
  if (stopped_ || work.running ||
      !work.scan.ShouldStart(machine.plans().FindHead(LogTime{node_.wall_us()}), node_.now_us(), stagger_us))
    return;
  work.running = true;
  node_.tasks().Spawn(Fire(shard));
}

bool Planner::MayPay() const {
  return !stopped_ && !node_.timers_paused() && (gate_ == nullptr || gate_->IsCurrent(node_.now_us()));
}

bool Planner::IsStopped(std::string_view ledger) const {
  return gate_ != nullptr && !gate_->AccessOf(ClientsName(ledger)).Allows("");
}

Task<void> Planner::Fire(ShardId shard) {
  Work& work = work_[shard];
  const auto is_stopped = [this](std::string_view ledger) { return IsStopped(ledger); };
  for (bool more = true; more && MayPay() && node_.Hosts(shard);) {
    std::vector<std::string> due = work.scan.Next(node_.machine(shard).plans(), LogTime{node_.wall_us()},
                                                  node_.now_us(), kPlansAtOnce, is_stopped);
    const bool is_full = due.size() == kPlansAtOnce;
    std::vector<Transaction> payments = co_await Payments(shard, std::move(due));
    if (!MayPay()) break;
    std::optional<WriteGate::Pass> pass;
    if (gate_ != nullptr) pass.emplace(*gate_);
    std::erase_if(payments, [this](const Transaction& payment) {
      const Transfer& leg = payment.transfers.front();
      return IsStopped(payment.ledger) || IsStopped(leg.debit_ledger) || IsStopped(leg.credit_ledger);
    });
    const Deadline deadline{node_.now_us() + kPayUs};
    const Completion<std::vector<TransactionResult>> done(*node_.ports().executor);
    coordinator_.Execute(payments, LogTime{}, deadline,
                         [done](std::vector<TransactionResult> results) { done.Set(std::move(results)); });
    const std::vector<TransactionResult> results = co_await done;
    if (pass.has_value() &&
        std::ranges::count(results, TransactionState::kInDoubt, &TransactionResult::state) != 0)
      pass->NoteUnknownOutcome(deadline.monotonic_us);
    if (work.spent.size() > kSpentKept) work.spent.clear();
    size_t ended = 0;
    for (size_t i = 0; i < results.size(); ++i) {
      const TransactionState state = results[i].state;
      if (state != TransactionState::kCommitted && state != TransactionState::kRefused &&
          state != TransactionState::kConflict)
        continue;
      if (state == TransactionState::kCommitted) Mark("plan.fired");
      const TransferExtras& extras = *payments[i].transfers.front().extras;
      work.spent[{payments[i].ledger, extras.plan}] = extras.plan_try;
      ++ended;
    }
    more = is_full && ended >= payments.size() / 2;
  }
  work.running = false;
}

Task<std::vector<Transaction>> Planner::Payments(ShardId shard, std::vector<std::string> due) {
  Work& work = work_[shard];
  const LogTime now{node_.wall_us()};
  std::vector<Transaction> payments;
  const auto rows = node_.machine(shard).FollowUpsOf(due);
  for (const auto& [key, row] : rows) {
    const uint32_t number = TryAt(row.plan, now);
    const auto spent = work.spent.find(key);
    if (spent != work.spent.end() && spent->second >= number) continue;
    if (payments.size() % kPlansPerTurn == kPlansPerTurn - 1) co_await LetOthersRun(*node_.ports().executor);
    const absl::Status fetched = co_await FetchBodies(node_, shard, key, Deadline{node_.now_us() + kPayUs});
    if (IsArchiveUnavailable(fetched) && node_.Hosts(shard)) continue;  // newer ones may not need the archive
    if (!fetched.ok() || !node_.Hosts(shard)) break;
    for (const TransactionRecord& record : node_.machine(shard).FindTransaction(key)) {
      if (!record.decision.has_value() || record.decision->kind != DecisionKind::kCommitted) continue;
      absl::StatusOr<RecordedBody> body = ReadBody(node_, shard, record);
      const uint32_t own = Bug("plan.id_by_node") ? number + node_.options().self.value : number;
      if (body.ok()) payments.push_back(PaymentOf(std::move(body->transaction), own, shard));
    }
  }
  co_return payments;
}

}  // namespace paxledger
