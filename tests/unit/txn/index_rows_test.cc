// The rows of the indexes by words and by day, against a scan (corrections.md rule 13). The simulator's ledgers are too small to fill blocks.
#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <string>
#include <vector>

#include "tests/unit/replication/memory_engine.h"
#include "txn/index/day_index.h"
#include "txn/index/word_index.h"
#include "txn/index/words.h"

namespace paxledger {
namespace {

using Words = std::vector<std::string>;

void Write(MemoryEngine& engine, EngineBatch batch) {
  engine.Write(std::move(batch), Durability::kSync, [] {});
  engine.PumpAll();
}

WordRange Word(const std::string& word) { return {word, word + '\1'}; }

class WordIndex : public testing::Test {
 protected:
  /// Words of each frequency: "even" and "odd" never meet, and each document has one of its own.
  WordIndex() {
    EngineBatch batch;
    for (uint64_t n = 0; n < 3 * kBlockDocuments + 100; ++n) {
      documents.push_back({"c" + std::to_string(random() % 10), n % 2 == 0 ? "even" : "odd",
                           "r" + std::to_string(random() % 500), "u" + std::to_string(n)});
      AddDocument("p", Collection::kTransfers, {0, std::to_string(n), 0, LogTime{1}}, documents.back(), &head,
                  &batch);
    }
    Write(engine, std::move(batch));
    for (int block = 0; block < 3; ++block) {
      EngineBatch sets;
      EXPECT_TRUE(SealBlock(engine, "p", Collection::kTransfers, &head, &sets).ok());
      Write(engine, std::move(sets));
    }
    rows = engine.Snapshot();
  }

  absl::StatusOr<SearchAnswer> Page(const SearchQuestion& question) {
    WordSearch search(*rows, "p", head, question);
    for (;;) {
      const absl::StatusOr<bool> whole = search.Step();
      if (!whole.ok()) return whole.status();
      if (*whole) return search.answer();
    }
  }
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
  MemoryEngine engine;
  IndexHead head;
  std::vector<Words> documents;
  std::unique_ptr<EngineSnapshot> rows;
  size_t pages = 0;
};

TEST_F(WordIndex, FindsWhatAScanFinds) {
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

TEST_F(WordIndex, FrequentWordsThatNeverMeetAreOnePage) {
  EXPECT_TRUE(Found({Word("even"), Word("odd")}, 10).empty());
  EXPECT_EQ(pages, 1u);
}

TEST_F(WordIndex, APageEndsWithItsBudgetAndSaysSo) {
  // A range of too many words narrows nothing down.
  const SearchAnswer answer =
      Page({ShardId{0}, "main", Collection::kTransfers, {{"u", "v"}}, UINT64_MAX, 100'000}).value();
  EXPECT_EQ(answer.hits.size(), 2100u);
  EXPECT_EQ(answer.below, documents.size() - 2100);
  EXPECT_EQ(answer.searched_to, LogTime{1});
}

TEST_F(WordIndex, AMissingRowIsNoShorterAnswer) {
  engine.rows(Table::kState).erase(std::next(engine.rows(Table::kState).begin(), 5));
  rows = engine.Snapshot();
  EXPECT_EQ(Page({ShardId{0}, "main", Collection::kTransfers, {Word("odd")}, UINT64_MAX, 50}).status().code(),
            absl::StatusCode::kDataLoss);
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

TEST(DayIndex, SumsAndLinesAreThoseOfAScanAtAnyCut) {
  std::mt19937 random(5);  // NOLINT(bugprone-random-generator-seed): the same in each run
  MemoryEngine engine;
  std::vector<std::pair<Date, LedgerLine>> lines;
  for (int step = 0; step < 6; ++step) {
    DayRows rows("p");
    EngineBatch batch;
    for (int i = 0; i < 100; ++i) {
      LedgerLine line;
      line.key = {LogTime{static_cast<int64_t>(lines.size()) + 1}, "t" + std::to_string(lines.size()), 0};
      line.side = random() % 2 == 0 ? Side::kDebit : Side::kCredit;
      line.amount = 1 + random() % 1000;
      lines.emplace_back(Date{static_cast<int32_t>(random() % (i % 2 == 0 ? 40 : 4000))}, line);
      rows.Add("alice", lines.back().first, line, &batch);
      rows.Add("alice2", lines.back().first, line, &batch);
    }
    while (!rows.AddSums(engine, 7, &batch).value()) {
    }
    Write(engine, std::move(batch));
  }
  const std::unique_ptr<EngineSnapshot> rows = engine.Snapshot();
  for (int round = 0; round < 100; ++round) {
    DayLinesRequest request;
    request.account = "alice";
    request.from = Date{static_cast<int32_t>(random() % 40)};
    request.through = Date{request.from.value + static_cast<int32_t>(random() % 4000)};
    const LogTime cut{static_cast<int64_t>(random() % 700)};
    PostedSums sums;
    size_t count = 0;
    for (const auto& [date, line] : lines) {
      if (date > request.through || line.key.committed_at > cut) continue;
      (line.side == Side::kDebit ? sums.debits : sums.credits) += line.amount;
      count += date >= request.from ? 1 : 0;
    }
    DayReader reader(*rows, "p", cut);
    ASSERT_EQ(reader.Through("alice", request.through).value(), sums) << round;
    const auto listed = reader.Lines(request, 1000).value();
    ASSERT_EQ(listed.size(), count) << round;
    if (count == 0) continue;
    ASSERT_EQ((PostedSums{listed.back().second.debits_after, listed.back().second.credits_after}), sums);
  }
}

}  // namespace
}  // namespace paxledger
