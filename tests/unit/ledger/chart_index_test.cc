// Journals of earlier releases must be read as they were then. The oracles here are the algorithms of release 0.10.0.
#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/random.h"
#include "ledger/account_pattern.h"
#include "ledger/chart.h"
#include "ledger/limits.h"

namespace paxledger {
namespace {

std::optional<std::pair<size_t, size_t>> OverlapOfAllPairs(const std::vector<AccountClass>& classes,
                                                           size_t from = 0) {
  for (size_t later = from; later < classes.size(); ++later) {
    const std::string_view prefix = PatternPrefix(classes[later].match);
    for (size_t earlier = 0; earlier < later; ++earlier) {
      const std::string_view other = PatternPrefix(classes[earlier].match);
      if ((prefix.starts_with(other) || other.starts_with(prefix)) &&
          PatternsOverlap(classes[earlier].match, classes[later].match))
        return std::pair(earlier, later);
    }
  }
  return std::nullopt;
}

struct PatternTree {
  std::map<std::string_view, PatternTree, std::less<>> exact;
  std::unique_ptr<PatternTree> any_one;
  const AccountClass* ends_here = nullptr;
  const AccountClass* takes_rest = nullptr;

  void Add(Segments pattern, const AccountClass* of) {
    if (pattern.done()) {
      ends_here = of;
    } else if (const std::string_view segment = pattern.Next(); segment == kAnySegments) {
      takes_rest = of;
    } else if (segment == kOneSegment) {
      if (any_one == nullptr) any_one = std::make_unique<PatternTree>();
      any_one->Add(pattern, of);
    } else {
      exact[segment].Add(pattern, of);
    }
  }

  const AccountClass* Find(Segments id) const {
    if (takes_rest != nullptr) return takes_rest;
    if (id.done()) return ends_here;
    const auto next = exact.find(id.Next());
    const AccountClass* found = next == exact.end() ? nullptr : next->second.Find(id);
    return found != nullptr || any_one == nullptr ? found : any_one->Find(id);
  }
};

/// Each seed has its own mix of lengths, literals and wildcards.
class PatternMaker {
 public:
  explicit PatternMaker(uint64_t seed) : random_(seed) {}

  std::string Pattern() {
    std::string pattern;
    for (uint64_t left = shortest_ + random_.Below(3); left > 0; --left) {
      const bool takes_rest = left == 1 && random_.Below(8) == 0;
      pattern += takes_rest ? "**" : random_.Below(100) < wildcard_percent_ ? "*" : Literal();
      if (left > 1) pattern += ':';
    }
    return pattern.empty() ? "a" : pattern;
  }

  /// An id that matches the pattern, or nearly does.
  std::string IdLike(std::string_view pattern) {
    std::string id;
    for (Segments segments(pattern); !segments.done();) {
      const std::string_view segment = segments.Next();
      if (segments.done() && random_.Below(4) == 0) break;
      id += segment.starts_with('*') || random_.Below(30) == 0 ? Literal() : std::string(segment);
      id += ':';
    }
    if (random_.Below(4) == 0) return id + (random_.Below(2) == 0 ? "*" : Literal());
    return id.substr(0, id.size() - 1);
  }

 private:
  std::string Literal() {
    const uint64_t number = random_.Below(literals_);
    return number == 0 ? "" : number == 1 ? "a" : "a" + std::to_string(number);
  }

  Random random_;
  const uint64_t shortest_ = 1 + random_.Below(16);
  const uint64_t literals_ = 2 + random_.Below(8);
  const uint64_t wildcard_percent_ = random_.Below(60);
};

bool IsDecoded(const std::vector<AccountClass>& classes) {
  std::string bytes;
  ByteWriter out(&bytes);
  WriteChart(out, Chart(classes, Chart::Strict::kNo));
  ByteReader in(bytes);
  return ReadChart(in).classes() == classes && in.AtEnd();
}

TEST(ChartIndex, AgreesWithTheAlgorithmsOfEarlierReleases) {
  size_t largest = 0;
  size_t overlaps = 0;
  size_t matches = 0;
  for (uint64_t seed = 1; seed <= 200; ++seed) {
    SCOPED_TRACE(seed);
    PatternMaker maker(seed);
    std::vector<AccountClass> classes;
    const size_t tries = seed % 20 == 0 ? 1500 : 100;
    for (size_t tried = 0; tried < tries && classes.size() < limits::kChartClassesMax; ++tried) {
      classes.push_back({maker.Pattern()});
      const auto overlap = OverlapOfAllPairs(classes, classes.size() - 1);
      if (!overlap.has_value()) continue;
      ++overlaps;
      ASSERT_EQ(FindOverlap(classes), overlap) << classes.back().match;
      if (overlaps % 10 == 0) ASSERT_FALSE(IsDecoded(classes));
      classes.pop_back();
    }
    ASSERT_EQ(FindOverlap(classes), std::nullopt);
    ASSERT_TRUE(IsDecoded(classes));
    largest = std::max(largest, classes.size());
    const Chart chart(classes, Chart::Strict::kNo);
    PatternTree tree;
    for (const AccountClass& one : chart.classes()) tree.Add(Segments(one.match), &one);
    for (size_t i = 0; i < 4 * classes.size(); ++i) {
      const std::string id = maker.IdLike(classes[i / 4].match);
      ASSERT_EQ(chart.ClassOf(id), tree.Find(Segments(id))) << id;
      if (chart.ClassOf(id) != nullptr) ++matches;
    }
  }
  EXPECT_EQ(largest, limits::kChartClassesMax);
  EXPECT_GT(overlaps, 1000U);
  EXPECT_GT(matches, 1000U);
}

TEST(ChartIndex, TheSameBytesAreDecodedOnceAndOtherBytesAreNotTakenForThem) {
  std::string bytes;
  ByteWriter out(&bytes);
  WriteChart(out, Chart({{"a:*"}, {"b:*"}}, Chart::Strict::kNo));
  const auto read = [](const std::string& input, size_t rest) {
    ByteReader in(input);
    const Chart chart = ReadChart(in);
    return in.ok() && in.remaining() == rest ? std::optional(chart) : std::nullopt;
  };
  const Chart first = read(bytes, 0).value();
  EXPECT_EQ(read(bytes + "more", 4).value().ClassOf("a:1"), first.ClassOf("a:1"));
  EXPECT_EQ(read(bytes.substr(0, bytes.size() - 1), 0), std::nullopt);
  bytes[bytes.find("b:*")] = 'a';
  for (int attempt = 0; attempt < 2; ++attempt) EXPECT_EQ(read(bytes, 0), std::nullopt) << "they overlap";
}

}  // namespace
}  // namespace paxledger
