// Accounts that a chart opens at their first credit (accounting.md rule 2).
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "base/mark.h"
#include "base/planted.h"
#include "txn/shard/body_judge.h"

namespace paxledger {

bool BodyJudge::FindOpenings(const CommandView& command, Verdict* verdict) {
  std::map<std::string_view, CachedAccount*> opened;
  const auto find = [&](SideAt& side, std::string_view ledger, std::string_view id, Side use) {
    if (!Here(side) || side.account != nullptr) return;
    std::string key(side.key);
    const OpenTry* other = state_.tries.Opener(key);
    if (other != nullptr && (use == Side::kCredit || !Bug("chart.opening_in_doubt_ignored"))) {
      Mark("chart.blocked_by_opening");
      return verdict->Block(other);
    }
    if (const auto earlier = opened.find(key); earlier != opened.end()) {
      side.account = earlier->second;
      return;
    }
    const AccountClass* of = use == Side::kCredit ? state_.rules.Of(ledger).rules.chart.ClassOf(id) : nullptr;
    if (of == nullptr || !of->open_on_first_credit.has_value()) return;
    side.account = openings_.emplace_back(std::move(key), *of->open_on_first_credit).account;
    opened.emplace(side.account->key, side.account);
  };
  auto condition = conditions_.begin();
  for (size_t i = 0; i < located_.size(); ++i) {
    const TransferView& transfer = command.body.transfers[i];
    for (; condition != conditions_.end() && condition->transfer == i; ++condition)
      find(condition->side, command.ledger, condition->condition->account, Side::kDebit);
    find(located_[i].debit, DebitLedger(transfer, command.ledger), transfer.debit_account, Side::kDebit);
    find(located_[i].credit, CreditLedger(transfer, command.ledger), transfer.credit_account, Side::kCredit);
  }
  return verdict->kind != VoteKind::kBlocked;
}

}  // namespace paxledger
