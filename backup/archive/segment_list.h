#pragma once

#include <map>
#include <string>
#include <vector>

#include "clients/cpp/client.h"
#include "txn/shard/archive/archive_command.h"

namespace paxledger::backup {

struct ClusterSegment {
  ShardId shard;
  SegmentRecord record;
  std::string object;
  std::string error;  // why the node cannot read the object; empty: it can, or has not tried
};

struct SegmentQuery {
  bool verify = false;                  // a node reads each object
  std::map<ShardId, LogIndex> after{};  // where each shard begins
  size_t per_shard = SIZE_MAX;
};

/// The archived segments that a cluster uses, by shard and age.
/// Errors: those of `AnswerStatus`; kUnimplemented  the cluster is below format level 13
[[nodiscard]] absl::StatusOr<std::vector<ClusterSegment>> ListClusterSegments(Client& client,
                                                                              const SegmentQuery& query);

/// Verifies the next 64 segments of each shard, and keeps its place in the file `position_path`. It moves on only if all were good.
/// Errors: as above, and those of the file
[[nodiscard]] absl::StatusOr<std::vector<ClusterSegment>> VerifyNextSegments(
    Client& client, const std::string& position_path);

}  // namespace paxledger::backup
