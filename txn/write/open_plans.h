#pragma once

#include <optional>

#include "absl/status/statusor.h"
#include "txn/context/node_context.h"

namespace paxledger {

/// An open plan that debits or credits `account`, among all that were acknowledged before the call; nullopt: there is none. A plan is
/// kept with its debit account, which can be on any shard. From level 7 on.
/// Errors: kUnavailable, kDeadlineExceeded
Task<absl::StatusOr<std::optional<LedgerKey>>> FindOpenPlan(NodeContext& node, LedgerKey account,
                                                            Deadline deadline);

}  // namespace paxledger
