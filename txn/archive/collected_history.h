#pragma once

#include <array>
#include <cstddef>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "txn/context/node_context.h"
#include "txn/segments/segment_rows.h"

/// Reads the history of a segment from this node's own disk.
namespace paxledger {

/// Collects the entries after the segment `previous` up to `last`, or fewer if they exceed `bytes_max`. `last` must be durable and
/// checkpointed, and the shard must be converted.
/// Errors: kUnavailable  the rows are not here, or not any more
///         kDataLoss     a row is damaged
Task<absl::StatusOr<CollectedHistory>> CollectHistory(NodeContext* node, ShardId shard,
                                                      SegmentRecord previous, LogIndex last,
                                                      size_t bytes_max);

/// Waits for a checkpoint of all that is applied now. False: the shard's state was replaced meanwhile, or cannot be used.
Task<bool> AwaitCheckpoint(NodeContext* node, ShardId shard);

}  // namespace paxledger
