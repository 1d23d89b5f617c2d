#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "absl/status/statusor.h"
#include "services/runtime/node_client.h"

/// Chooses the shard of a new ledger (ADR 0047).
namespace paxledger {

struct ShardLoad {
  uint64_t ledgers = 0;    // that are on this shard alone
  uint64_t transfers = 0;  // that it has ever posted
};

/// The shard with the least load: its transfers, plus the average ledger's transfers for each of its ledgers. So a ledger counts before it
/// is used. Of equal shards it is the first from `preferred` on.
ShardId LeastLoadedShard(std::span<const ShardLoad> loads, ShardId preferred);

/// Reads the load of every shard, and chooses one for `ledger`. Nothing is reserved, so concurrent calls can choose the same.
/// Errors:  those of listing accounts.
/// Threads: that of the client.
class ShardChooser {
 public:
  explicit ShardChooser(NodeClient& node) : node_(node) {}
  Task<absl::StatusOr<ShardId>> Choose(std::string ledger, Deadline deadline);

 private:
  NodeClient& node_;
  bool has_many_ledgers_ = false;  // stays true, because no ledger is ever removed
};

}  // namespace paxledger
