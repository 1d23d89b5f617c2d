#include "txn/read/moments.h"

#include <algorithm>
#include <utility>

#include "base/async/join.h"
#include "replication/core/limits.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

std::vector<ShardId> AllShards(const NodeContext& node) {
  std::vector<ShardId> shards;
  shards.reserve(node.shards());
  for (uint32_t shard = 0; shard < node.shards(); ++shard) shards.push_back(ShardId{shard});
  return shards;
}

/// Sends `question` to each shard, and returns the times of the responses in the same order.
Task<absl::StatusOr<std::vector<LogTime>>> AskTimes(NodeContext& node, std::vector<ShardId> shards,
                                                    TrialBalanceQuestion question, Deadline deadline) {
  std::vector<TrialBalance> parts(shards.size());
  JoinAll all(node.tasks(), *node.ports().executor);
  for (size_t i = 0; i < shards.size(); ++i) {
    question.shard = shards[i];
    all.Spawn(AskShard(node, shards[i], question, deadline, &parts[i]));
  }
  const absl::Status failure = co_await all.Done();
  if (!failure.ok()) co_return failure;
  std::vector<LogTime> times;
  times.reserve(parts.size());
  for (const TrialBalance& part : parts) times.push_back(part.at);
  co_return times;
}

Task<absl::StatusOr<LogTime>> LatestTime(NodeContext& node, std::string ledger, std::vector<ShardId> shards,
                                         Deadline deadline) {
  const absl::StatusOr<std::vector<LogTime>> clocks = co_await AskTimes(node, shards, {}, deadline);
  if (!clocks.ok()) co_return clocks.status();
  const std::vector<ShardId> own = ShardsOfLedger(ledger, node.shards());
  LogTime latest;
  LogTime latest_ahead;
  for (size_t i = 0; i < shards.size(); ++i) {
    const LogTime clock = (*clocks)[i];
    if (!node.IsAhead(clock)) {
      latest = std::max(latest, clock);
    } else if (std::ranges::find(own, shards[i]) != own.end()) {
      latest_ahead = std::max(latest_ahead, clock);
    }
  }
  if (latest_ahead == LogTime{}) co_return latest;
  if (own.size() == 1) co_return latest_ahead;
  // The ledger is spread. Its other shards are raised only as far as its own data requires. All of them are asked, because a transaction
  // can get its commit time from a shard that is ahead, and have its event on one that is not.
  latest = std::max(latest, LogTime{node.wall_us()});
  TrialBalanceQuestion question{
      .ledger = std::move(ledger), .at = latest, .reached = true, .wants_last_change = true};
  const absl::StatusOr<std::vector<LogTime>> changes =
      co_await AskTimes(node, own, std::move(question), deadline);
  if (!changes.ok()) co_return changes.status();
  co_return std::max(latest, std::ranges::max(*changes));
}

}  // namespace

Task<absl::StatusOr<SnapshotTime>> ChooseSnapshotTime(NodeContext& node, std::string ledger,
                                                      std::vector<ShardId> shards, std::optional<LogTime> at,
                                                      Deadline deadline) {
  if (at.has_value() && !node.IsAhead(*at)) co_return SnapshotTime{*at, false};
  if (at.has_value()) {
    const absl::StatusOr<std::vector<LogTime>> clocks =
        co_await AskTimes(node, ShardsOfLedger(ledger, node.shards()), {}, deadline);
    if (!clocks.ok()) co_return clocks.status();
    if (*at <= std::ranges::min(*clocks)) co_return SnapshotTime{*at, true};
  }
  const absl::StatusOr<LogTime> latest =
      co_await LatestTime(node, std::move(ledger), std::move(shards), deadline);
  if (!latest.ok()) co_return latest.status();
  if (at > *latest) co_return absl::InvalidArgumentError("the time lies in the future");
  co_return SnapshotTime{at.value_or(*latest), node.guards_clock()};
}

Task<absl::Status> CloseShards(NodeContext& node, std::vector<ShardId> shards, SnapshotTime time,
                               Deadline deadline) {
  const TrialBalanceQuestion question{.at = time.at, .reached = time.reached};
  const absl::StatusOr<std::vector<LogTime>> closed =
      co_await AskTimes(node, std::move(shards), question, deadline);
  co_return closed.status();
}

Task<absl::StatusOr<TrialBalance>> CloseMoment(NodeContext& node, std::string ledger, ClosedShards which,
                                               std::optional<LogTime> at, Deadline deadline) {
  std::vector<ShardId> shards =
      which == ClosedShards::kAll ? AllShards(node) : ShardsOfLedger(ledger, node.shards());
  const absl::StatusOr<SnapshotTime> time = co_await ChooseSnapshotTime(node, ledger, shards, at, deadline);
  if (!time.ok()) co_return time.status();
  if (node.IsAhead(time->at)) shards = ShardsOfLedger(ledger, node.shards());
  const absl::Status closed = co_await CloseShards(node, std::move(shards), *time, deadline);
  if (!closed.ok()) co_return closed;
  co_return TrialBalance{time->at, {}};
}

Task<absl::StatusOr<bool>> AwaitLogTime(NodeContext& node, LogTime at, Deadline deadline) {
  if (at.value <= node.wall_us() + limits::kClockSkewMaxUs) {
    const absl::Status waited = co_await node.SleepUntil(at, deadline);
    if (!waited.ok()) co_return waited;
    co_return true;
  }
  for (ShardId shard : node.HostedShards()) {
    if (node.machine(shard).clock() >= at) co_return true;
  }
  const absl::StatusOr<std::vector<LogTime>> clocks = co_await AskTimes(node, AllShards(node), {}, deadline);
  if (!clocks.ok()) co_return clocks.status();
  co_return at <= std::ranges::max(*clocks);
}

}  // namespace paxledger
