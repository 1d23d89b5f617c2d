#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/payments/order_terms.h"
#include "ledger/payments/requests.h"
#include "ledger/payments/share_payers.h"
#include "ledger/payments/transaction_read.h"
#include "ledger/shares.h"

namespace paxledger {

/// The order's legs with these amounts, one for each leg.
std::vector<FlowLeg> FlowOf(const TransferRead& order, const std::vector<Amount>& amounts);

/// Stands for the part of `account` that only the legs of one item or pool use.
LedgerKey SubAccount(LedgerKey account, size_t line);

/// Who pays a transaction, and the totals of its parts (orders.md rule 3). The payers are those of the transaction as it was created, so
/// the totals of its parts add up.
///
/// - In a declared order, one imaginary account takes the customer's side of the customer's legs.
/// - For an order with shares, see share_payers.h.
/// - Otherwise the sources of a held leg are one party. If it receives more than it pays, its members that only pay are *sponsors*, as a
///   promotion is that pays a seller's fee.
class OrderFlow {
 public:
  /// `order` has at least one leg, and all of its standby legs. `of_order`: the payers of the order with shares that it follows.
  explicit OrderFlow(const TransferRead& order, const std::optional<SharePayers>& of_order = std::nullopt);

  const OrderTerms& terms() const { return terms_; }
  const Payers& payers() const { return payers_; }
  /// The payers of its holds alone. They differ if some legs were posted at once.
  const Payers& hold_payers() const { return hold_payers_; }
  /// Those of them that pay in proportion to the shares: all but the sponsors.
  const Payers& share_payers() const { return share_payers_; }
  const Parties& parties() const { return parties_; }
  /// Those who get a refund: the order's payers, unless these have paid nothing and hold nothing.
  Payers RefundedTo(const std::vector<Amount>& captured, const std::vector<Amount>& held) const;
  /// A copy in which only `payers` count for the holds.
  OrderFlow WithHoldPayers(const Payers& payers) const;
  /// Makes scaling keep the shares of each pool equal to that pool. `leg` pays into the pool, or is deducted from it.
  enum class PoolSide : uint8_t { kPaysIn, kIsDeducted };
  void AddToPool(size_t leg, PoolSide side, size_t pool);

  /// With the amounts that the order was created with.
  const std::vector<FlowLeg>& legs() const { return legs_; }
  std::vector<FlowLeg> With(const std::vector<Amount>& amounts) const;

  /// What `payers` pay together, in the asset of the first leg.
  WideAmount Total(const std::vector<Amount>& amounts, const Payers& payers) const;
  /// The payers that count for these amounts (rule 15). If one payer alone exceeds their total, those whose net has the opposite sign do not.
  Payers Counted(const std::vector<Amount>& amounts, const Payers& payers, std::string_view asset = {}) const;
  /// The total of the payers that count. It is what responses show.
  WideAmount Reported(const std::vector<Amount>& amounts, const Payers& payers,
                      std::string_view asset = {}) const;
  /// The most that one of the order's payers pays or gets back, in the asset of the first leg.
  WideAmount HighestNet(const std::vector<Amount>& amounts, const Payers& payers) const;

  /// The amounts of the legs, added up for each share.
  OrderShares Shares(const std::vector<Amount>& captured, const std::vector<Amount>& held) const;

 private:
  void DeclareCustomer(const Transaction& order);
  void FindNetPayers(const Transaction& order, std::vector<Amount> own);
  /// Gives each leg of 0 whose debit account would pay a payer of its own, and returns those.
  Payers SeparateLatePayers(const Transaction& order, const Payers& paying);
  Payers PayingParties(std::vector<FlowLeg> legs) const;
  Payers WithSponsors(Payers payers, const std::vector<FlowLeg>& legs) const;
  /// By party, what those on the paying side of the order pay or get back. The payers of a refund are on the other side.
  std::map<LedgerKey, WideAmount> NetsOfParties(const std::vector<Amount>& amounts, const Payers& payers,
                                                std::string_view asset) const;

  OrderTerms terms_;
  std::vector<FlowLeg> legs_;
  bool returns_money_;
  bool has_fixed_payers_ = false;  // they are declared, or come from the order that it follows
  Parties merged_;                 // for scaling
  Parties parties_;                // for Counted
  Payers payers_;
  Payers hold_payers_;
  Payers share_payers_;
};

}  // namespace paxledger
