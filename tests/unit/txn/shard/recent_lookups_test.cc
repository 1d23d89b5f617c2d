#include "txn/shard/tables/recent_lookups.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <numeric>
#include <string>
#include <utility>
#include <vector>

#include "base/bulk/key_order.h"
#include "base/bytes.h"
#include "base/random.h"

namespace paxledger {
namespace {

TEST(KeyOrder, IsAStableBytewiseSort) {
  for (uint64_t seed = 1; seed <= 200; ++seed) {
    Random random(seed);
    // Keys extend prefixes of each other, with the bytes that padding and signed comparisons get wrong.
    std::vector<std::string> keys(seed - 1);
    for (size_t i = 1; i < keys.size(); ++i) {
      keys[i] = keys[random.Below(i)].substr(0, random.Below(60));
      keys[i].append(random.Below(12), "\0\1\xff"[random.Below(3)]);
    }
    std::vector<uint32_t> expected(keys.size());
    std::iota(expected.begin(), expected.end(), 0U);
    std::ranges::sort(expected, {}, [&](uint32_t i) { return std::pair(keys[i], i); });
    EXPECT_EQ(KeyOrder(std::vector<std::string_view>(keys.begin(), keys.end())), expected) << seed;
  }
}

std::string LookupKey(std::string word, LogTime time, uint64_t id) {
  AppendBigEndian64(&word, static_cast<uint64_t>(time.value));
  return word + std::to_string(id) + std::string(id * 40, '.');
}

TEST(RecentLookups, AgreeWithASortedMap) {
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    Random random(seed);
    RecentLookups lookups;
    std::map<std::string, LogIndex> model;
    for (int64_t step = 0; step < 1500; ++step) {
      const std::string word = std::to_string(random.Below(1 + seed % 5)) + ":";
      // Many rows share a time, and some arrive late.
      const LogTime time{random.Chance(1, 4) ? random.Between(0, step / 20) : step / 20};
      const std::string key = LookupKey(word, time, random.Below(12));
      if (random.Chance(4, 5)) {
        const LogIndex index{static_cast<uint64_t>(step)};
        lookups.Add(key, word.size(), time, index);
        model.emplace(key, index);
        continue;
      }
      const size_t limit = random.Below(30);
      std::vector<std::string_view> expected;
      for (auto row = model.lower_bound(key);
           row != model.end() && row->first.starts_with(word) && expected.size() < limit; ++row)
        expected.emplace_back(row->first);
      ASSERT_EQ(lookups.Find(word, key, time, limit), expected) << "seed " << seed << ", step " << step;
    }
    using Rows = std::vector<std::pair<std::string, LogIndex>>;
    Rows written;
    lookups.ForEachSorted([&](std::string_view key, LogIndex index) { written.emplace_back(key, index); });
    EXPECT_EQ(written, Rows(model.begin(), model.end())) << seed;
  }
}

}  // namespace
}  // namespace paxledger
