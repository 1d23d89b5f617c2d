#include "cluster/load_meter.h"

#include <algorithm>
#include <array>
#include <numeric>

namespace paxledger {
namespace {

uint64_t MinuteOf(int64_t wall_us) {
  return static_cast<uint64_t>(std::max<int64_t>(wall_us, 0)) / 60'000'000;
}

}  // namespace

void LoadMeter::Count(ShardId shard, LogIndex index, const Envelope& entry) {
  Counts& counts = shards_[shard.value];
  if (index <= counts.counted_through) return;  // the shard has come back to this node
  counts.counted_through = index;
  // The other commands carry the format level, attachments and changes of the directory.
  const auto commands =
      static_cast<uint64_t>(std::ranges::count(entry.commands, MachineId::kTxn, &Command::machine));
  if (commands == 0) return;
  const uint64_t minute = MinuteOf(entry.stamp_us);
  const auto sample = std::find_if(counts.minutes.rbegin(), counts.minutes.rend(),
                                   [minute](const LoadSample& one) { return one.minute == minute; });
  if (sample != counts.minutes.rend()) {
    sample->commands += commands;
    return;
  }
  if (counts.minutes.size() == kLoadMinutes) counts.minutes.erase(counts.minutes.begin());
  counts.minutes.push_back({shard, minute, commands});
}

std::vector<LoadSample> LoadMeter::Samples() const {
  std::vector<LoadSample> samples;
  for (const Counts& counts : shards_)
    samples.insert(samples.end(), counts.minutes.begin(), counts.minutes.end());
  return samples;
}

std::vector<uint64_t> ShardLoads(std::span<const LoadSample> samples, uint32_t shards, int64_t now_us) {
  const uint64_t now = MinuteOf(now_us);
  std::vector<std::array<uint64_t, kLoadMinutes>> by_age(shards);
  for (const LoadSample& sample : samples) {
    if (sample.shard.value >= shards || sample.minute > now || now - sample.minute >= kLoadMinutes) continue;
    uint64_t& commands = by_age[sample.shard.value][now - sample.minute];
    commands = std::max(commands, sample.commands);
  }
  std::vector<uint64_t> loads;
  for (const auto& minutes : by_age)
    loads.push_back(std::accumulate(minutes.begin(), minutes.end(), uint64_t{0}));
  return loads;
}

}  // namespace paxledger
