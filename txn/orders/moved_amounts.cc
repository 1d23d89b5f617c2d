#include "txn/orders/moved_amounts.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>

#include "ledger/transfer_type.h"
#include "txn/orders/order_flow.h"
#include "txn/orders/share_payers.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

std::set<std::string_view> LedgersCounting(const FlowLeg& leg, std::string_view owner) {
  return {ClientsName(owner), ClientsName(leg.debit.ledger), ClientsName(leg.credit.ledger)};
}

}  // namespace

MovedAmounts AmountsMovedBy(const std::vector<FlowLeg>& legs, std::string_view owner, Netting netting) {
  std::map<MovedAmounts::key_type, std::vector<FlowLeg>> groups;
  for (const FlowLeg& leg : legs) {
    if (leg.amount == 0) continue;
    for (const std::string_view ledger : LedgersCounting(leg, owner))
      groups[{std::string(ledger), leg.asset}].push_back(leg);
  }
  MovedAmounts amounts;
  for (const auto& [key, group] : groups) {
    WideAmount gross;
    for (const FlowLeg& leg : group) gross.Add(leg.amount);
    const WideAmount net = netting == Netting::kNone ? gross : TotalOf(group, key.second);
    amounts[key] = {CappedAmount(net),
                    CappedAmount(netting == Netting::kByLeg ? HighestTotalOf(group) : net)};
  }
  return amounts;
}

MovedAmounts AmountsMovedBy(const Transaction& follow_up, const TransferRead& order,
                            const std::optional<Payers>& payers_of_shares) {
  std::map<LedgerKey, std::string> assets;
  for (const FlowLeg& leg : FlowOf(order, std::vector<Amount>(order.transaction.transfers.size())))
    assets.insert({{leg.debit, leg.asset}, {leg.credit, leg.asset}});
  std::vector<FlowLeg> legs;
  legs.reserve(follow_up.transfers.size());
  for (const Transfer& transfer : follow_up.transfers) {
    const LedgerKey credit = CreditKey(follow_up, transfer);
    legs.push_back({DebitKey(follow_up, transfer), credit, assets[credit], transfer.amount});
  }
  const bool is_pending = TypeOfTransaction(follow_up.transfers) == TransferType::kHold;
  MovedAmounts amounts =
      AmountsMovedBy(legs, follow_up.ledger, is_pending ? Netting::kByLeg : Netting::kTogether);

  // The owner sees the whole follow-up, whose total does not depend on who pays in place of another account.
  std::map<std::string, WideAmount> paid_for_others;
  for (size_t i = 0; i < legs.size(); ++i) {
    if (follow_up.transfers[i].extras->paid_for.has_value())
      paid_for_others[legs[i].asset].Add(legs[i].amount);
    RestoreReplacedAccount(follow_up, follow_up.transfers[i], &legs[i]);
  }
  if (paid_for_others.empty() && !payers_of_shares.has_value()) return amounts;
  const Payers payers =
      payers_of_shares.has_value() ? PayersOfFollowUp(follow_up, legs, *payers_of_shares) : PayersOf(legs);
  for (auto& [key, moved] : amounts) {
    const auto& [ledger, asset] = key;
    if (ledger != ClientsName(follow_up.ledger)) continue;
    moved.net = CappedAmount(TotalOf(legs, asset, payers));
    moved.max = std::max({is_pending ? moved.max : 0, CappedAmount(TotalOf(legs, asset)),
                          CappedAmount(paid_for_others[asset])});
  }
  return amounts;
}

bool IsWithin(const MovedAmounts& amounts, const MovedAmounts& ceiling) {
  return std::ranges::all_of(amounts, [&ceiling](const auto& one) {
    const auto limit = ceiling.find(one.first);
    return limit != ceiling.end() && one.second.net <= limit->second.net &&
           one.second.max <= limit->second.max;
  });
}

}  // namespace paxledger
