#include "ledger/payments/standby_legs.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "ledger/payments/order_terms.h"

namespace paxledger {
namespace {

/// A leg of 0 that states no asset has that of an earlier leg with a common account, or else that of the first leg.
void SetAssetsOfZeroLegs(TransferRead* read) {
  Transaction& order = read->transaction;
  const std::vector<std::string>& assets = read->result.assets;
  std::map<LedgerKey, std::string> of_account;
  for (size_t i = 0; i < order.transfers.size(); ++i) {
    Transfer& leg = order.transfers[i];
    std::string& debit = of_account[DebitKey(order, leg)];
    std::string& credit = of_account[CreditKey(order, leg)];
    if (leg.extras->unbooked && leg.asset.empty()) {
      const std::string& first = of_account[DebitKey(order, order.transfers.front())];
      leg.asset = !debit.empty() ? debit : (!credit.empty() ? credit : first);
    }
    const std::string& asset = leg.asset.empty() && i < assets.size() ? assets[i] : leg.asset;
    if (debit.empty()) debit = asset;
    if (credit.empty()) credit = asset;
  }
}

}  // namespace

void AddStandbyLegs(TransferRead* read) {
  if (!HasSources(read->transaction) || read->result.state != TransactionState::kCommitted) return;
  const OrderTerms terms = TermsOfOrder(read->transaction);
  std::vector<Transfer>& legs = read->transaction.transfers;
  std::map<std::string, std::optional<FollowUp>> rows;
  for (size_t i = terms.booked; i < read->follow_ups.size(); ++i)
    rows[legs[i].id] = std::move(read->follow_ups[i]);
  legs.resize(terms.booked);
  read->follow_ups.resize(terms.booked);
  for (const Transfer& leg : terms.standby) {
    legs.push_back(leg);
    read->follow_ups.push_back(std::move(rows[leg.id]));
  }
  const std::vector<std::string>& assets = read->result.assets;
  for (const OrderTerms::Share& share : terms.shares) {
    for (const OrderTerms::Part& part : share.parts) {
      if (part.leg >= terms.booked && legs[part.leg].asset.empty() &&
          share.booked_leg < std::min(terms.booked, assets.size()))
        legs[part.leg].asset = assets[share.booked_leg];
    }
  }
  if (std::ranges::any_of(terms.standby, [](const Transfer& leg) { return leg.extras->unbooked; }))
    SetAssetsOfZeroLegs(read);
}

void DropUnusedStandbyLegs(TransferRead* read) {
  std::vector<Transfer>& legs = read->transaction.transfers;
  for (size_t i = legs.size(); i-- > 0;) {
    if (!IsStandby(legs[i])) break;
    if (read->follow_ups[i].has_value()) continue;
    const auto erase = [i](auto& items) {
      if (i < items.size()) items.erase(items.begin() + static_cast<std::ptrdiff_t>(i));
    };
    erase(legs);
    erase(read->follow_ups);
    erase(read->leg_totals);
  }
}

}  // namespace paxledger
