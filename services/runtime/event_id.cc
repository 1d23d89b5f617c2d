#include "services/runtime/event_id.h"

#include "absl/strings/str_cat.h"

namespace paxledger {

std::string EventIdSuffix(const BooksCut& restore) {
  return restore.tag == 0 ? "" : absl::StrCat("-r", absl::Hex(restore.tag, absl::kZeroPad8));
}

std::string EventId(ShardId shard, QueuePosition at, std::span<const BooksCut> restores) {
  std::string id = absl::StrCat(shard.value, "-", at.batch.value, "-", at.item);
  // The newest restore before the entry is the cluster that wrote it.
  for (auto restore = restores.rbegin(); restore != restores.rend(); ++restore) {
    if (shard.value < restore->last.size() && at.batch > restore->last[shard.value])
      return id + EventIdSuffix(*restore);
  }
  return id;
}

}  // namespace paxledger
