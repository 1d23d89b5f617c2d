#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/level.h"
#include "tests/unit/txn/shard/test_shard.h"

namespace paxledger {
namespace {

/// Payments between the accounts from `first` to before `end`, each of which is used once.
std::vector<std::string> Payments(int first, int end) {
  std::vector<std::string> commands;
  for (int i = first; i < end; i += 2) {
    const Transaction body = Pay(absl::StrCat("pay-", i), absl::StrCat("a", i), absl::StrCat("a", i + 1), 5);
    commands.push_back(EncodeCommand(MachineId::kTxn, EncodeTxnCommand(Execute(body))));
  }
  return commands;
}

void OpenAndRestart(TestShard& shard, int accounts) {
  for (int i = 0; i < accounts; ++i) shard.Apply({Open(absl::StrCat("a", i), Unlimited())});
  shard.CheckpointNow();
  shard.Crash();
}

TEST(ReadAhead, LeavesNothingToReadWhenTheEntryIsApplied) {
  TestShard shard;
  OpenAndRestart(shard, 100);
  const std::vector<std::string> commands = Payments(40, 100);
  const std::string value = EncodeEnvelope({}, 0, {commands.begin(), commands.end()}, {}, shard.level);
  EXPECT_FALSE(shard.machine->ReadAhead(value, [] {})) << "no account was missed so far";
  shard.ApplyEncoded(Payments(0, 40));
  bool done = false;
  ASSERT_TRUE(shard.machine->ReadAhead(value, [&] { done = true; }));
  shard.engine.PumpAll();
  EXPECT_TRUE(done);
  shard.engine.gets = 0;
  shard.ApplyEncoded(commands);
  EXPECT_EQ(shard.engine.gets, 0U);
  EXPECT_EQ(shard.machine->FindAccount({"main", "a99"})->totals.credits_posted, 5U);
}

TEST(AccountCacheBound, HoldsWhenEachEntryLoadsThousandsOfAccounts) {
  constexpr int kPerEntry = 4000;
  constexpr int kAccounts = 10 * kPerEntry;
  constexpr size_t kBudget = 8 << 20;
  TestShard shard;
  OpenAndRestart(shard, kAccounts);
  Metrics metrics;
  const auto memory = std::make_shared<StateMemory>(kBudget, 0, metrics);
  ShardMachine machine(
      {.shard = {}, .shards = 1, .cluster_id = "cluster", .checkpoint_commands = 1000, .memory = memory},
      shard.engine, shard);
  ASSERT_TRUE(machine.Recover().ok());
  for (int first = 0; first < kAccounts; first += kPerEntry) {
    const std::vector<std::string> commands = Payments(first, first + kPerEntry);
    machine.Apply(Next(machine.applied()),
                  *DecodeEnvelope(EncodeEnvelope({}, 0, {commands.begin(), commands.end()})), {});
    shard.engine.PumpAll();
  }
  EXPECT_LE(memory->accounts.taken(), kBudget + kBudget / 4);
}

}  // namespace
}  // namespace paxledger
