// Rows of the indexes by words and by day as a damaged disk, or a peer's snapshot, may hold them: a read gets an answer or an error.
// Of sound rows, one has some bytes replaced.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "tests/unit/replication/memory_engine.h"
#include "txn/index/day_index.h"
#include "txn/index/word_index.h"
#include "txn/index/words.h"
#include "txn/shard/tables/closed_period.h"
#include "txn/shard/tables/line_key.h"

namespace paxledger {
namespace {

struct SoundRows {
  SoundRows() {
    EngineBatch batch;
    DayRows days("a");
    for (int64_t n = 0; n < static_cast<int64_t>(kBlockDocuments) + 3; ++n) {
      AddDocument("b", Collection::kTransfers, {0, "id", 0, LogTime{n}}, {n % 500 == 0 ? "rare" : "usual"},
                  &head, &batch);
      LedgerLine line;
      line.key = {LogTime{n + 1}, "id", 0};
      line.amount = 1;
      if (n < 6) days.Add("alice", Date{static_cast<int32_t>(n * n * 100)}, line, &batch);
    }
    Check(days.AddSums(engine, SIZE_MAX, &batch).ok(), "sums are made");
    Write(std::move(batch));
    EngineBatch sets;
    Check(SealBlock(engine, "b", Collection::kTransfers, &head, &sets).ok(), "a block is sealed");
    Write(std::move(sets));
  }
  void Write(EngineBatch batch) {
    engine.Write(std::move(batch), Durability::kSync, [] {});
    engine.PumpAll();
  }
  MemoryEngine engine;
  IndexHead head;
};

/// `input`: which row, counted from the two sets at the end, how many of its bytes stay, and what follows them.
void Read(std::string_view input) {
  static SoundRows* const sound = new SoundRows;
  auto& all = sound->engine.rows(Table::kState);
  const auto which = static_cast<unsigned char>(input[0]) % 32;
  std::string& row =
      (which < 2 ? std::prev(all.end(), which + 1) : std::next(all.begin(), which - 2))->second;
  const std::string kept = row;
  row.replace(std::min<size_t>(static_cast<unsigned char>(input[1]), row.size()), row.size(),
              input.substr(2));
  const std::unique_ptr<EngineSnapshot> rows = sound->engine.Snapshot();
  row = kept;

  const SearchQuestion question{ShardId{0}, "main", Collection::kTransfers, {{"rare", "s"}}, UINT64_MAX, 10};
  WordSearch search(*rows, "b", sound->head, question);
  while (!search.Step().value_or(true)) {
  }
  DayLinesRequest request;
  request.account = "alice";
  request.from = Date{1000};
  DayReader days(*rows, "a", LogTime{4});
  (void)days.Lines(request, 10);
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
