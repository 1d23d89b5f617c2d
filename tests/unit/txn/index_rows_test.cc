// The rows of the indexes by words and by day, against a scan (corrections.md rule 13). The simulator's ledgers are too small to fill blocks.
#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <set>
#include <string>
#include <vector>

#include "tests/unit/txn/stored_index.h"
#include "txn/index/day_index.h"
#include "txn/index/search/search_merge.h"
#include "txn/index/search/word_index.h"
#include "txn/index/search/words.h"

namespace paxledger {
namespace {

using Words = std::vector<std::string>;

absl::StatusOr<SearchAnswer> PageOf(StoredIndex& index, const SearchQuestion& question) {
  const IndexView view = index.View();
  WordSearch search(view, question);
  for (;;) {
    const absl::StatusOr<bool> whole = search.Step();
    if (!whole.ok()) return whole.status();
    if (*whole) return search.answer();
  }
}

WordRange Word(const std::string& word) { return {word, word + '\1'}; }

/// The parameter is the number of documents from before format level 13.
class WordIndex : public testing::TestWithParam<uint64_t> {
 protected:
  WordIndex() {
    Grow(std::min(GetParam(), 11 * kBlockDocuments + 100));
    index.head.BeginPacking();
    Grow(11 * kBlockDocuments + 100);
  }

  /// Words of each frequency: "even" and "odd" never meet, and each document has one of its own.
  void Grow(uint64_t count) {
    while (documents.size() < count) {
      if (random() % 3 == 0) index.WriteRun();
      std::vector<StoredIndex::Document> step(
          std::min<uint64_t>(1 + random() % 3000, count - documents.size()));
      for (StoredIndex::Document& document : step) {
        const size_t n = documents.size();
        document.words =
            documents.emplace_back(Words{"c" + std::to_string(random() % 10), n % 2 == 0 ? "even" : "odd",
                                         "r" + std::to_string(random() % 500), "u" + std::to_string(n)});
      }
      EXPECT_TRUE(index.Add(step).ok());
    }
  }

  absl::StatusOr<SearchAnswer> Page(const SearchQuestion& question) { return PageOf(index, question); }
  Words Found(std::vector<WordRange> ranges, size_t limit) {
    Words ids;
    SearchQuestion question{ShardId{0}, "main", Collection::kTransfers, std::move(ranges), UINT64_MAX, limit};
    for (pages = 0; question.below != 0; ++pages) {
      const SearchAnswer answer = Page(question).value();
      EXPECT_LT(answer.below, question.below);
      for (const SearchHit& hit : answer.hits) ids.push_back(hit.id);
      question.below = answer.below;
    }
    return ids;
  }
  Words Scanned(const std::vector<WordRange>& ranges) const {
    Words ids;
    for (size_t n = documents.size(); n-- > 0;) {
      const auto met = [&](const WordRange& range) {
        return std::ranges::any_of(
            documents[n], [&](const std::string& word) { return word >= range.first && word < range.end; });
      };
      if (std::ranges::all_of(ranges, met)) ids.push_back(std::to_string(n));
    }
    return ids;
  }

