#pragma once

#include <set>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "ledger/payments/order_state.h"

/// Keeps each capture of an order refundable on its own (orders.md rule 5). A capture is *balanced* if its refunds add up to 0 on every
/// account that its money only passed through. Pure.
namespace paxledger {

/// Divides the amount that is `asked` of each leg among its `payments`. The oldest pay first, and the last one pays any excess. Amounts then
/// move between the payments of a leg, if that makes all captures balanced. The search for such moves is bounded.
std::vector<std::vector<Amount>> DivideRefund(const TransferRead& order,
                                              const std::vector<std::vector<LegPayment>>& payments,
                                              const std::vector<Amount>& asked);

/// The accounts on which `capture` is not balanced, and whose balance its `refund` would change. Empty if it captured no hold.
std::set<LedgerKey> UnbalancedAccounts(const OrderState& capture, const Transaction& refund);

/// Errors: kInvalidArgument  refunds of the order's other captures already make up for this capture on one of the accounts
absl::Status CheckRefundableAlone(std::string_view capture, const std::set<LedgerKey>& unbalanced,
                                  const OrderState& order);

}  // namespace paxledger
