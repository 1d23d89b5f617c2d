#include "txn/write/account_changer.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "txn/shard/placement.h"

namespace paxledger {
namespace {

constexpr int64_t kSubmitAgainUs = 10'000;
// Longer than what is in doubt normally lasts; each command that is sent again moves it on.
constexpr int64_t kGateUs = 2'000'000;

}  // namespace

AccountChanger::AccountChanger(NodeContext& node, Settler& settler)
    : node_(node), settler_(settler), changed_(node.counter("paxledger_accounts_changed_total")) {}

Task<absl::StatusOr<ChangeAccountResult>> AccountChanger::Change(ChangeAccountRequest request,
                                                                 Deadline deadline) {
  const ShardId shard = ShardOfAccount(request.key.ledger, request.key.id, node_.shards());
  if (!node_.Hosts(shard)) {
    absl::StatusOr<ChangeAccountResult> elsewhere =
        co_await node_.remote().Ask(shard, std::move(request), deadline);
    co_return elsewhere;
  }
  Wakeup wakeup(node_.wakes());
  VoteBoard::ChangeWatch watch(node_.board(), request.key, request.version, wakeup);
  absl::Status not_sent = absl::UnavailableError("the account could not be changed in time");
  bool may_have_proposed = false;
  for (uint32_t round = 0; !deadline.Passed(node_.now_us()); ++round) {
    const ChangeAccountCommand command{request.key, request.version, request.settings,
                                       LogTime{node_.wall_us() + kGateUs}, request.base};
    absl::Status submitted = node_.Submit(shard, EncodeTxnCommand(command), Urgency::kNow, round);
    if (submitted.ok()) {
      may_have_proposed = true;
    } else {
      not_sent = submitted;
      if (!may_have_proposed) break;
    }
    const int64_t patience_us = submitted.ok() ? node_.PatienceMicros() : kSubmitAgainUs;
    const int64_t until_us = std::min(deadline.monotonic_us, node_.now_us() + patience_us);
    std::optional<ChangeResult> result = watch.Take();
    while (!result.has_value() && node_.now_us() < until_us && node_.Hosts(shard)) {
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
  co_return absl::DeadlineExceededError("whether the account was changed is not known: read it");
}

}  // namespace paxledger