  std::mt19937 random{21};  // NOLINT(bugprone-random-generator-seed): the same in each run
  StoredIndex index;
  std::vector<Words> documents;
  size_t pages = 0;
};

INSTANTIATE_TEST_SUITE_P(Layouts, WordIndex, testing::Values(0, 2 * kBlockDocuments + 5, UINT64_MAX));

TEST_P(WordIndex, FindsWhatAScanFinds) {
  size_t found = 0;
  for (int round = 0; round < 40; ++round) {
    std::vector<WordRange> ranges;
    if (random() % 2 == 0) ranges.push_back(Word("c" + std::to_string(random() % 10)));
    if (random() % 2 == 0) ranges.push_back(Word("odd"));
    if (random() % 3 == 0) ranges.push_back(Word("r" + std::to_string(random() % 500)));
    const std::string beginning = random() % 4 == 0 ? "u" : "u" + std::to_string(1 + random() % 70);
    if (random() % 2 == 0) ranges.push_back({beginning, beginning + '\xFF'});
    const Words scanned = Scanned(ranges);
    ASSERT_EQ(Found(ranges, 200 + random() % 800), scanned) << "round " << round;
    found += scanned.size();
  }
  EXPECT_GT(found, 1000u);
}

TEST_P(WordIndex, FrequentWordsThatNeverMeetAreOnePage) {
  EXPECT_TRUE(Found({Word("even"), Word("odd")}, 10).empty());
  EXPECT_EQ(pages, 1u);
}

TEST_P(WordIndex, APageEndsWithItsBudgetAndSaysSo) {
  // A range of too many words narrows nothing down.
  const SearchAnswer answer =
      Page({ShardId{0}, "main", Collection::kTransfers, {{"u", "v"}}, UINT64_MAX, 100'000}).value();
  EXPECT_EQ(answer.hits.size(), 2100u);
  EXPECT_EQ(answer.below, documents.size() - 2100);
  EXPECT_EQ(answer.searched_to, LogTime{1});
}

TEST_P(WordIndex, AMissingRowIsNoShorterAnswer) {
  index.WriteRun();
  const WordKeys keys("p", Collection::kTransfers);
  ASSERT_EQ(index.engine.rows(Table::kState).erase(keys.Pack(documents.size() - 6)) +
                index.engine.rows(Table::kState).erase(keys.SingleDocument(documents.size() - 6)),
            1u);
  EXPECT_EQ(Page({ShardId{0}, "main", Collection::kTransfers, {Word("odd")}, UINT64_MAX, 50}).status().code(),
            absl::StatusCode::kDataLoss);
}

TEST_P(WordIndex, TheAuditSeesOnlyWordsThatASearchFinds) {
  index.WriteRun();
  const auto has_own_word = [&] {
    return FindableDocuments(index.View(), Collection::kTransfers, {7, 8}).value().at(0).ends_with("u7");
  };
  EXPECT_TRUE(has_own_word());
  auto& rows = index.engine.rows(Table::kState);
  const WordKeys keys("p", Collection::kTransfers);
  rows.erase(rows.lower_bound(GetParam() == 0 ? keys.Page(1, 0, "u7") : keys.Set(0, "u7")));
  EXPECT_FALSE(has_own_word());
}

TEST(Segments, EachDocumentIsFoundWhileTheyAreMerged) {
  StoredIndex index;
  index.head.BeginPacking();
  const CollectionHead& head = index.head.Of(Collection::kTransfers);
  std::vector<StoredIndex::Document> step(4999);
  size_t steps_in_merges = 0;
  while (head.blocks[0] < kEraBlocks + 40) {
    for (size_t i = 0; i < step.size(); ++i) step[i].words = {"u" + std::to_string(head.documents + i)};
    ASSERT_TRUE(index.Add(step).ok());
    if (head.merging_tier != 0 && ++steps_in_merges % 2 == 0) index.WriteRun();
    const std::string id = std::to_string(head.blocks[0] * 1'000'003 % head.documents);
    const SearchAnswer found =
        PageOf(index, {ShardId{0}, "main", Collection::kTransfers, {Word("u" + id)}, UINT64_MAX, 2}).value();
    ASSERT_EQ(found.hits.size(), 1u) << id << " of " << head.documents;
    ASSERT_EQ(found.hits.front().id, id);
  }
  EXPECT_GT(steps_in_merges, 3u);
  ASSERT_EQ(head.blocks[3], kEraBlocks);
  const IndexView view = index.View();
  const WordKeys keys("p", Collection::kTransfers);
  const auto sets = CollectionReader(*view.rows, keys, head)
                        .Find({0, kEraBlocks - 1}, {"u", "v"}, SIZE_MAX)
                        .value()
                        .value_or(CollectionReader::Sets());
  EXPECT_EQ(std::ranges::count_if(sets, [](const auto& block) { return block.second.all(); }), kEraBlocks);
  EXPECT_TRUE(view.rows->Scan(Table::kState, keys.Page(2, 0, ""), keys.Page(2, kEraBlocks, ""))->exhausted());
}

/// The times of all hits for "x". Each page is read from any replica of each shard.
std::vector<LogTime> TimesOfAllPages(std::vector<std::array<StoredIndex, 2>>& shards, std::mt19937& random) {
  std::vector<LogTime> times;
  SearchPage page;
  for (int pages = 0; pages == 0 || (page.has_more && pages < 5000); ++pages) {
    const size_t limit = 1 + random() % 40;
    std::vector<SearchQuestion> questions(
        shards.size(), {{}, "main", Collection::kTransfers, {Word("x")}, UINT64_MAX, limit});
    EXPECT_TRUE(ResumeSearch(std::exchange(page, {}).next, &questions));
    std::vector<SearchAnswer> answers(shards.size());
    for (size_t i = 0; i < shards.size(); ++i)
      answers[i] = PageOf(shards[i][random() % 2], questions[i]).value();
    for (const SearchHit& hit : MergeSearchAnswers(answers, limit, &page)) times.push_back(hit.at);
  }
  return times;
}

TEST(SearchOrder, PagesAreNewestFirstAndOldRowsLoseNoHit) {
  for (uint32_t seed = 1; seed <= 120; ++seed) {
    std::mt19937 random(seed);
    const bool has_old_rows = seed % 2 == 0;
    std::vector<std::array<StoredIndex, 2>> shards(1 + random() % 3);
    std::vector<LogTime> expected;
    for (std::array<StoredIndex, 2>& replicas : shards) {
      std::vector<StoredIndex::Document> documents(1 + random() % (seed % 5 == 0 ? 5000 : 300));
      for (size_t n = 0; n < documents.size(); ++n) {
        const uint64_t late = random() % 3 != 0 ? 0 : random() % (random() % 10 == 0 ? 900 : 9);
        documents[n] = {{random() % (1 + seed % 7) == 0 ? "x" : "y"},
                        LogTime{static_cast<int64_t>(1000 + n / 2 - late)}};
        if (documents[n].words.front() == "x") expected.push_back(documents[n].at);
      }
      for (StoredIndex& replica : replicas) {
        const size_t old = has_old_rows ? random() % documents.size() : 0;
        ASSERT_TRUE(replica.Add(std::span(documents).first(old)).ok());
        replica.head.BeginPacking();
        ASSERT_TRUE(replica.Add(std::span(documents).subspan(old)).ok());
      }
    }
    std::vector<LogTime> times = TimesOfAllPages(shards, random);
    if (has_old_rows) std::ranges::sort(times, std::greater());
    std::ranges::sort(expected, std::greater());
    ASSERT_TRUE(times == expected) << "seed " << seed;
  }
}

TEST(Words, OfAsciiTextAreThoseOfUnicodeText) {
  for (char letter = 1; letter < 127; ++letter) {
    const std::string text = std::string("aB") + letter + "9z";
    EXPECT_EQ(WordsOfText(text), WordsOfText(text + "€")) << text;
  }
}

TEST(Words, OfAReferenceAreSmallAndEndAtPunctuation) {
  EXPECT_EQ(WordsOfText("INV-2026/77, Müller—ÄPFEL Счёт"),
            (Words{"inv", "2026", "77", "müller", "äpfel", "счёт"}));
  EXPECT_EQ(WordsOfText(std::string(40, 'A'), LevelOf(Feature::kAccess)), Words{std::string(32, 'a')});
  EXPECT_TRUE(WordsOfText(" -- ").empty());
}

TEST(Words, HaveAnyLengthAndAreFoldedInAllOfUnicode) {
  EXPECT_EQ(WordsOfText(std::string(40, 'A')), Words{std::string(40, 'a')});
  EXPECT_EQ(WordsOfText("ȘTEFAN TIỀN ΊΔΙΟΣ Straße İSTANBUL"),
            WordsOfText("ștefan tiền ίδιος STRASSE istanbul"));
  EXPECT_EQ(WordsOfText("№5582 €12 ＡＢ"), (Words{"5582", "12", "ab"}));
  EXPECT_EQ(WordsOfText("Mu\u0308ller"), Words{"müller"});
}

/// Lines of a few accounts, some of them late, in old rows, packed rows and the tail.
struct RandomDays {
  struct Line {
    Amount amount;
    std::string account;
    LineKey key;
    Date date;
    Side side;
  };

  explicit RandomDays(uint32_t seed) : random(seed) {
    index.head.lists_moved = seed % 3 == 0;
    std::map<std::string, LogTime> latest;
    for (uint32_t n = 0; n < 1500; ++n) {
      if (n == seed % 3 * 400) index.head.BeginPacking();
      if (random() % 250 == 0) index.WriteRun();
      const LogTime at{static_cast<int64_t>(100 + n / 2 - (random() % 5 == 0 ? random() % 99 : 0))};
      const std::string id = "t" + std::to_string(n);
      const std::string account = AnyAccount();
      const DayLine line{1 + random() % 1000,
                         id,
                         at,
                         {LogIndex{1 + random() % 9}, n},
                         0,
                         random() % 2 == 0 ? Side::kDebit : Side::kCredit,
                         at.value > 300,
                         latest[account] >= at};
      latest[account] = std::max(latest[account], at);
      lines.push_back({line.amount, account, line.key(), AnyDate(), line.side});
      index.days->Add(account, lines.back().date, line);
    }
    std::ranges::sort(lines, {}, [](const Line& line) { return std::tie(line.date, line.key); });
  }
  std::string AnyAccount() { return "a" + std::to_string(random() % 2 == 0 ? 1 : random() % 40); }
  Date AnyDate() {
    return Date{static_cast<int32_t>(random() % 2 == 0 ? 20 : random() % (random() % 2 == 0 ? 40 : 4000))};
  }

  std::mt19937 random;
  StoredIndex index;
  std::vector<Line> lines;
};

TEST(DayIndex, SumsAndLinesAreThoseOfAScanAtAnyCut) {
  for (uint32_t seed = 1; seed <= 60; ++seed) {
    RandomDays days(seed);
    const IndexView view = days.index.View();
    const LogTime cut{static_cast<int64_t>(days.random() % 1100)};
    DayReader reader(view, cut);
    for (int round = 0; round < 30; ++round) {
      const auto [from, through] = std::ranges::minmax({days.AnyDate(), days.AnyDate()});
      DayLinesRequest request{"main", days.AnyAccount(), from, through};
      PostedSums sums;
      std::vector<std::pair<LineKey, PostedSums>> expected, listed;
      for (const RandomDays::Line& line : days.lines) {
        if (line.account != request.account || line.date > through || line.key.committed_at > cut) continue;
        SumOfSide(sums, line.side) += line.amount;
        if (line.date >= from) expected.emplace_back(line.key, sums);
      }
      ASSERT_EQ(reader.Through(request.account, through).value(), sums) << "seed " << seed;
      for (size_t before = SIZE_MAX; std::exchange(before, listed.size()) != listed.size();) {
        const DayReader::DatedLines page = reader.Lines(request, 1 + days.random() % 90).value();
        for (const auto& [date, line] : page)
          request.after = {
              date, line.key,
              listed.emplace_back(line.key, PostedSums{line.debits_after, line.credits_after}).second};
      }
      ASSERT_TRUE(listed == expected) << "seed " << seed;
    }
  }
}

TEST(DayIndex, ListsTheAccountsThatMovedUnlessItHasOldRows) {
  for (uint32_t seed = 1; seed <= 90; ++seed) {
    RandomDays days(seed);
    const IndexView view = days.index.View();
    const Date from = days.AnyDate();
    const Date through{from.value + static_cast<int32_t>(days.random() % 40)};
    const std::string after = days.AnyAccount();
    std::set<std::string> moved;
    for (const RandomDays::Line& line : days.lines) {
      if (line.date >= from && line.date <= through && line.account > after) moved.insert(line.account);
    }
    Words expected(moved.begin(), moved.end());
    expected.resize(std::min<size_t>(expected.size(), 7));
    EXPECT_EQ(DayReader(view, {}).Moved(from, through, after, 7).value(),
              seed % 3 == 0 ? std::optional(expected) : std::nullopt)
        << "seed " << seed;
  }
}

}  // namespace
}  // namespace paxledger
