#include "txn/shard/state/packed_changes.h"

#include <gtest/gtest.h>

#include <map>
#include <random>
#include <string>
#include <utility>
#include <vector>

namespace paxledger {
namespace {

TEST(PackedChangesTest, SortsKeysByTheirBytes) {
  using Rows = std::vector<std::pair<std::string, std::string>>;
  for (uint32_t seed = 0; seed < 200; ++seed) {
    std::mt19937 random(seed);
    std::map<std::string, std::string> expected;
    PackedChanges changes;
    for (uint32_t n = 0; n < seed; ++n) {
      // Mostly zeros, so that keys share long prefixes or differ only in length.
      std::string key(seed % 5, 'k');
      for (size_t length = random() % 24; length > 0; --length)
        key.push_back(random() % 8 == 0 ? static_cast<char>(random()) : '\0');
      expected[key] = std::to_string(n);
      changes.Put(key, expected[key], {});
    }
    Rows sorted;
    for (const auto& [key, row] : changes.Sorted()) sorted.emplace_back(key, row.now);
    ASSERT_EQ(sorted, Rows(expected.begin(), expected.end())) << "seed " << seed;
  }
}

}  // namespace
}  // namespace paxledger
