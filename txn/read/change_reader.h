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
/// The ledgers that got an event, over those shards of the question that are on this node.
HostChangesAnswer AppliedChangesOfHost(NodeContext& node, const HostChangesQuestion& question);

}  // namespace paxledger
