#include "services/auth/shared_map.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <random>
#include <set>

namespace paxledger {
namespace {

TEST(SharedMap, ACopyChangesAloneAndKnowsWhatChanged) {
  std::seed_seq seed{1};
  std::mt19937 random(seed);
  SharedMap<uint64_t, int> map;
  std::map<uint64_t, int> model;
  for (int round = 0, value = 0; round < 200; ++round) {
    const auto [old_map, old_model, old_value] = std::tuple(map, model, value);
    for (int change = 0; change < 100; ++change) {
      const uint64_t key = random() % 1500;
      if (round < 80 && change % 4 != 0) {
        map.Set(key, model[key] = ++value);
      } else {
        map.Erase(key);
        model.erase(key);
      }
    }
    ASSERT_TRUE(std::ranges::equal(map, model) && std::ranges::equal(old_map, old_model)) << round;
    std::set<int> added;
    for (const auto& [key, one] : model) {
      if (one > old_value) added.insert(one);
    }
    for (const int* one : map.NotIn(old_map)) ASSERT_EQ(added.erase(*one), 1U);
    ASSERT_TRUE(added.empty());
  }
}

}  // namespace
}  // namespace paxledger
