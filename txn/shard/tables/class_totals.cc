#include "txn/shard/tables/class_totals.h"

#include <utility>

#include "ledger/encoding.h"
#include "txn/shard/tables/account_cache.h"

namespace paxledger {

GroupKey ClassKey(const Chart& chart, std::string_view account, std::string_view asset) {
  const AccountClass* found = chart.ClassOf(account);
  return {found == nullptr ? std::string() : found->match, std::string(asset)};
}

ClassTotals::OfLedger& ClassTotals::Track(std::string_view ledger, Chart chart) {
  ++epoch_;
  return ledgers_[std::string(ledger)] = OfLedger{std::move(chart), false, {}};
}

const ClassTotals::OfLedger* ClassTotals::Find(std::string_view ledger) const {
  const auto found = ledgers_.find(ledger);
  return found == ledgers_.end() ? nullptr : &found->second;
}

void ClassTotals::Changed(CachedAccount& account, const Totals* before) {
  if (std::exchange(account.group_epoch, epoch_) != epoch_) {
    const std::string_view ledger = LedgerOfKey(account.key);
    const std::string_view id = std::string_view(account.key).substr(ledger.size() + 1);
    const auto tracked = ledgers_.find(ledger);
    account.group =
        tracked == ledgers_.end()
            ? nullptr
            : &tracked->second.sums[ClassKey(tracked->second.chart, id, account.account.spec.asset)];
  }
  if (account.group == nullptr) return;
  account.group->Add(GroupTotals::Of(account.account.totals));
  if (before != nullptr) account.group->Subtract(GroupTotals::Of(*before));
}

}  // namespace paxledger
