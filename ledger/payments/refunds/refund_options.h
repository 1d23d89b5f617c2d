#pragma once

#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "ledger/chart.h"
#include "ledger/payments/order_terms.h"
#include "ledger/payments/requests.h"
#include "ledger/payments/transaction_read.h"

/// The fields `keep`, `paid_by` and `over_refund` of a refund (orders.md rule 5).
namespace paxledger {

/// The options, with one entry for each leg of the refunded transaction.
struct LegOptions {
  std::vector<bool> kept;
  std::vector<std::string> paid_by;  // empty: the leg's credit account pays
};
/// `order` is committed, and has all of its standby legs.
/// Errors: kInvalidArgument  see InvalidField
absl::StatusOr<LegOptions> OptionsByLeg(const FollowUpRequest& request, const Transaction& order,
                                        const OrderTerms& terms);

/// Whether the ledger's chart lets the accounts of `paid_by` pay refunds.
/// Errors: kInvalidArgument  see InvalidField
absl::Status CheckPayingAccounts(const FollowUpRequest& request, const Chart& chart);

}  // namespace paxledger
