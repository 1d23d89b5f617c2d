#include "txn/write/standby_legs.h"

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "ledger/order_terms.h"

namespace paxledger {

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
      if (part.leg >= terms.booked && legs[part.leg].asset.empty() && share.booked_leg < assets.size())
        legs[part.leg].asset = assets[share.booked_leg];
    }
  }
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
