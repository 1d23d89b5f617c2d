#include "txn/index/search/search_merge.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/random.h"
#include "txn/index/search/words.h"

namespace paxledger {
namespace {

/// The search indexes of a few shards, with transactions of several legs of which some match.
class RandomIndexes {
 public:
  /// Commit times are up to `disorder` later than the position in the index suggests.
  RandomIndexes(uint64_t seed, int64_t disorder) : random_(seed), shards_(1 + random_.Below(4)) {
    const uint64_t one_match_in = 1 + random_.Below(4);
    for (int64_t n = 0; n < 40; ++n) {
      std::vector<SearchHit>& shard = shards_[random_.Below(shards_.size())];
      const LogTime at{1 + (n / 3) + random_.Between(0, disorder)};
      for (uint64_t leg = 0, legs = 1 + random_.Below(5); leg < legs; ++leg) {
        shard.push_back({shard.size(), std::to_string(n), leg, at});
        if (random_.Below(one_match_in) == 0) matches_.emplace(shard.back().id, leg);
      }
    }
  }

  /// Reads all pages, and expects them to hold each matching leg once.
  std::vector<std::vector<SearchHit>> Pages() {
    std::vector<std::vector<SearchHit>> pages;
    std::multiset<std::pair<std::string, uint64_t>> found;
    SearchPage page;
    page.next.below.resize(shards_.size(), UINT64_MAX);
    for (page.has_more = true; page.has_more && pages.size() < 1000;) {
      const size_t limit = 1 + random_.Below(8);
      std::vector<SearchAnswer> answers(shards_.size());
      for (size_t i = 0; i < shards_.size(); ++i) answers[i] = Search(shards_[i], page.next.below[i], limit);
      page = {};
      pages.push_back(MergeSearchAnswers(answers, limit, &page));
      EXPECT_LE(pages.back().size(), limit);
      for (const SearchHit& hit : pages.back()) found.emplace(hit.id, hit.part);
    }
    EXPECT_FALSE(page.has_more);
    EXPECT_EQ(found, matches_);
    return pages;
  }

 private:
  SearchAnswer Search(const std::vector<SearchHit>& shard, uint64_t below, size_t limit) {
    SearchAnswer answer;
    answer.below = std::min<uint64_t>(below, shard.size());
    for (uint64_t budget = 1 + random_.Below(20);
         budget > 0 && answer.below > 0 && answer.hits.size() < limit; --budget) {
      const SearchHit& hit = shard[--answer.below];
      if (matches_.contains({hit.id, hit.part})) answer.hits.push_back(hit);
    }
    if (answer.below > 0) answer.searched_to = shard[answer.below - 1].at;
    return answer;
  }

  Random random_;
  std::vector<std::vector<SearchHit>> shards_;
  std::multiset<std::pair<std::string, uint64_t>> matches_;
};

TEST(SearchMerge, OnlyTheLastTransactionOfAPageContinues) {
  for (uint64_t seed = 1; seed <= 2000; ++seed) {
    std::set<std::string> earlier;
    std::string last;
    for (const std::vector<SearchHit>& page : RandomIndexes(seed, 4).Pages()) {
      for (const SearchHit& hit : page)
        ASSERT_TRUE(hit.id == last || !earlier.contains(hit.id)) << "seed " << seed;
      for (const SearchHit& hit : page) earlier.insert(hit.id);
      if (!page.empty()) last = page.back().id;
    }
  }
}

TEST(SearchMerge, SortedIndexesGiveSortedPages) {
  for (uint64_t seed = 1; seed <= 500; ++seed) {
    std::vector<SearchHit> all;
    for (const std::vector<SearchHit>& page : RandomIndexes(seed, 0).Pages())
      all.insert(all.end(), page.begin(), page.end());
    ASSERT_TRUE(std::ranges::is_sorted(all, std::greater(), &SearchHit::at)) << "seed " << seed;
  }
}

TEST(SearchFilters, AMissingIndexIsNamedWithTheWholeSetting) {
  const SearchRules search{.metadata = {"order"}, .refused = true};
  const auto message = [&](const SearchFilters& filters) {
    return std::string(RangesOf(filters, Collection::kTransfers, search).status().message());
  };
  SearchFilters by_amount;
  by_amount.amount_min = 5;
  EXPECT_TRUE(message(by_amount).ends_with(R"({"metadata": ["order"], "amount": true, "refused": true})"));
  SearchFilters by_key;
  by_key.metadata.emplace_back("a\"b", "1");
  EXPECT_TRUE(message(by_key).ends_with(R"({"metadata": ["order", "a\"b"], "refused": true})"));
}

}  // namespace
}  // namespace paxledger
