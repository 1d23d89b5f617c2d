// What the real RocksDB does with the files of checkpoints.
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/random.h"
#include "gtest/gtest.h"
#include "tests/integration/rocks_engine_fixture.h"

namespace paxledger {
namespace {

class CheckpointFilesTest : public RocksEngineTest {
 protected:
  static constexpr size_t kLarge = 1100 << 10;

  static std::string Key(uint32_t shard, char kind, uint64_t number) {
    std::string key;
    AppendBigEndian32(&key, shard);
    key.push_back(kind);
    AppendBigEndian64(&key, number);
    return key;
  }

  /// One incompressible row for each of two series.
  void Append(uint32_t shard, uint64_t number, size_t bytes) {
    std::string value;
    while (value.size() < bytes) ByteWriter(&value).U64(random_.Next());
    Ingest(Table::kHistory, {{Key(shard, 'a', number), value}, {Key(shard, 'b', number), value}});
  }

  Random random_{1};
};

TEST_F(CheckpointFilesTest, LargeFilesAreNeverRewritten) {
  ASSERT_TRUE(TryOpen().ok());
  std::set<std::string> ever;
  for (uint32_t number = 0; number < 20; ++number) {
    Append(number % 2, number, kLarge);
    ever.merge(SortedFiles());
  }
  EXPECT_EQ(ever.size(), 40U);
  EXPECT_EQ(SortedFiles(), ever);
}

// The snapshot must not see the new file, so RocksDB gives its rows a sequence number, which it removes later.
TEST_F(CheckpointFilesTest, AFileThatArrivesDuringASnapshotIsRewrittenAtMostOnce) {
  ASSERT_TRUE(TryOpen().ok());
  std::set<std::string> ever;
  for (uint32_t number = 0; number < 12; ++number) {
    const std::unique_ptr<EngineSnapshot> reader = engine_->Snapshot();
    Append(0, number, kLarge);
    EXPECT_EQ(*reader->Get(Table::kHistory, Key(0, 'a', number)), std::nullopt);
    ever.merge(SortedFiles());
  }
  EXPECT_LE(ever.size(), 2 * 24U);
}

TEST_F(CheckpointFilesTest, SmallFilesAreJoined) {
  ASSERT_TRUE(TryOpen().ok());
  for (uint64_t number = 0; number < 50; ++number) Append(0, number, 100);
  RunUntil([&] { return SortedFiles().size() <= 20; });
  for (uint64_t number = 0; number < 50; ++number)
    EXPECT_TRUE(Read(Table::kHistory, Key(0, 'b', number)).has_value());
}

TEST_F(CheckpointFilesTest, ARemovedShardFreesItsFilesEvenIfItWasBeingRead) {
  ASSERT_TRUE(TryOpen().ok());
  Append(1, 0, kLarge);
  const std::set<std::string> removed = SortedFiles();
  std::unique_ptr<EngineSnapshot> reader = engine_->Snapshot();
  EngineBatch batch;
  batch.Add(EngineBatch::DeleteRange{Table::kHistory, Key(1, 0, 0), Key(2, 0, 0)});
  WriteSynced(std::move(batch));
  EXPECT_TRUE(reader->Get(Table::kHistory, Key(1, 'a', 0))->has_value());
  reader.reset();
  Append(0, 0, 100);
  RunUntil([&] {
    return std::ranges::none_of(SortedFiles(),
                                [&](const std::string& name) { return removed.contains(name); });
  });
  EXPECT_EQ(Read(Table::kHistory, Key(1, 'a', 0)), std::nullopt);
}

using RowMaps = std::map<Table, std::map<std::string, std::string>>;

/// Rows of `state` change at random. `queues` grows at its end and is trimmed at its start, as by a checkpoint.
EngineBatch DrawCheckpoint(Random& random, int step, RowMaps& expected) {
  EngineBatch batch;
  const auto put = [&](Table table, const std::string& key) {
    batch.Add(EngineBatch::Put{table, key, expected[table][key] = std::string(random.Below(9), 'v')});
  };
  for (int change = 0; change < 60; ++change) {
    const std::string key = absl::StrCat("account", random.Below(100));
    put(Table::kState, key);
    if (!random.Chance(1, 4)) continue;
    batch.Add(EngineBatch::Delete{Table::kState, key});
    expected[Table::kState].erase(key);
  }
  batch.Add(EngineBatch::DeleteRange{Table::kQueues, absl::StrCat(1000 + step), absl::StrCat(1001 + step)});
  expected[Table::kQueues].erase(absl::StrCat(1000 + step));
  put(Table::kQueues, absl::StrCat(1005 + step));
  put(Table::kQueues, "0");
  return batch;
}

RowMaps RowsIn(EngineSnapshot& snapshot) {
  RowMaps found;
  for (const Table table : {Table::kState, Table::kQueues}) {
    for (auto rows = snapshot.Scan(table, "", ""); rows->valid(); rows->Next())
      found[table].emplace(rows->key(), rows->value());
  }
  return found;
}

TEST_F(CheckpointFilesTest, IngestedAndWrittenBatchesAreAtomicAndAgreeWithAMap) {
  RowMaps expected;
  for (int step = 0; step < 120; ++step) {
    if (step % 40 == 0) {
      engine_.reset();
      ASSERT_TRUE(TryOpen().ok());
    }
    const RowMaps before = expected;
    EngineBatch batch = DrawCheckpoint(random_, step, expected);
    bool done = false;
    if (random_.Chance(1, 3)) {
      engine_->Write(std::move(batch), Durability::kSync, [&] { done = true; });
    } else {
      engine_->IngestBatch(std::move(batch), [&] { done = true; });
    }
    while (!done) {
      context_.poll();
      const RowMaps seen = RowsIn(*engine_->Snapshot());
      EXPECT_TRUE(seen == before || seen == expected) << step;
    }
    ASSERT_EQ(RowsIn(*engine_->Snapshot()), expected) << step;
  }
}

TEST_F(CheckpointFilesTest, ReadingAheadReturnsTheRowsThatExist) {
  ASSERT_TRUE(TryOpen().ok());
  Ingest(Table::kState, {{"in a file", "1"}});
  PutSynced(Table::kState, "in memory", "2");
  std::map<std::string, std::string> found;
  engine_->GetAhead(Table::kState, {"in memory", "missing", "in a file", "in memory"},
                    [&](const std::vector<EngineRow>& rows) {
                      for (const EngineRow& row : rows) found[row.key] = row.value;
                    });
  RunUntil([&] { return !found.empty(); });
  EXPECT_EQ(found, (std::map<std::string, std::string>{{"in a file", "1"}, {"in memory", "2"}}));
}

}  // namespace
}  // namespace paxledger
