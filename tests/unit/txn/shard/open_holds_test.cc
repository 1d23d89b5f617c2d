// Holds and their captures read no row while memory lasts, and give the same results when it does not.
#include <gtest/gtest.h>

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/random.h"
#include "ledger/settings.h"
#include "ledger/spending.h"
#include "tests/unit/txn/shard/test_shard.h"
#include "txn/shard/pending/key_set.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

constexpr int64_t kNowUs = 1'750'000'000'000'000;

TxnCommand HoldOf(int number, Amount amount = 10) {
  Transaction hold = Pay("hold-" + std::to_string(number), "payer", "shop", amount);
  hold.transfers[0].kind = TransferKind::kHold;
  hold.transfers[0].timeout_us = 1'000'000'000;
  return Execute(hold);
}

TxnCommand EndOf(int number, TransferKind kind = TransferKind::kPost) {
  Transaction end = Pay("end-" + std::to_string(number), "payer", "shop", 0);
  end.transfers[0].kind = kind;
  end.transfers[0].of = "hold-" + std::to_string(number);
  return Execute(end);
}

void ApplyEach(TestShard& shard, int count, const std::function<TxnCommand(int)>& command) {
  std::vector<TxnCommand> commands;
  for (int i = 0; i < count; ++i) commands.push_back(command(i));
  shard.Apply(commands, kNowUs);
  ASSERT_EQ(shard.votes.size(), commands.size());
  for (const Vote& vote : shard.votes) EXPECT_EQ(vote.finished.kind, DecisionKind::kCommitted);
}

void OpenAndHold(TestShard& shard, int holds) {
  shard.Apply({Open("payer", Unlimited()), Open("shop", Unlimited())}, kNowUs);
  ApplyEach(shard, holds, [](int i) { return HoldOf(i); });
}

TEST(OpenHolds, AreHeldAndCapturedWithoutReadingTheDisk) {
  if (!IsActive(Feature::kAccountLog, TestLevel())) GTEST_SKIP();
  TestShard shard;
  OpenAndHold(shard, 1);
  shard.CheckpointNow();
  shard.engine.gets = 0;
  ApplyEach(shard, 99, [](int i) { return HoldOf(i + 1); });
  shard.CheckpointNow();
  const std::optional<HoldOrigin> origin = shard.machine->FindHoldOrigin({"main", "hold-7"});
  ApplyEach(shard, 100, [](int i) { return EndOf(i); });
  EXPECT_EQ(shard.engine.gets, 0U);

  const TransactionRecord record = shard.machine->FindTransaction({"main", "hold-7"}).front();
  EXPECT_EQ(origin.value_or(HoldOrigin{}).body, (VotePosition{record.body_at, shard.first_command() + 6}));
  EXPECT_EQ(origin.value_or(HoldOrigin{}).committed_at, record.decision.value_or(Decision{}).committed_at);
  shard.CheckpointNow();
  EXPECT_EQ(shard.machine->FindFollowUp({"main", "hold-7"}).follow_up.value_or(FollowUp{}).status,
            FollowUpStatus::kPosted);
}

TEST(OpenHolds, TakeAQuarterOfTheMemoryAtMost) {
  Metrics metrics;
  const auto memory = std::make_shared<StateMemory>(size_t{64} << 10, 0, metrics);
  TestShard shard({}, 1, 1'000'000, 0, memory);
  OpenAndHold(shard, 1'000);
  shard.CheckpointNow();
  EXPECT_GT(memory->open_hold_bytes, memory->accounts.capacity() / 5);
  EXPECT_LE(memory->open_hold_bytes, memory->accounts.capacity() / 4);
  ApplyEach(shard, 1'000, [](int i) { return EndOf(i); });
  shard.CheckpointNow();
  EXPECT_EQ(memory->open_hold_bytes, 0U);
  EXPECT_EQ(shard.machine->FindAccount({"main", "shop"})->totals.credits_posted, 10'000U);
}

TEST(OpenHolds, AreReadAheadAfterAStart) {
  TestShard shard;
  OpenAndHold(shard, 100);
  shard.CheckpointNow();
  shard.Crash();
  ApplyEach(shard, 20, [](int i) { return EndOf(i); });

  TestShard ahead;
  ahead.journal = shard.journal;
  ahead.Replay();
  ApplyEach(ahead, 80, [](int i) { return EndOf(20 + i); });
  ASSERT_TRUE(shard.machine->ReadAhead(ahead.journal.back(), [] {}));
  shard.engine.PumpAll();
  shard.engine.gets = 0;
  shard.journal = ahead.journal;
  shard.Replay();
  EXPECT_EQ(shard.engine.gets, 0U);
  EXPECT_EQ(shard.machine->digests().state, ahead.machine->digests().state);
}

// The first spending limit of an account counts its open holds, whichever level stored their total.
TEST(OpenHolds, CountAsSpendingAcrossTheUpgradeAndAStart) {
  TestShard shard;
  shard.level = LevelOf(Feature::kAccountLog) - 1;
  OpenAndHold(shard, 3);
  shard.CheckpointNow();
  shard.level = LevelOf(Feature::kAccountLog);
  shard.Apply({EndOf(0, TransferKind::kVoid), HoldOf(3, 500)}, kNowUs);
  shard.CheckpointNow();
  shard.Crash();
  shard.level = LevelOf(Feature::kAccountLog) - 1;  // of a proposer that lags
  shard.Apply({EndOf(1, TransferKind::kVoid)}, kNowUs);
  shard.level = LevelOf(Feature::kAccountLog);

  const Account account = *shard.machine->FindAccount({"main", "payer"});
  AccountSettings settings = SettingsOf(account);
  settings.extras.Edit().spending.day = 1'000;
  const SpendingWindows bounds = WindowsAt({}, Calendar{}, LogTime{kNowUs});
  const SpendingOrigin origin{bounds.day.since, bounds.month.since, 0, 0};
  shard.Apply({ChangeAccountCommand{{"main", "payer"}, account.version, settings, {}, origin}}, kNowUs);
  ASSERT_EQ(shard.changed.at(0).status, ChangeStatus::kDone);
  EXPECT_EQ(shard.machine->WindowsOf({"main", "payer"}, shard.machine->clock())->day.spent, 510U);
}

TEST(StoredKeySet, IsASetThroughCheckpointsAndKeysThatCancelOut) {
  MemoryEngine engine;
  StoredKeySet keys({}, StateRow::kHoldIndex, engine);
  std::set<std::string> expected;
  Random random(1);
  const std::string padding(200, '-');
  for (int step = 1; step <= 30'000; ++step) {
    const std::string number = std::to_string(random.Below(100));
    const bool was_there = expected.erase(number + padding) != 0;
    if (!was_there) expected.insert(number + padding);
    keys.Apply(was_there ? StoredKeySet::Change::kRemove : StoredKeySet::Change::kAdd, {number, padding});
    if (step % 500 != 0) continue;
    std::vector<std::string> found;
    keys.ForEach("", "\xff", [&found](std::string_view key) { return !found.emplace_back(key).empty(); });
    ASSERT_EQ(found, std::vector(expected.begin(), expected.end()));
    engine.PumpAll();
    if (step % 7'000 != 0) continue;
    EngineBatch batch;
    size_t budget = SIZE_MAX;
    keys.BeginRows();
    keys.AddRows(&budget, &batch);
    engine.Write(std::move(batch), Durability::kSync, [&keys] { keys.RowsWritten(); });
  }
}

}  // namespace
}  // namespace paxledger
