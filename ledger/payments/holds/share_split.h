#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "ledger/outcome.h"
#include "ledger/payments/holds/set_shares.h"
#include "ledger/payments/holds/source_draws.h"
#include "ledger/payments/order_flow.h"
#include "ledger/share_deductions.h"
#include "ledger/share_rules.h"

namespace paxledger {

/// What a capture or an adjustment asks of each leg of an order.
struct HoldAmounts {
  SourceDraws::Result drawn;
  std::vector<bool> replaces_hold{};  // see ShareAmounts; empty: no leg does
  struct Decline {
    Outcome reason = Outcome::kSharesExceedAmount;
    size_t leg = 0;
    Amount available = 0;  // what is held, or what the shares are taken from
    Amount needed = 0;     // by the shares
  };
  std::optional<Decline> decline{};
  std::optional<size_t> stranded_leg{};  // it has a rest, but its shares would not pass all of it on
};

/// Computes a capture or an adjustment of an order whose legs have names or share rules (orders.md rule 13). Pure.
/// Owns: nothing. Its arguments must outlive it.
class ShareSplit {
 public:
  /// `held` has an amount for each leg.
  ShareSplit(const FollowUpRequest& request, const OrderFlow& flow, const OrderShares& shares,
             const SourceDraws& draws, const std::vector<Amount>& held, const SetShares& set);

  enum class Listed : uint8_t { kNot, kByName, kById };
  /// For a request with `transfers`. Both arguments have an item for each leg. `asked` ignores the rules and the sources' balances.
  HoldAmounts ByLeg(const std::vector<Amount>& asked, const std::vector<Listed>& listed) const;
  /// For a request with `amount`, which is split over the `selected` legs. Returns nullopt if the order cannot be scaled.
  std::optional<HoldAmounts> ByTotal(const std::vector<bool>& selected) const;

 private:
  struct Trial {
    std::vector<ShareInput> inputs;
    ShareAmounts shares;
    HoldAmounts result;
    Amount total = 0;  // that the payers pay
  };

  /// Without amounts.
  std::vector<ShareInput> Inputs() const;
  Trial Evaluate(std::vector<ShareInput> inputs) const;
  /// The legs without a rule are scaled so that the payers pay `scale` for them.
  std::optional<Trial> AtScale(Amount scale, const std::vector<bool>& selected) const;
  /// Takes one unit from shares on top that were rounded up between `below` and `reached`, so that the total is the amount.
  HoldAmounts TrimExcess(const Trial& reached, const std::vector<Amount>& below) const;
  /// The shares of a leg that has a rest must add up to it, with what stays on hold. Listed amounts can break that.
  void CheckRests(const std::vector<Amount>& amounts, HoldAmounts* result) const;
  bool CountsInTotal(size_t share, const Trial& trial) const;

  const FollowUpRequest& request_;
  const OrderFlow& flow_;
  const OrderTerms& terms_;
  const OrderShares& shares_;
  const SourceDraws& draws_;
  const std::vector<Amount>& held_;
  ShareRules rules_;  // a set share has a fixed amount
  DeductedFrom from_;
  const bool may_exceed_;  // the request may raise a hold
};

}  // namespace paxledger
