// When the shards of one node write their checkpoints.
#include <gtest/gtest.h>

#include <memory>
#include <string>

#include "absl/strings/str_cat.h"
#include "base/level.h"
#include "tests/unit/txn/shard/test_shard.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

constexpr uint32_t kCommands = 10;
constexpr uint32_t kShards = 8;

/// It has its own engine, so that a test can hold up its writes.
struct PacedShard {
  PacedShard(const std::shared_ptr<StateMemory>& memory, uint32_t level) {
    shard.level = level;
    shard.machine = std::make_unique<ShardMachine>(
        ShardMachineOptions{{}, kShards, "cluster", kCommands, 0, memory}, shard.engine, shard);
    shard.Apply({Execute(Transaction{"main!0000", "old", Pay("old", "a", "b", 1).transfers})});
    shard.CheckpointNow();
  }

  /// Applies one command at a time, and returns how many it took to begin a checkpoint.
  template <class MakeCommand>
  uint32_t CommandsUntilCheckpoint(MakeCommand make) {
    uint32_t count = 0;
    for (; shard.engine.pending() == 0 && count < 100 * kCommands; ++count) shard.Apply({make(count)});
    shard.engine.PumpAll();
    return count;
  }

  bool HasOldIds() {
    return shard.engine.rows(Table::kTables).begin()->first.starts_with(TableRowKey({}, TableRow::kId));
  }

  TestShard shard{{}, kShards};
};

class CheckpointPace : public testing::Test {
 protected:
  static CloseCommand Tick(uint32_t /*number*/) { return {}; }

  Metrics metrics_;
  std::shared_ptr<StateMemory> memory_ = std::make_shared<StateMemory>(1 << 20, 1 << 20, metrics_);
};

TEST_F(CheckpointPace, AShardUsesTheReplayBudgetThatOthersLeave) {
  PacedShard busy(memory_, LevelOf(Feature::kHistory));
  {
    PacedShard other(memory_, LevelOf(Feature::kHistory));
    for (uint32_t i = 0; i < 3 * kCommands + 5; ++i) other.shard.Apply({});
    EXPECT_EQ(busy.CommandsUntilCheckpoint(Tick), kCommands);
  }
  EXPECT_EQ(busy.CommandsUntilCheckpoint(Tick), 4 * kCommands);
}

TEST_F(CheckpointPace, ManyChangedAccountsEndTheWait) {
  PacedShard busy(memory_, LevelOf(Feature::kHistory));
  const auto open = [](uint32_t number) {
    return OpenAccountCommand{{"main!0000", absl::StrCat("a", number)}, Unlimited()};
  };
  EXPECT_EQ(busy.CommandsUntilCheckpoint(open), 2 * kCommands);
}

TEST_F(CheckpointPace, ShardsConvertOneAtATime) {
  PacedShard first(memory_, LevelOf(Feature::kHistory) - 1);
  PacedShard second(memory_, LevelOf(Feature::kHistory) - 1);
  for (PacedShard* paced : {&first, &second}) {
    paced->shard.level = LevelOf(Feature::kHistory);
    paced->shard.Apply({});
  }
  second.shard.engine.PumpAll();
  EXPECT_TRUE(second.HasOldIds());
  first.shard.engine.PumpAll();
  EXPECT_FALSE(first.HasOldIds());
  EXPECT_TRUE(second.shard.machine->ContinueConversion());
  second.shard.engine.PumpAll();
  EXPECT_FALSE(second.HasOldIds());
}

}  // namespace
}  // namespace paxledger
