#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "cluster/registrar.h"
#include "txn/context/node_context.h"

namespace paxledger {

struct SegmentWork {
  LogIndex needed;                        // an entry that is due, and is not in the archive as it should be
  std::optional<SegmentRecord> replaced;  // its segment, which ends there, if that needs a new object
};

/// Adds segments to the archive: it uploads one, has a node in another data centre read it back, and records it in the shard's log.
/// Several nodes may do this at once. The first record counts, and the other objects stay unused.
/// Threads: the event loop, one call at a time. The node must have an archive.
class SegmentWriter {
 public:
  SegmentWriter(NodeContext& node, const Registrar& registrar);

  /// Archives the next entries of a hosted shard, or those of the replaced segment.
  /// It succeeds if anybody's segment for them was recorded. After a failure, the next call continues with the same object if it can.
  Task<absl::Status> Write(ShardId shard, SegmentWork work);
  /// The same for a replacement that `ledgerctl archive repair` has uploaded.
  Task<absl::Status> Adopt(ShardId shard, SegmentRecord segment);

 private:
  struct Upload {
    std::optional<SegmentRecord> segment;  // in the store, but not recorded
    bool verified = false;
    uint64_t attempt = 0;  // objects that turned out to be defective
  };

  /// False once another segment has taken the place for which `segment` was written.
  bool IsNeeded(ShardId shard, const SegmentRecord& segment);
  /// Returns the last entry that can be archived now.
  Task<absl::StatusOr<LogIndex>> Prepare(ShardId shard, LogIndex needed);
  Task<absl::StatusOr<SegmentRecord>> Store(ShardId shard, SegmentWork work, uint64_t attempt);
  /// The members in other data centres. A cluster that has only one uses this node.
  std::vector<ReplicaId> Verifiers(ShardId shard) const;
  /// Errors: kDataLoss     the object is defective
  ///         kUnavailable  nobody could tell
  Task<absl::Status> ReadBack(ShardId shard, SegmentRecord segment);
  Task<absl::Status> Record(ShardId shard, SegmentRecord segment);

  NodeContext& node_;
  const Registrar& registrar_;
  std::map<ShardId, Upload> uploads_;
};

}  // namespace paxledger
