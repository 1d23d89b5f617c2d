#pragma once

#include <vector>

#include "absl/status/statusor.h"
#include "txn/context/node_context.h"

namespace paxledger {

/// Looks up `range` on every shard that can have a transfer of its ledger. The results are not merged: each shard gives up to
/// `range.limit`. They cover everything that was acknowledged before the call.
/// Errors: kUnavailable, kDeadlineExceeded
Task<absl::StatusOr<std::vector<LineKey>>> LookUpInLedger(NodeContext& node, TransferIndex::Range range,
                                                          Deadline deadline);

}  // namespace paxledger
