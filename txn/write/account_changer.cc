#include "txn/write/account_changer.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/mark.h"
#include "base/planted.h"
#include "base/status/cause.h"
#include "ledger/checks.h"
#include "ledger/encoding.h"
#include "ledger/settings.h"
#include "txn/shard/placement.h"
#include "txn/write/fences.h"
#include "txn/write/open_plans.h"

namespace paxledger {
namespace {

constexpr int64_t kSubmitAgainUs = 10'000;
constexpr int64_t kAwaitSumsUs = 100'000;
// Longer than what is in doubt normally lasts; each command that is sent again moves it on.
constexpr int64_t kGateUs = 2'000'000;

/// The tries in doubt on the account that move nothing, which plans are among.
std::vector<Blocker> PlansInDoubt(const ShardMachine& machine, const LedgerKey& account) {
  std::vector<Blocker> plans;
  const auto moves = [](const Leg& leg) { return leg.amount != 0 || leg.held != 0 || leg.released != 0; };
  for (InDoubt& doubt : machine.InDoubtOn(account)) {
    if (std::ranges::none_of(doubt.legs, moves))
      plans.push_back({doubt.vote.of, std::move(doubt.participants), doubt.deadline_us});
  }
  return plans;
}

/// A hold that has timed out must not stop the account from closing or from getting a lower limit (rule 23).
bool WaitsForExpiry(NodeContext& node, ShardId shard, const ChangeAccountRequest& request, LogTime began) {
  if (!node.Hosts(shard) || node.timers_paused() || node.machine(shard).open_holds() == 0) return false;
  ShardMachine& machine = node.machine(shard);
  const Account* account = machine.FindAccount(request.key);
  if (account == nullptr ||
      (!request.settings.closed &&
       JudgeSettings(*account, request.settings, request.new_limit) == Outcome::kCommitted))
    return false;
  std::string key;
  AppendLedgerKey(&key, request.key.ledger, request.key.id);
  return machine.holds().RequestOverdue(key, Side::kDebit, began) ||
         machine.holds().RequestOverdue(key, Side::kCredit, began);
}

uint64_t MissingSums(NodeContext& node, ShardId shard) {
  return node.Hosts(shard) ? node.machine(shard).line_sums().misses() : 0;
}

}  // namespace

AccountChanger::AccountChanger(NodeContext& node, Settler& settler)
    : node_(node), settler_(settler), changed_(node.counter("paxledger_accounts_changed_total")) {}

Task<absl::StatusOr<ChangeAccountResult>> AccountChanger::Change(ChangeAccountRequest request,
                                                                 Deadline deadline) {
  const ShardId shard = ShardOfAccount(request.key.ledger, request.key.id, node_.shards());
  for (const LogTime began{node_.wall_us()}; WaitsForExpiry(node_, shard, request, began);) {
    if (deadline.Passed(node_.now_us()))
      co_return absl::UnavailableError("holds on the account are still expiring");
    co_await SleepFor(*node_.ports().executor, absl::Microseconds(kSubmitAgainUs));
  }
  if (!node_.Hosts(shard)) {
    absl::StatusOr<ChangeAccountResult> elsewhere =
        co_await node_.remote().Ask(shard, std::move(request), deadline);
    co_return elsewhere;
  }
  LogTime closing_until;
  if (node_.strict() && Closes(request, shard)) {
    absl::StatusOr<std::optional<ChangeAccountResult>> kept =
        co_await KeepPlansAway(request.key, &closing_until, deadline);
    if (!kept.ok()) co_return AsUnavailable(kept.status());
    if (std::optional<ChangeAccountResult>& result = *kept) co_return *std::move(result);
  }
  absl::StatusOr<ChangeAccountResult> changed =
      co_await ChangeHere(std::move(request), closing_until, deadline);
  co_return changed;
}

bool AccountChanger::Closes(const ChangeAccountRequest& request, ShardId shard) {
  if (!request.settings.closed) return false;
  const Account* account = node_.machine(shard).FindAccount(request.key);
  return account == nullptr || account->version != request.version || !account->closed;
}

Task<absl::StatusOr<std::optional<ChangeAccountResult>>> AccountChanger::KeepPlansAway(LedgerKey account,
                                                                                       LogTime* until,
                                                                                       Deadline deadline) {
  const ShardId shard = ShardOfAccount(account.ledger, account.id, node_.shards());
  const absl::Status moved = absl::UnavailableError("the shard moved to another node meanwhile");
  // Once without a fence, so that a closing that is declined delays nobody.
  absl::StatusOr<std::optional<LedgerKey>> plan = co_await FindOpenPlan(node_, account, deadline);
  if (!node_.Hosts(shard)) co_return moved;
  *until = LogTime{std::max(node_.wall_us(), node_.machine(shard).clock().value) + kGateUs};
  if (plan.ok() && !plan->has_value()) {
    const absl::Status fenced =
        co_await ApplyFence(node_, {account, FenceAction::kBlockPlans, *until}, deadline);
    if (!fenced.ok() || !node_.Hosts(shard)) co_return fenced.ok() ? moved : fenced;
    // A plan that was voted on before the fence may lack the vote of its debit account yet.
    co_await settler_.SettleAll(PlansInDoubt(node_.machine(shard), account), deadline.monotonic_us);
    if (!node_.Hosts(shard)) co_return moved;
    if (!PlansInDoubt(node_.machine(shard), account).empty())
      co_return ChangeAccountResult{ChangeStatus::kOtherVersion, {}, {}};
    plan = co_await FindOpenPlan(node_, account, deadline);
  }
  if (!plan.ok()) co_return plan.status();
  if (!plan->has_value()) co_return std::nullopt;
  Mark("plan.keeps_account_open");
  co_return ChangeAccountResult{ChangeStatus::kRefused, Outcome::kAccountNotEmpty, {}, *plan};
}

Task<absl::StatusOr<ChangeAccountResult>> AccountChanger::ChangeHere(ChangeAccountRequest request,
                                                                     LogTime closing_until,
                                                                     Deadline deadline) {
  const ShardId shard = ShardOfAccount(request.key.ledger, request.key.id, node_.shards());
  Wakeup wakeup(node_.wakes());
  VoteBoard::ChangeWatch watch(node_.board(), request.key, request.version, wakeup);
  absl::Status not_sent = absl::UnavailableError("the account could not be changed in time");
  bool may_have_proposed = false;
  for (uint32_t round = 0; !deadline.Passed(node_.now_us()); ++round) {
    const LogTime gate_until =
        closing_until != LogTime{} ? closing_until : LogTime{node_.wall_us() + kGateUs};
    const ChangeAccountCommand command{request.key, request.version, request.settings,
                                       gate_until,  request.base,    request.new_limit};
    const uint64_t missing_sums = MissingSums(node_, shard);
    absl::Status submitted = node_.Submit(shard, EncodeTxnCommand(command), Urgency::kNow, round);
    if (submitted.ok()) {
      may_have_proposed = true;
    } else {
      not_sent = submitted;
      if (!may_have_proposed || node_.IsCutOff({shard})) break;
    }
    const int64_t patience_us = submitted.ok() ? node_.PatienceMicros() : kSubmitAgainUs;
    const int64_t until_us = std::min(deadline.monotonic_us, node_.now_us() + patience_us);
    std::optional<ChangeResult> result = watch.Take();
    const uint64_t losses = node_.peer_losses();
    while (!result.has_value() && node_.now_us() < until_us && node_.peer_losses() == losses &&
           node_.Hosts(shard)) {
      bool applied = co_await wakeup.Wait(until_us);
      (void)applied;
      result = watch.Take();
    }
    if (!node_.Hosts(shard)) {
      // Whoever hosts it says what came of it, or does it: the same settings twice are one change.
      absl::StatusOr<ChangeAccountResult> elsewhere = co_await node_.remote().Ask(shard, request, deadline);
      if (!elsewhere.ok() && may_have_proposed) break;  // what was sent from here may come into force yet
      co_return elsewhere;
    }
    if (!result.has_value()) continue;
    if (result->status == ChangeStatus::kInDoubt) {
      co_await settler_.SettleAll(std::move(result->blockers), deadline.monotonic_us);
      // Its gate is over, so this command can calm the account no more, nor close it.
      if (closing_until != LogTime{} && node_.Hosts(shard) && node_.machine(shard).clock() >= closing_until)
        co_return ChangeAccountResult{ChangeStatus::kOtherVersion, {}, {}};
      continue;
    }
    // The first spending windows need a sum over archived lines, which the archiver now puts into the log.
    if (result->status == ChangeStatus::kOtherVersion && MissingSums(node_, shard) != missing_sums) {
      co_await SleepFor(*node_.ports().executor, absl::Microseconds(kAwaitSumsUs));
      continue;
    }
    if (!request.key.ledger.starts_with('!')) changed_.Add();
    ChangeAccountResult answer{result->status, result->refusal, {}};
    if (const Account* account = node_.machine(shard).FindAccount(request.key)) answer.account = *account;
    // What was applied may have been another's change of the same version.
    if (answer.status == ChangeStatus::kDone && SettingsOf(answer.account) != request.settings)
      answer.status = ChangeStatus::kOtherVersion;
    co_return answer;
  }
  if (!may_have_proposed) co_return not_sent;
  co_return absl::DeadlineExceededError(
      "the outcome is unknown: read the account to see whether it was changed");
}

}  // namespace paxledger
