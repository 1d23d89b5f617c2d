#include "ledger/chart.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "base/random.h"
#include "ledger/account_pattern.h"

namespace paxledger {
namespace {

/// Every id of up to four segments from `parts`.
std::vector<std::string> AllJoined(const std::vector<std::string>& parts) {
  std::vector<std::string> all = parts;
  for (size_t i = 0; std::ranges::count(all[i], ':') < 3; ++i) {
    for (const std::string& part : parts) all.push_back(all[i] + ":" + part);
  }
  return all;
}

TEST(AccountPattern, MatchesWholeSegments) {
  EXPECT_TRUE(MatchesPattern("user:*:cash", "user:1:cash"));
  EXPECT_FALSE(MatchesPattern("user:*:cash", "user:1:2:cash"));
  EXPECT_FALSE(MatchesPattern("user:1", "user:10"));
  EXPECT_FALSE(MatchesPattern("user:*", "user"));
  EXPECT_TRUE(MatchesPattern("user:**", "user"));
  EXPECT_TRUE(MatchesPattern("user:**", "user:1:cash"));
  EXPECT_FALSE(MatchesPattern("user:**", "users"));
  for (const char* wrong : {"", "user*", "**:cash", "a:***", "a b"})
    EXPECT_FALSE(IsAccountPattern(wrong)) << wrong;
}

TEST(AccountPattern, AChartAgreesWithTryingEveryId) {
  const std::vector<std::string> ids = AllJoined({"a", "ab", "other"});
  std::vector<std::string> patterns = AllJoined({"a", "ab", "*", "**"});
  std::erase_if(patterns, [](const std::string& pattern) { return !IsAccountPattern(pattern); });
  Random random(1);
  for (int round = 0; round < 100; ++round) {
    std::vector<AccountClass> classes;
    for (int tried = 0; tried < 12; ++tried) {
      const std::string& pattern = patterns[random.Below(patterns.size())];
      const bool overlaps = std::ranges::any_of(ids, [&](const std::string& id) {
        const auto matches = [&](const AccountClass& one) { return MatchesPattern(one.match, id); };
        return MatchesPattern(pattern, id) && std::ranges::any_of(classes, matches);
      });
      classes.push_back({pattern});
      ASSERT_EQ(FindOverlap(classes).has_value(), overlaps) << pattern;
      if (overlaps) classes.pop_back();
    }
    const Chart chart(classes, Chart::Strict::kNo);
    for (const std::string& id : ids) {
      for (const AccountClass& one : chart.classes()) {
        ASSERT_EQ(chart.ClassOf(id) == &one, MatchesPattern(one.match, id)) << one.match << " " << id;
        ASSERT_TRUE(!MatchesPattern(one.match, id) || id.starts_with(PatternPrefix(one.match)))
            << one.match << " " << id;
      }
    }
  }
}

}  // namespace
}  // namespace paxledger
