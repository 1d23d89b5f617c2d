#pragma once

#include <array>
#include <cstddef>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "txn/context/node_context.h"
#include "txn/segments/segment_format.h"

/// Reads the history of a segment from this node's own disk.
namespace paxledger {

/// The rows as the engine has them.
struct CollectedHistory {
  ShardId shard;
  SegmentRecord previous;
  /// Has `after`, `through`, `transfers` and `events_from`.
  SegmentRecord segment;
  std::array<std::vector<std::string>, kSeriesCount> pages;
};

/// Collects the entries after the segment `previous` up to `last`, or fewer if they exceed `bytes_max`. `last` must be durable and
/// checkpointed, and the shard must be converted.
/// Errors: kUnavailable  the rows are not here, or not any more
///         kDataLoss     a row is damaged
Task<absl::StatusOr<CollectedHistory>> CollectHistory(NodeContext* node, ShardId shard,
                                                      SegmentRecord previous, LogIndex last,
                                                      size_t bytes_max);

/// Checks the rows, and converts them. It sets `chain` and `until` of the segment.
/// Threads: any.
/// Errors: kDataLoss  a row is damaged or missing
absl::StatusOr<SegmentRows> AssembleRows(CollectedHistory* history);

/// Whether the journal of `rows` is complete, and leads from the chain of `previous` to that of `segment`.
/// Threads: any.
bool ContinuesChain(const SegmentRows& rows, const SegmentRecord& previous, const SegmentRecord& segment);

/// Waits for a checkpoint of all that is applied now. False: the shard's state was replaced meanwhile, or cannot be used.
Task<bool> AwaitCheckpoint(NodeContext* node, ShardId shard);

}  // namespace paxledger
