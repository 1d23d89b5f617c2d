#include "replication/driver/shard_schedule.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <set>
#include <vector>

namespace paxledger {
namespace {

TEST(ShardSchedule, ASetVisitsWhatALoopOverAllShardsWould) {
  for (const uint32_t shards : {1u, 12u, 64u, 65u, 1024u}) {
    std::mt19937 random(shards);
    const auto below = [&](uint32_t end) { return static_cast<uint32_t>(random() % end); };
    ShardSet set(shards);
    std::set<uint32_t> model;
    for (int step = 0; step < 2000; ++step) {
      const uint32_t shard = below(shards);
      if (below(3) == 0) {
        set.Add(ShardId{shard});
        model.insert(shard);
      } else {
        set.Remove(ShardId{shard});
        model.erase(shard);
      }
      const uint32_t from = below(shards + 1);
      const uint32_t end = from + below(shards + 1);
      std::vector<uint32_t> visited;
      set.ForEach([&](ShardId member) { visited.push_back(member.value); }, from, end);
      ASSERT_EQ(visited, std::vector(model.lower_bound(from), model.lower_bound(end))) << shards << " shards";
    }
  }
}

TEST(ShardSchedule, WakeTimesVisitWhatALoopOverAllShardsWould) {
  for (const uint32_t shards : {1u, 12u, 64u, 65u, 1024u}) {
    std::mt19937 random(shards);
    const auto time = [&] { return static_cast<int64_t>(random() % 100); };
    WakeTimes times(shards);
    std::vector<int64_t> model(shards, WakeTimes::kNever);
    for (int step = 0; step < 2000; ++step) {
      const auto shard = static_cast<uint32_t>(random() % shards);
      model[shard] = random() % 2 == 0 ? WakeTimes::kNever : time();
      times.Set(ShardId{shard}, model[shard]);
      ASSERT_EQ(times.earliest_us(), std::ranges::min(model));
      const int64_t now_us = time();
      std::vector<uint32_t> due;
      for (uint32_t i = 0; i < shards; ++i) {
        if (model[i] <= now_us) due.push_back(i);
      }
      std::vector<uint32_t> visited;
      times.ForEachDue(now_us, [&](ShardId member) { visited.push_back(member.value); });
      ASSERT_EQ(visited, due) << shards << " shards";
    }
  }
}

TEST(ShardSchedule, AShardThatIsAddedAheadDuringAVisitIsVisited) {
  ShardSet set(200);
  WakeTimes times(200);
  set.Add(ShardId{70});
  times.Set(ShardId{70}, 5);
  std::vector<uint32_t> visited;
  const auto visit = [&](ShardId shard) {
    visited.push_back(shard.value);
    if (shard.value != 70) return;
    for (const uint32_t other : {3u, 71u, 199u}) {
      set.Add(ShardId{other});
      times.Set(ShardId{other}, 5);
    }
  };
  set.ForEach(visit);
  EXPECT_EQ(visited, (std::vector<uint32_t>{70, 71, 199}));
  for (const uint32_t other : {3u, 71u, 199u}) times.Set(ShardId{other}, WakeTimes::kNever);
  visited.clear();
  times.ForEachDue(5, visit);
  EXPECT_EQ(visited, (std::vector<uint32_t>{70, 71, 199}));
}

}  // namespace
}  // namespace paxledger
