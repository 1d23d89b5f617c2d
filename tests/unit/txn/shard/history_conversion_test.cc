// A shard that checkpoints, converts and crashes must behave like one that keeps everything in memory.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/level.h"
#include "base/mark.h"
#include "base/random.h"
#include "tests/unit/txn/shard/test_shard.h"
#include "txn/shard/state/history_layout.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

class TwinShards {
 public:
  explicit TwinShards(uint64_t seed) : shard(ShardId{0}, 1, 8U << seed % 4), random_(seed) {
    reference.level = shard.level = LevelOf(Feature::kHistory) - 1;
    Apply({Open("payer", Unlimited()), Open("shop", Limited())});
    shard.CheckpointNow();
  }

  void Run(int entries) {
    for (int i = 0; i < entries && !testing::Test::HasFailure(); ++i) {
      std::vector<TxnCommand> commands;
      for (uint64_t left = 1 + random_.Below(12); left > 0; --left) Draw(&commands);
      Apply(commands);
      for (uint64_t left = random_.Below(6); left > 0; --left) shard.engine.Pump();
      if (!random_.Chance(1, 12)) continue;
      shard.Crash();
      EXPECT_EQ(shard.CheckRows(), absl::OkStatus());
      shard.Replay();
    }
  }

  void ExpectSameHistory() {
    for (LogIndex index{1}; index <= reference.machine->applied(); index = Next(index))
      ASSERT_EQ(shard.machine->ReadEntryRow(index), reference.machine->ReadEntryRow(index)) << index.value;
    for (uint64_t leaf = 0; leaf < reference.machine->tree_size(); ++leaf)
      ASSERT_EQ(shard.machine->Subtree(0, leaf), reference.machine->Subtree(0, leaf)) << leaf;
    for (uint64_t id = 0; id < ids_; ++id) ASSERT_EQ(Records(shard, id), Records(reference, id)) << id;
  }

  TestShard reference;
  TestShard shard;

 private:
  static std::vector<std::tuple<Try, LogIndex, std::optional<Decision>>> Records(TestShard& of, uint64_t id) {
    std::vector<std::tuple<Try, LogIndex, std::optional<Decision>>> records;
    for (const TransactionRecord& record : of.machine->FindTransaction({"main", absl::StrCat("pay-", id)}))
      records.emplace_back(record.of, record.body_at, record.decision);
    return records;
  }

  /// New ids, replays, declines, aborted attempts that are tried again, and second bodies for one id.
  void Draw(std::vector<TxnCommand>* commands) {
    const uint64_t id = ids_ == 0 || random_.Chance(2, 3) ? ids_++ : random_.Below(ids_);
    const std::string name = absl::StrCat("pay-", id);
    const Transaction body = id % 11 == 0 ? Pay(name, "shop", "payer", 1'000'000)
                                          : Pay(name, "payer", "shop", random_.Chance(1, 8) ? 2 : 1);
    const auto attempt = static_cast<uint32_t>(1 + random_.Below(4) / 3 * id % 3);
    if (random_.Chance(1, 5)) {
      commands->emplace_back(Resolve(body, 1, attempt));
      commands->emplace_back(Finish(body, DecisionKind::kAborted, {}, attempt));
    } else {
      commands->emplace_back(Execute(body, attempt));
    }
    commands->emplace_back(Finish(body, DecisionKind::kConflict, {}, attempt));
  }

  void Apply(const std::vector<TxnCommand>& commands) {
    reference.Apply(commands);
    shard.Apply(commands);
    EXPECT_EQ(shard.machine->digests().state, reference.machine->digests().state);
  }

  Random random_;
  uint64_t ids_ = 0;
};

class HistoryConversion : public testing::TestWithParam<uint64_t> {
 protected:
  void SetUp() override { Marks::Install(&marks_); }
  void TearDown() override { Marks::Install(nullptr); }
  Marks marks_{0};
};

TEST_P(HistoryConversion, ChangesNoResultWheneverTheShardCrashes) {
  TwinShards twins(GetParam());
  TestShard& shard = twins.shard;
  twins.Run(120);
  EXPECT_TRUE(shard.engine.rows(Table::kHistory).empty())
      << "an older release must still be able to read everything";
  ASSERT_GT(shard.machine->tree_size(), 256U) << "there is a full tile to convert";
  for (int round = 0; round < 8; ++round) {
    // A proposer that lags can still write an entry of the older level.
    shard.level = round == 1 ? LevelOf(Feature::kHistory) - 1 : LevelOf(Feature::kHistory);
    twins.Run(20);
    twins.ExpectSameHistory();
  }
  shard.CheckpointNow();
  shard.Crash();
  EXPECT_FALSE(shard.machine->ContinueConversion());
  twins.ExpectSameHistory();
  EXPECT_EQ(shard.CheckRows(), absl::OkStatus());
  for (const auto& [key, value] : shard.engine.rows(Table::kTables))
    ASSERT_FALSE(KindOfRow(key) <= TableRow::kEntry || KindOfRow(key) == TableRow::kTile) << ToHex(key);
  for (const char* mark : {"history.rows_converted", "ids.runs_merged", "ids.partition_split"})
    EXPECT_TRUE(marks_.hits().contains(mark)) << mark;
}

