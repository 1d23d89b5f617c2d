#pragma once

#include <map>
#include <string>
#include <vector>

#include "ledger/payments/order_terms.h"
#include "ledger/payments/requests.h"
#include "ledger/payments/transaction_read.h"
#include "ledger/shares.h"

namespace paxledger {

/// The order's legs with these amounts, one for each leg.
std::vector<FlowLeg> FlowOf(const TransferRead& order, const std::vector<Amount>& amounts);

/// Who pays an order, and the totals of its parts (orders.md rule 3). The payers are those of the order as it was created, so the totals
/// of its parts add up. The sources of a held leg are one party. If it receives more than it pays, its members that only pay are *sponsors*, as
/// a promotion is that pays a seller's fee. For an order with shares, see share_payers.h.
class OrderFlow {
 public:
  /// `order` has at least one leg, and all of its standby legs.
  explicit OrderFlow(const TransferRead& order);

  const OrderTerms& terms() const { return terms_; }
  const Payers& payers() const { return payers_; }
  /// The payers of its holds alone. They differ if some legs were posted at once.
  const Payers& hold_payers() const { return hold_payers_; }
  /// Those of them that pay in proportion to the shares: all but the sponsors.
  const Payers& share_payers() const { return share_payers_; }
  /// Those who get a refund: the order's payers, unless these have paid nothing and hold nothing.
  Payers RefundedTo(const std::vector<Amount>& captured, const std::vector<Amount>& held) const;

  /// With the amounts that the order was created with.
  const std::vector<FlowLeg>& legs() const { return legs_; }
  std::vector<FlowLeg> With(const std::vector<Amount>& amounts) const;
  /// In the asset of the first leg.
  WideAmount Total(const std::vector<Amount>& amounts, const Payers& payers) const;

  /// The amounts of the legs, added up for each share.
  OrderShares Shares(const std::vector<Amount>& captured, const std::vector<Amount>& held) const;

 private:
  /// The one account that represents all sources that pay a leg together with `account`.
  LedgerKey PartyOf(LedgerKey account) const;
  void MergeSources();
  /// Gives each leg of 0 whose debit account would pay a payer of its own, and returns those.
  Payers SeparateLatePayers(const Transaction& order, const Payers& paying);
  Payers PayingParties(std::vector<FlowLeg> legs) const;
  Payers WithSponsors(Payers payers, const std::vector<FlowLeg>& legs) const;

  OrderTerms terms_;
  std::vector<FlowLeg> legs_;
  std::map<LedgerKey, LedgerKey> merged_into_;
  Payers payers_;
  Payers hold_payers_;
  Payers share_payers_;
};

}  // namespace paxledger
