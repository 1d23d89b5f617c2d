#pragma once

#include <cstdint>
#include <set>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "absl/status/statusor.h"
#include "base/strong_id.h"
#include "replication/store/engine.h"

namespace paxledger {

struct RowCopyOptions {
  uint32_t shards = 0;
  size_t first_members = 0;      // the replicas that each shard had when the cluster was created
  bool drop_all_states = false;  // even those that can be read
};

/// What the copy lacks. The node gets it from its peers.
struct LostRows {
  std::set<ShardId> states;
  uint64_t entries = 0;  // of the journals
  bool votes = false;    // records above the chosen entries
  EngineBatch marks;     // must be durable in the copy before a node starts from it
};

/// Gets one table after the other, each in the order of its keys. An error ends the copy.
using CopiedRowSink = absl::FunctionRef<absl::Status(Table, std::string_view key, std::string_view value)>;

/// Copies what a node may keep of a damaged database (consensus.md rule 19, ADR 0054).
/// Errors: kDataLoss            the node must rejoin with an empty disk
///         kFailedPrecondition  no other replica has what is lost
///         others               those of `sink`
[[nodiscard]] absl::StatusOr<LostRows> CopyReadableRows(Engine& damaged, const RowCopyOptions& options,
                                                        CopiedRowSink sink);

}  // namespace paxledger