INSTANTIATE_TEST_SUITE_P(Seeds, HistoryConversion, testing::Range<uint64_t>(0, 12));

TEST(HistoryConversionOfAnIdleShard, GoesOnAfterARestart) {
  TwinShards twins(0);
  TestShard& shard = twins.shard;
  twins.Run(50);
  shard.CheckpointNow();
  shard.level = LevelOf(Feature::kHistory);
  shard.Apply({});
  for (int step = 0; step < 12; ++step) shard.engine.Pump();
  shard.Crash();
  EXPECT_TRUE(shard.machine->ContinueConversion());
  shard.engine.PumpAll();
  EXPECT_FALSE(shard.machine->ContinueConversion());
  twins.ExpectSameHistory();
}

TEST(HistoryConversionOfAnIdleShard, WaitsForRoomAndSurvivesADamagedRow) {
  TwinShards twins(0);
  TestShard& shard = twins.shard;
  twins.Run(50);
  shard.CheckpointNow();
  const auto rows = shard.engine.rows(Table::kTables);
  shard.engine.little_room = true;
  shard.level = LevelOf(Feature::kHistory);
  shard.Apply({});
  shard.CheckpointNow();
  EXPECT_EQ(shard.engine.rows(Table::kTables), rows);

  shard.engine.little_room = false;
  std::string& second = std::next(shard.engine.rows(Table::kTables).begin())->second;
  second.push_back('x');
  shard.CheckpointNow();
  second.pop_back();
  EXPECT_EQ(shard.engine.rows(Table::kTables), rows);

  shard.CheckpointNow();
  EXPECT_FALSE(shard.machine->ContinueConversion());
  EXPECT_EQ(shard.CheckRows(), absl::OkStatus());
}

// A read that waited for votes can resume while a snapshot replaces the shard's rows.
TEST(IdStoreOfAReleasedShard, DoesNotTakeRemovedRowsForDamage) {
  TestShard shard;
  shard.level = LevelOf(Feature::kHistory);
  shard.Apply({Open("payer", Unlimited()), Open("shop", Limited()), Execute(Pay("pay", "payer", "shop", 1))});
  shard.CheckpointNow();
  shard.machine->Release([] {});
  EXPECT_EQ(shard.machine->FindTransaction({"main", "pay"}).size(), 1U);
  shard.engine.rows(Table::kTables).clear();
  EXPECT_TRUE(shard.machine->FindTransaction({"main", "pay"}).empty());
}

TEST(IdStoreInASnapshot, IsRejectedIfAnyRowIsAlteredOrMissing) {
  TestShard shard(ShardId{0}, 1, 16);
  shard.level = LevelOf(Feature::kHistory);
  shard.Apply({Open("payer", Unlimited()), Open("shop", Limited())});
  for (int id = 0; id < 150; ++id) {
    shard.Apply({Execute(Pay(absl::StrCat("pay-", id), "payer", "shop", 1))});
    shard.engine.PumpAll();
  }
  ASSERT_EQ(shard.CheckRows(), absl::OkStatus());
  int tried = 0;
  for (const Table table : {Table::kState, Table::kTables, Table::kHistory}) {
    const auto rows = shard.engine.rows(table);
    for (const auto& [key, value] : rows) {
      const bool of_store = table == Table::kState
                                ? key.starts_with(StateRowKey(ShardId{0}, StateRow::kIdRun, {}))
                                : KindOfRow(key) >= TableRow::kIdBlock;
      if (!of_store) continue;
      ++tried;
      shard.engine.rows(table)[key].back() ^= 1;
      EXPECT_TRUE(absl::IsDataLoss(shard.CheckRows())) << ToHex(key);
      shard.engine.rows(table).erase(key);
      EXPECT_TRUE(absl::IsDataLoss(shard.CheckRows())) << ToHex(key);
      shard.engine.rows(table)[key] = value;
    }
  }
  EXPECT_GT(tried, 20);
}

}  // namespace
}  // namespace paxledger
