// Rows of the indexes by words and by day as a damaged disk, or a peer's snapshot, may hold them: a read gets an answer or an error.
// Of sound rows, one has some bytes replaced.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "tests/unit/txn/stored_index.h"
#include "txn/index/day_index.h"
#include "txn/index/search/word_index.h"
#include "txn/index/search/words.h"
#include "txn/shard/tables/closed_period.h"
#include "txn/shard/tables/line_key.h"

namespace paxledger {
namespace {

/// Old and packed rows. One more document fills a block, and so merges a segment.
StoredIndex* MakeSoundIndex() {
  auto* index = new StoredIndex;
  for (const uint64_t count : {6 * kBlockDocuments + 3, 2 * kBlockDocuments - 4}) {
    std::vector<StoredIndex::Document> documents(count, {{"usual"}});
    for (size_t n = 0; n < count; n += 1500) documents[n].words = {"rare"};
    Check(index->Add(documents).ok(), "documents are added");
    for (int n = 0; n < 6; ++n)
      index->days->Add("alice", Date{n / 2 * 700}, {1, std::to_string(count), LogTime{n + 1}});
    index->WriteRun();
    index->head.BeginPacking();
    index->head.lists_moved = true;
  }
  return index;
}

/// `input`: which row, how many of its bytes stay, and what follows them.
void Read(std::string_view input) {
  static StoredIndex* const index = MakeSoundIndex();
  auto& all = index->engine.rows(Table::kState);
  const auto which = static_cast<unsigned char>(input[0]) % 64;
  std::string& row =
      (which < 60 ? std::prev(all.end(), which + 1) : std::next(all.begin(), which - 60))->second;
  const std::string kept = row;
  row.replace(std::min<size_t>(static_cast<unsigned char>(input[1]), row.size()), row.size(),
              input.substr(2));

  const IndexView view = index->View();
  const SearchQuestion question{ShardId{0}, "main", Collection::kTransfers, {{"rare", "s"}}, UINT64_MAX, 10};
  WordSearch search(view, question);
  while (!search.Step().value_or(true)) {
  }
  (void)DayReader(view, LogTime{3}).Lines({"main", "alice", Date{1000}}, 10);
  DayTail late;
  late.Add("alice", Date{700}, {.amount = 1, .transaction = "late", .is_late = true});
  EngineBatch run;
  (void)AppendDayRun(index->engine, "p", index->head, late, &run);
  (void)index->Add(std::vector<StoredIndex::Document>{{{"last"}}});
  index->head = view.head;
  index->overlay = {};
  row = kept;
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string_view input(reinterpret_cast<const char*>(data), size);
  (void)paxledger::DecodeIndexHead(input);
  (void)paxledger::PeriodIn(input);
  (void)paxledger::WordsOfText(input);
  (void)paxledger::WordsOfText(input, paxledger::LevelOf(paxledger::Feature::kAccess));
  (void)paxledger::ParseLineKey(input);
  if (size >= 2) paxledger::Read(input);
  return 0;
}
