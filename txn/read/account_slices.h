#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "txn/context/node_context.h"

namespace paxledger {

/// Lists accounts of one hosted shard in order of id, a few at a time, and lets other work run in between.
/// Threads: the event loop.
class AccountSlices {
 public:
  static constexpr size_t kSliceAccounts = 64;

  struct Range {
    std::string ledger;
    std::string prefix{};
    std::string after{};
  };
  AccountSlices(NodeContext& node, ShardId shard, Range range)
      : node_(&node), shard_(shard), range_(std::move(range)) {}

  bool has_more() const { return has_more_; }
  /// Up to `limit` accounts, and at most kSliceAccounts. They are current until the caller suspends.
  /// Errors: kUnavailable  the shard is not hosted here any more
  Task<absl::StatusOr<std::vector<AccountRow>>> Next(size_t limit = kSliceAccounts);

 private:
  NodeContext* node_;
  ShardId shard_;
  Range range_;
  bool has_more_ = true;
};

/// The first `limit` accounts of several hosted shards. Each is read at a time of its own. Errors: as AccountSlices::Next
Task<absl::StatusOr<std::vector<AccountRow>>> MergeAccounts(NodeContext& node, std::vector<ShardId> shards,
                                                            AccountSlices::Range range, size_t limit);

}  // namespace paxledger
