// A shard that logs its accounts shows the same accounts as one that keeps them all in memory: in lookups, lists and snapshots, after a
// crash at any step of a checkpoint, and to a peer that copies its rows.
#include <gtest/gtest.h>

#include <algorithm>
#include <list>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "base/mark.h"
#include "base/random.h"
#include "ledger/encoding.h"
#include "tests/unit/txn/shard/test_shard.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

using Described = std::vector<std::pair<std::string, std::string>>;

Described Describe(const std::vector<AccountRow>& rows) {
  Described described;
  for (const AccountRow& row : rows) {
    ByteWriter out(&described.emplace_back(row.key.id, "").second);
    WriteAccount(out, row.account);
    WritePostingChain(out, row.chain);
  }
  return described;
}

std::vector<std::string> BlockKeys(TestShard& shard) {
  std::vector<std::string> keys;
  for (const auto& [key, value] : shard.engine.rows(Table::kHistory)) {
    if (KindOfRow(key) == TableRow::kAccountBlock) keys.push_back(key);
  }
  return keys;
}

class LoggingShard {
 public:
  struct Sizes {
    size_t accounts = 40;
    uint32_t checkpoint_commands = 16;
    size_t cached = 4;
    std::shared_ptr<StateMemory> memory = nullptr;
  };

  LoggingShard(uint64_t seed, const Sizes& sizes)
      : shard({}, 1, sizes.checkpoint_commands, sizes.cached, sizes.memory), sizes_(sizes), random_(seed) {
    std::vector<TxnCommand> openings;
    while (accounts_ < sizes.accounts) openings.emplace_back(Open(NameOf(accounts_++), Unlimited()));
    Apply(openings);
    shard.CheckpointNow();
  }

  void Apply(const std::vector<TxnCommand>& commands) {
    reference.level = shard.level;
    reference.Apply(commands);
    shard.Apply(commands);
    ASSERT_EQ(shard.machine->digests().state, reference.machine->digests().state);
  }
  /// Between the first `among` accounts.
  void PayRandomly(size_t count, size_t among) {
    std::vector<TxnCommand> commands;
    while (commands.size() < count) {
      const size_t debit = random_.Below(among);
      const size_t credit = (debit + 1 + random_.Below(among - 1)) % among;
      ++paid_;
      commands.emplace_back(Execute(Pay("t" + std::to_string(paid_), NameOf(debit), NameOf(credit), paid_)));
    }
    Apply(commands);
  }
  void Play(int steps) {
    for (int step = 0; step < steps && !testing::Test::HasFailure(); ++step) {
      const bool is_quiet = step / 60 % 4 == 3;
      PayRandomly(1 + random_.Below(sizes_.checkpoint_commands / 4), is_quiet ? 2 : accounts_);
      if (random_.Chance(1, 10)) Apply({Open(NameOf(accounts_++), Unlimited())});
      for (uint64_t left = random_.Below(5); left > 0; --left) shard.engine.Pump();
      if (random_.Chance(1, 6)) CompareList();
      if (random_.Chance(1, 8))
        snapshots_.push_back({shard.machine->SnapshotAccounts({"main"}), All(reference), {}});
      ReadSnapshots();
      if (random_.Chance(1, 40)) CrashAndReplay();
    }
    EXPECT_EQ(All(shard), All(reference));
  }
  void CrashAndReplay() {
    shard.Crash();
    for (OpenSnapshot& open : snapshots_) EXPECT_TRUE(absl::IsUnavailable(open.snapshot.Next(1).status()));
    snapshots_.clear();
    EXPECT_EQ(shard.CheckRows(), absl::OkStatus());
    shard.Replay();
    EXPECT_EQ(shard.machine->digests().state, reference.machine->digests().state);
    EXPECT_EQ(All(shard), All(reference));
  }
  static Described All(TestShard& of) { return Describe(of.machine->ListAllAccounts("", SIZE_MAX)); }
  static std::string NameOf(size_t account) { return "a" + std::to_string(account); }

  TestShard shard;
  TestShard reference{{}, 1, UINT32_MAX, SIZE_MAX / 2};
  size_t snapshots_read = 0;

 private:
  struct OpenSnapshot {
    AccountSnapshot snapshot;
    Described expected;
    Described read;
  };

