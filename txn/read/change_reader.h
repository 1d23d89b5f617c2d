#pragma once

#include "txn/context/node_context.h"

namespace paxledger {

/// See HistoryService::ReadChanges.
Task<absl::StatusOr<ChangesPage>> ReadChanges(NodeContext& node, ChangesRequest request, Deadline deadline);

/// Of a shard on this node.
Task<absl::StatusOr<ChangesAnswer>> ReadChangesHere(NodeContext& node, ChangesQuestion question,
                                                    Deadline deadline);
/// The same without a read barrier.
ChangesAnswer AppliedChanges(ShardMachine& machine, const ChangesQuestion& question);

}  // namespace paxledger
