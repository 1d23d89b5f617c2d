#pragma once

#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "txn/context/node_context.h"

/// Chooses the time of a snapshot over several shards (transactions.md rule 11). A shard whose time is ahead of the wall clock passes its
/// time on only to shards that hold a ledger with data at that time (rule 19).
/// Threads: the node's strand.
/// Errors:  kDeadlineExceeded, kUnavailable, kResourceExhausted; nothing visible happened
namespace paxledger {

/// The time of a snapshot of a ledger.
struct SnapshotTime {
  LogTime at;
  bool reached =
      false;  // a shard has reached `at`, so other shards may be raised to it whatever their wall clocks say
};

/// Returns `at` if it is given. Otherwise returns a time that covers every write to `ledger` that was acknowledged before the call, and
/// the clock of each of `shards` that is not ahead. `shards` includes those of the ledger.
/// Errors: kInvalidArgument  `at` is in the future and the ledger has not reached it
Task<absl::StatusOr<SnapshotTime>> ChooseSnapshotTime(NodeContext& node, std::string ledger,
                                                      std::vector<ShardId> shards, std::optional<LogTime> at,
                                                      Deadline deadline);

/// Raises the clocks of `shards` to `time`, and posts everything that is committed on them up to then.
Task<absl::Status> CloseShards(NodeContext& node, std::vector<ShardId> shards, SnapshotTime time,
                               Deadline deadline);

/// See HistoryService::ReadMoment and ReadFeedStart.
enum class ClosedShards : uint8_t { kOfLedger, kAll };
Task<absl::StatusOr<TrialBalance>> CloseMoment(NodeContext& node, std::string ledger, ClosedShards which,
                                               std::optional<LogTime> at, Deadline deadline);

/// See HistoryService::AwaitTime.
Task<absl::StatusOr<bool>> AwaitLogTime(NodeContext& node, LogTime at, Deadline deadline);

}  // namespace paxledger