  void CompareList() {
    const std::string after = NameOf(random_.Below(accounts_));
    const size_t limit = 1 + random_.Below(9);
    EXPECT_EQ(Describe(shard.machine->ListAccounts("main", "", after, limit)),
              Describe(reference.machine->ListAccounts("main", "", after, limit)));
  }
  void ReadSnapshots() {
    snapshots_.remove_if([this](OpenSnapshot& open) {
      const size_t count = 1 + random_.Below(sizes_.accounts / 16);
      const Described next = Describe(*open.snapshot.Next(count));
      open.read.insert(open.read.end(), next.begin(), next.end());
      if (next.size() == count) return false;
      EXPECT_EQ(open.read, open.expected);
      ++snapshots_read;
      return true;
    });
  }

  Sizes sizes_;
  Random random_;
  size_t accounts_ = 0;
  uint64_t paid_ = 0;
  std::list<OpenSnapshot> snapshots_;
};

class AccountLogTest : public testing::Test {
 protected:
  AccountLogTest() { Marks::Install(&marks); }
  ~AccountLogTest() override { Marks::Install(nullptr); }
  void SetUp() override {
    if (!IsActive(Feature::kAccountLog, TestLevel())) GTEST_SKIP();
  }

  Marks marks{1};
  Metrics metrics;
};

TEST_F(AccountLogTest, ShowsTheSameAccountsWhateverHappensInBetween) {
  size_t snapshots = 0;
  for (uint64_t seed = 1; seed <= 24 && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    marks.set_faults_per_thousand(seed % 2 == 0 ? 700 : 0);  // rows are made slowly
    LoggingShard twins(seed, {.checkpoint_commands = 8U << seed % 3, .cached = size_t{1} << seed % 7});
    twins.Play(400);
    snapshots += twins.snapshots_read;
  }
  EXPECT_GT(snapshots, 100U);
  for (const char* mark :
       {"accounts.appended_early", "accounts.record_retired", "accounts.packed_record_retired",
        "accounts.log_recovered", "accounts.log_blocks_deleted"})
    EXPECT_TRUE(marks.hits().contains(mark)) << mark;
}

