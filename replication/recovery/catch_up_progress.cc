#include "replication/recovery/catch_up_progress.h"

#include <utility>

#include "base/log.h"

namespace paxledger {
namespace {

constexpr uint64_t kEntriesWorthALine = 1024;
constexpr int64_t kProgressLineEveryUs = 10'000'000;

}  // namespace

void CatchUpProgress::OnFetched(ShardId shard, uint64_t behind, int64_t now_us, int64_t patience_us) {
  if (!active_ && behind < kEntriesWorthALine) return;
  // A pause, such as a partition, says nothing about the rate of fetching.
  const bool paused = now_us - std::exchange(fetched_us_, now_us) > patience_us / 4;
  if (!active_ || paused) {
    compared_us_ = now_us;
    behind_then_ = behind;
  } else if (now_us - compared_us_ >= patience_us) {
    losing_ground_ = behind >= std::exchange(behind_then_, behind);
    compared_us_ = now_us;
  }
  if (active_ && now_us - logged_us_ < kProgressLineEveryUs) return;
  if (!std::exchange(active_, true)) began_us_ = now_us;
  logged_us_ = now_us;
  Log(LogLevel::kInfo, "catch_up", "fetching the journal entries that this node missed")
      .With("shard", shard.value)
      .With("entries_left", behind);
}

void CatchUpProgress::OnLevel(ShardId shard, int64_t now_us) {
  if (active_) {
    Log(LogLevel::kInfo, "catch_up", "the shard has caught up")
        .With("shard", shard.value)
        .With("seconds", (now_us - began_us_) / 1'000'000);
  }
  *this = CatchUpProgress();
}

}  // namespace paxledger
