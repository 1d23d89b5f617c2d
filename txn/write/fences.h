#pragma once

#include "absl/status/status.h"
#include "txn/context/node_context.h"

namespace paxledger {

/// Has the shard of the account, which is hosted here, apply `command`, and waits for that. The shard may have ignored it: see FenceTable.
/// Errors: kUnavailable, kResourceExhausted  it could not be sent, or was not seen applied in time
Task<absl::Status> ApplyFence(NodeContext& node, FenceCommand command, Deadline deadline);

}  // namespace paxledger
