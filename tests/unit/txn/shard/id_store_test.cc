#include "txn/shard/id_store/id_store.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "base/digest.h"
#include "tests/unit/replication/memory_engine.h"

namespace paxledger {
namespace {

constexpr ShardId kShard{3};

std::string Key(uint64_t n) { return absl::StrFormat("main%cpay-%09d", 0, n); }

/// The encoded entry of a committed id. A thousand ids share a log entry.
std::string Entry(uint64_t n) {
  std::string entry;
  ByteWriter out(&entry);
  out.Varint(1 + n / 1000);
  out.Varint(1);
  out.Raw(Sha256(Key(n)).view());
  out.Varint(1);
  out.Varint(1 + n / 1000);
  out.U8(1);
  out.Varint(1'798'000'000'000'000 + n / 1000);
  return entry;
}

class IdStoreTest : public testing::Test {
 protected:
  void Ingest(Table table, const std::string& packed) {
    written_ += packed.size();
    for (PackedRowReader rows(packed); rows.Next();)
      engine_.rows(table)[std::string(rows.key())] = rows.value();
  }

  void Checkpoint(IdStore& store, IdStoreUpdate& update) {
    const std::vector<IdRun> runs = store.RunsToMerge(8);
    std::vector<std::string> pages(runs.size());
    for (size_t i = 0; i < runs.size(); ++i) {
      for (uint32_t page = 0; page < runs[i].pages(); ++page)
        AppendPackedRow(&pages[i], "", engine_.rows(Table::kTables).at(runs[i].PageKey(kShard, page)));
    }
    Ingest(Table::kHistory, update.TakeBlocks());
    ASSERT_TRUE(update.Merge(runs, pages, 4 * kPerCheckpoint).ok());
    Ingest(Table::kTables, update.TakeRuns());
    EngineBatch batch;
    store.Commit(update, &batch);
    engine_.Write(std::move(batch), Durability::kSync, nullptr);
    engine_.PumpAll();
  }

  void Fill(IdStore& store, uint64_t ids) {
    for (uint64_t first = 0; first < ids; first += kPerCheckpoint) {
      IdStoreUpdate update(kShard, store.head());
      for (uint64_t n = first; n < first + kPerCheckpoint; ++n) update.Add(Key(n), Entry(n), {});
      Checkpoint(store, update);
    }
  }

  static constexpr uint64_t kPerCheckpoint = 1000;
  MemoryEngine engine_;
  size_t written_ = 0;
};

TEST_F(IdStoreTest, AnIdCostsFewBytesAndANewOneAlmostNoReads) {
  constexpr uint64_t kIds = 100'000;
  IdStore filled(kShard, engine_, nullptr);
  Fill(filled, kIds);
  EXPECT_LE(engine_.disk_use().total(), 46 * kIds);
  EXPECT_LE(written_, 62 * kIds);

  IdStore store(kShard, engine_, nullptr);
  ASSERT_TRUE(store.Recover(filled.head()).ok());
  EXPECT_LE(std::exchange(engine_.gets, 0), kIds / kPerCheckpoint)
      << "a restart reads one filter for each run";
  for (uint64_t n = kIds; n < 2 * kIds; ++n) ASSERT_EQ(*store.Find(Key(n)), "");
  EXPECT_LT(engine_.gets, kIds / 200);
  for (uint64_t n = 0; n < kIds; n += 7) ASSERT_EQ(*store.Find(Key(n)), Entry(n)) << n;
}

TEST_F(IdStoreTest, FiltersStayWithinTheirBudgetAndLackNoId) {
  constexpr uint64_t kIds = 20'000;
  Metrics metrics;
  StateMemory memory(0, kIds / 2, metrics);
  {
    IdStore store(kShard, engine_, &memory);
    Fill(store, kIds);
    EXPECT_TRUE(memory.filters.HasRoom(0));
    EXPECT_GT(memory.filters.taken(), kIds / 4);
    for (uint64_t n = 0; n < kIds; n += 3) ASSERT_EQ(*store.Find(Key(n)), Entry(n)) << n;
  }
  EXPECT_EQ(memory.filters.taken(), 0U);
}

TEST_F(IdStoreTest, IdsWithTheSameFingerprintAreKeptApart) {
  const std::string first = "pay-2518473";
  const std::string second = "pay-5195407";
  ASSERT_EQ(IdFingerprint(0, first), IdFingerprint(0, second));
  IdStore store(kShard, engine_, nullptr);
  IdStoreUpdate with_first(kShard, store.head());
  with_first.Add(first, Entry(1), {});
  Checkpoint(store, with_first);
  EXPECT_EQ(*store.Find(second), "");
  IdStoreUpdate with_second(kShard, store.head());
  with_second.Add(second, Entry(2000), {});
  Checkpoint(store, with_second);
  EXPECT_EQ(*store.Find(first), Entry(1));
  EXPECT_EQ(*store.Find(second), Entry(2000));
}

TEST_F(IdStoreTest, AMissingRowIsAnErrorAndNeverANewId) {
  IdStore filled(kShard, engine_, nullptr);
  Fill(filled, kPerCheckpoint);
  for (const Table table : {Table::kState, Table::kTables, Table::kHistory}) {
    const auto rows = engine_.rows(table);
    ASSERT_FALSE(rows.empty());
    for (const auto& [key, value] : rows) {
      engine_.rows(table).erase(key);
      IdStore store(kShard, engine_, nullptr);
      absl::Status status = store.Recover(filled.head());
      for (uint64_t n = 0; n < kPerCheckpoint && status.ok(); n += 16) status = store.Find(Key(n)).status();
      EXPECT_TRUE(absl::IsDataLoss(status)) << ToHex(key);
      engine_.rows(table)[key] = value;
    }
  }
}

// Stored filters and pages are found again only if hashing and encoding never change.
TEST_F(IdStoreTest, TheStoredFormatIsFixed) {
  IdStore store(kShard, engine_, nullptr);
  store.Create(41);
  Fill(store, 10 * kPerCheckpoint);
  std::string all;
  for (const Table table : {Table::kState, Table::kTables, Table::kHistory}) {
    for (const auto& [key, value] : engine_.rows(table)) AppendPackedRow(&all, key, value);
  }
  EXPECT_EQ(Sha256(all).hex().substr(0, 16), "6e206336e47fe36e");
}

TEST(IdBlockTest, KeysThatResembleUuidsComeBackExactly) {
  const std::string uuid = "0f8fad5b-d9cb-469f-a165-70867728950e";
  std::vector<std::string> keys = {uuid,           "order:" + uuid, uuid + uuid, uuid + "~1",
                                   uuid.substr(1), "order:",        ""};
  for (size_t at = 0; at < uuid.size(); ++at) {
    for (const char other : {'A', '-', 'g', '0'}) keys.emplace_back(uuid)[at] = other;
  }
  IdBlockWriter block;
  for (size_t i = 0; i < keys.size(); ++i) block.Add(keys[i], Entry(i % 5 * 700), i % 9 == 0 ? "before" : "");
  IdBlockReader changes(block.bytes());
  for (size_t i = 0; i < keys.size(); ++i) {
    ASSERT_TRUE(changes.Next());
    EXPECT_EQ(changes.key(), keys[i]);
    EXPECT_EQ(changes.now(), Entry(i % 5 * 700));
    EXPECT_EQ(changes.before(), i % 9 == 0 ? "before" : "");
  }
  EXPECT_FALSE(changes.Next());
  EXPECT_TRUE(changes.ok());
}

}  // namespace
}  // namespace paxledger
