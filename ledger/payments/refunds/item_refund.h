#pragma once

#include <vector>

#include "absl/status/statusor.h"
#include "ledger/formats/refund_details.h"
#include "ledger/outcome.h"
#include "ledger/payments/order_terms.h"
#include "ledger/payments/requests.h"
#include "ledger/payments/transaction_read.h"

/// The refund of a declared order: the request chooses what the items give back, and the shares follow their rules (orders.md rule 14). Pure.
namespace paxledger {

/// Each member has one entry for each leg of the order.
struct RefundedLegs {
  std::vector<LegTotals> totals;
  std::vector<bool> selected;  // by `only`
  std::vector<bool> kept;
};

struct ItemRefund {
  std::vector<Amount> amounts;            // for each leg
  Outcome decline = Outcome::kCommitted;  // kCommitted: there is none
  RefundDetails details{};                // the customer's net, of the items that the request concerns
};

/// `order` has all of its standby legs. Time: the size of the order, times the number of bits in its total.
/// Errors: kInvalidArgument  see InvalidField
absl::StatusOr<ItemRefund> RefundItems(const FollowUpRequest& request, const Transaction& order,
                                       const OrderTerms& terms, const RefundedLegs& legs);

}  // namespace paxledger