TEST_F(AccountLogTest, ShowsTheSameAccountsWithAnyAmountOfMemory) {
  for (const size_t kib : {size_t{400}, size_t{1'000}, size_t{4'000}}) {
    SCOPED_TRACE(kib);
    const auto memory = std::make_shared<StateMemory>(kib << 10, 0, metrics);
    LoggingShard(kib, {.accounts = 2'000, .checkpoint_commands = 256, .memory = memory}).Play(120);
    EXPECT_EQ(memory->accounts.taken(), 0U);
    EXPECT_EQ(memory->logged_account_bytes, 0U);
    EXPECT_EQ(memory->unsaved_record_bytes, 0U);
  }
}

TEST_F(AccountLogTest, WritesFewRowsOfBusyAccountsAndStaysShort) {
  constexpr size_t kAccounts = 2'000;
  const auto memory = std::make_shared<StateMemory>(size_t{1} << 20, 0, metrics);
  LoggingShard twins(1, {.accounts = kAccounts, .checkpoint_commands = 256, .memory = memory});
  size_t rewritten = 0;
  for (int checkpoint = 0; checkpoint < 60; ++checkpoint) {
    const auto before = twins.shard.engine.rows(Table::kState);
    for (int entry = 0; entry < 4; ++entry) twins.PayRandomly(64, kAccounts);
    twins.shard.engine.PumpAll();
    for (const auto& [key, value] : twins.shard.engine.rows(Table::kState))
      rewritten += key[4] == static_cast<char>(StateRow::kAccount) && before.at(key) != value ? 1U : 0U;
    EXPECT_LT(BlockKeys(twins.shard).size() * 16, 4 * kAccounts);
    EXPECT_LT(memory->accounts.taken(), memory->accounts.capacity() / 8 * 9);
  }
  EXPECT_LT(rewritten, size_t{60} * 2 * 256 / 4);
}

TEST_F(AccountLogTest, LargeTransactionsBringACheckpointForward) {
  constexpr size_t kAccounts = 4'000;
  constexpr size_t kLegs = 200;
  const auto memory = std::make_shared<StateMemory>(size_t{1} << 20, 0, metrics);
  LoggingShard twins(1, {.accounts = kAccounts, .checkpoint_commands = 256, .memory = memory});
  const LogIndex before = twins.shard.machine->checkpointed();
  for (size_t payout = 0; payout < 200; ++payout) {
    Transaction body = Pay("payout-" + std::to_string(payout), "a0", "a1", 1);
    body.transfers.resize(kLegs, body.transfers.front());
    for (size_t leg = 0; leg < kLegs; ++leg) {
      body.transfers[leg].id = DerivedTransferId(body.id, leg, kLegs);
      body.transfers[leg].credit_account = LoggingShard::NameOf(1 + (payout * kLegs + leg) % (kAccounts - 1));
    }
    twins.Apply({Execute(body)});
    twins.shard.engine.PumpAll();
    ASSERT_LT(memory->unsaved_record_bytes, memory->accounts.capacity() / 2);
  }
  EXPECT_GT(twins.shard.machine->checkpointed(), before);
  twins.CrashAndReplay();
}

TEST_F(AccountLogTest, IsEmptiedWhenTheShardBecomesQuiet) {
  LoggingShard twins(1, {});
  for (int entry = 0; entry < 10; ++entry) twins.PayRandomly(8, 40);
  twins.shard.CheckpointNow();
  ASSERT_FALSE(BlockKeys(twins.shard).empty());
  for (int i = 0; i < 4; ++i) twins.shard.CheckpointNow();
  EXPECT_TRUE(BlockKeys(twins.shard).empty());
  twins.CrashAndReplay();
}

TEST_F(AccountLogTest, ShrinksToTheMemoryOfANodeThatCopiedIt) {
  const auto memory = std::make_shared<StateMemory>(size_t{64} << 20, 0, metrics);
  LoggingShard large(1, {.accounts = 4'000, .checkpoint_commands = 256, .memory = memory});
  for (int entry = 0; entry < 16; ++entry) {
    large.PayRandomly(256, 4'000);
    large.shard.engine.PumpAll();
  }
  Metrics small_metrics;
  const auto little = std::make_shared<StateMemory>(size_t{200} << 10, 0, small_metrics);
  TestShard small({}, 1, 256, 0, little);
  for (const Table table : {Table::kState, Table::kQueues, Table::kTables, Table::kHistory})
    small.engine.rows(table) = large.shard.engine.rows(table);
  ASSERT_TRUE(small.machine->Reload(nullptr).ok());
  ASSERT_GT(little->logged_account_bytes, little->accounts.capacity());
  small.journal = large.shard.journal;
  small.Apply({});
  small.engine.PumpAll();
  EXPECT_LE(little->logged_account_bytes, little->accounts.capacity());
  EXPECT_EQ(LoggingShard::All(small), LoggingShard::All(large.reference));
}

TEST_F(AccountLogTest, IsNotWrittenBelowItsLevel) {
  TestShard shard({}, 1, 8, 1);
  shard.level = LevelOf(Feature::kAccountLog) - 1;
  for (size_t i = 0; i < 10; ++i) shard.Apply({Open(LoggingShard::NameOf(i), Unlimited())});
  const auto pay_around = [&shard](const std::string& stem) {
    for (size_t i = 0; i < 40; ++i) {
      shard.Say(Execute(Pay(stem + std::to_string(i), LoggingShard::NameOf(i % 10),
                            LoggingShard::NameOf((i + 1) % 10), 1)));
      shard.engine.PumpAll();
    }
  };
  pay_around("before-");
  shard.Crash();
  shard.CheckpointNow();  // no entry has told it the level yet
  shard.Replay();
  EXPECT_TRUE(BlockKeys(shard).empty());
  shard.level = LevelOf(Feature::kAccountLog);
  pay_around("after-");
  EXPECT_FALSE(BlockKeys(shard).empty());
  EXPECT_EQ(shard.CheckRows(), absl::OkStatus());
}

TEST_F(AccountLogTest, DamageIsFoundByAPeerAndAMissingBlockAtTheStart) {
  LoggingShard twins(1, {.cached = 100});
  twins.PayRandomly(16, 40);
  twins.shard.engine.PumpAll();
  auto& history = twins.shard.engine.rows(Table::kHistory);
  const std::string key = BlockKeys(twins.shard).back();
  ASSERT_EQ(twins.shard.CheckRows(), absl::OkStatus());
  history[key][history[key].find("USD")] = 'X';
  EXPECT_TRUE(absl::IsDataLoss(twins.shard.CheckRows()));
  history[key].pop_back();
  EXPECT_TRUE(absl::IsDataLoss(ShardMachine({{}, 1, "cluster"}, twins.shard.engine, twins.shard).Recover()));
  history.erase(key);
  EXPECT_TRUE(absl::IsDataLoss(twins.shard.CheckRows()));
  EXPECT_TRUE(absl::IsDataLoss(ShardMachine({{}, 1, "cluster"}, twins.shard.engine, twins.shard).Recover()));
}

}  // namespace
}  // namespace paxledger
