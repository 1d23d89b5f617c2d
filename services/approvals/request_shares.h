#pragma once

#include <map>
#include <string>
#include <utility>

#include "absl/status/statusor.h"
#include "services/runtime/node_client.h"

/// The amounts that approval rules are compared with.
namespace paxledger {

/// Of one asset and one ledger: what the original transaction moved, and the most that the request can move.
struct Share {
  Amount paid = 0;
  Amount asked = 0;
};
using RequestShares = std::map<std::pair<std::string, std::string>, Share>;  // by ledger and asset

/// Of a refund or a capture of `original`, which is committed and has its totals. Empty if the request can never be booked.
Task<absl::StatusOr<RequestShares>> SharesOfFollowUp(NodeClient& node, const FollowUpRequest& request,
                                                     const TransferRead& original, Deadline deadline);

/// Of the forced transfers of a new transaction.
/// Errors: kNotFound  a debit account does not exist, so its asset is not known
Task<absl::StatusOr<RequestShares>> SharesOfForce(NodeClient& node, const Transaction& transaction,
                                                  Deadline deadline);

}  // namespace paxledger
