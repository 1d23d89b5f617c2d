#pragma once

#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/json/json_fields.h"
#include "ledger/order_terms.h"
#include "txn/context/node_context.h"
#include "txn/context/write_requests.h"

/// The fields `keep`, `paid_by` and `over_refund` of a refund (orders.md rule 5).
namespace paxledger {

/// Adds those that the request has to its Derivation::request.
void AddRefundOptions(JsonFields& to, const FollowUpRequest& request);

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
///         those of AskShard
Task<absl::Status> CheckPayingAccounts(NodeContext& node, FollowUpRequest request, Deadline deadline);

}  // namespace paxledger
