#pragma once

#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "ledger/chart.h"
#include "ledger/payments/order_state.h"
#include "ledger/payments/order_terms.h"
#include "ledger/payments/requests.h"
#include "ledger/payments/transaction_read.h"

/// The fields `keep`, `paid_by` and `over_refund` of a refund (orders.md rule 5).
namespace paxledger {

/// The options, with one entry for each leg of the refunded transaction.
struct LegOptions {
  std::vector<bool> kept;
  std::vector<std::string> paid_by;      // empty: the leg's credit account pays
  std::vector<std::string> received_by;  // empty: the leg's debit account receives the refund
};
/// `order` is committed, and has all of its standby legs.
/// Errors: kInvalidArgument  see InvalidField
absl::StatusOr<LegOptions> OptionsByLeg(const FollowUpRequest& request, const Transaction& order,
                                        const OrderTerms& terms);

/// Makes `paid_by` replace an account on both sides of all legs: always in a declared order, and otherwise if that account would gain
/// from the refund (orders.md rules 14 and 15). `asked` has the amount of each leg, and `payers` are those of `state.order`.
/// Errors: kInvalidArgument  see InvalidField
absl::Status ReplaceWholeAccounts(const FollowUpRequest& request, const OrderState& state,
                                  const std::vector<Amount>& asked, const Payers& payers,
                                  LegOptions* options);

/// Gives the transfer that refunds `leg` the accounts of `options`.
void ApplyPaidBy(const LegOptions& options, size_t leg, Transfer* refund);

/// Whether the ledger's chart lets the accounts of `paid_by` pay refunds.
/// Errors: kInvalidArgument  see InvalidField
absl::Status CheckPayingAccounts(const FollowUpRequest& request, const Chart& chart);

}  // namespace paxledger
