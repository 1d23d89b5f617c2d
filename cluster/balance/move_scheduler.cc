#include "cluster/balance/move_scheduler.h"

#include <utility>

#include "absl/strings/str_cat.h"
#include "base/log.h"

namespace paxledger {
namespace {

constexpr absl::Duration kStartMoveTimeout = absl::Seconds(5);
constexpr absl::Duration kDiskSpacePause = absl::Seconds(5);

}  // namespace

std::optional<QueuedMove> NextQueuedMove(const LoadReport& report) {
  for (const QueuedMove& move : report.directory.queued_moves) {
    const auto target = report.has_disk_space.find(move.to);
    if (target != report.has_disk_space.end() && target->second) return move;
  }
  return std::nullopt;
}

void MoveScheduler::Look() {
  const Directory& directory = registrar_.directory();
  if (directory.queued_moves.empty() || tasks_.running() > 0) return;
  const ShardView first = mover_.ViewOf(ShardId{0}, MoverTask::Held::kDurable);
  if (MoverOf(first, replica_.Status(ShardId{0}).owner.replica) != self_) return;
  if (FirstNodeDown(directory, first.up) == ReplicaId{} && AllShardsAreSettled())
    tasks_.Spawn(StartNextMove(directory.version));
}

// It begins with the shard that was moving, so that a long move costs one view for each look.
bool MoveScheduler::AllShardsAreSettled() {
  const Directory& directory = registrar_.directory();
  const size_t shards = mover_.shards();
  for (size_t checked = 0; checked < shards; ++checked) {
    if (!IsSettled(directory, mover_.ViewOf(unsettled_, MoverTask::Held::kWhole))) return false;
    unsettled_ = ShardId{static_cast<uint32_t>((unsettled_.value + 1) % shards)};
  }
  return true;
}

Task<void> MoveScheduler::StartNextMove(uint64_t version) {
  const LoadReport report = co_await survey_.Run();
  if (report.directory.version != version) co_return;
  const std::optional<QueuedMove> move = NextQueuedMove(report);
  if (!move.has_value()) {
    Log(LogLevel::kWarn, "mover", "queued moves are waiting: no target node reports enough disk space")
        .With("moves", report.directory.queued_moves.size());
    co_await SleepFor(*ports_.executor, kDiskSpacePause);
    co_return;
  }
  // With the version, two nodes that both take themselves for the owner start only one move. The next look repeats a lost proposal.
  DirectoryCommand command{
      .request = absl::StrCat("start-move-", version), .if_version = version, .change = StartMove{*move}};
  const absl::StatusOr<DirectoryResult> result =
      co_await registrar_.Propose(std::move(command), DeadlineAfter(*ports_.clock, kStartMoveTimeout));
  (void)result;
}

}  // namespace paxledger
