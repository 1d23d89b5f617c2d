#include "ledger/payments/source_bodies.h"

#include <gtest/gtest.h>

#include "base/level.h"
#include "tests/unit/txn/shard/test_shard.h"

namespace paxledger {
namespace {

/// Credits 50 to `promo`, and then pays 80 from `promo` and `cash`. The coordinator read `deficit` on `promo`.
Transaction TopUpAndPay(Amount deficit, uint32_t level = kLevelMax) {
  SourcedRequest request{Pay("order", "world", "promo", 50), {{}, {{"promo"}, {"cash"}}}, false};
  request.transaction.transfers.push_back(Pay("order", "", "world", 80).transfers.front());
  const SourceBalances balances{{"promo", SourceBalance{0, deficit}}, {"cash", SourceBalance{100, 0}}};
  return ExpandSources(request, balances, ShardId{0}, level).transaction;
}

TEST(FundedSources, AreBlockedIfTheDeficitChangedAfterItWasRead) {
  TestShard shard;
  shard.Apply({Open("world", Unlimited()), Open("promo", Unlimited()), Open("cash", Limited()),
               Execute(Pay("deposit", "world", "cash", 100)), Execute(Pay("debt", "promo", "world", 20))});
  EXPECT_EQ(shard.Say(Execute(TopUpAndPay(0), 1)).kind, VoteKind::kBlocked);
  EXPECT_EQ(shard.Say(Execute(TopUpAndPay(30), 2)).kind, VoteKind::kBlocked);
  EXPECT_EQ(shard.Say(Execute(TopUpAndPay(20), 3)).kind, VoteKind::kFinished);
  EXPECT_TRUE(shard.machine->FindAccount({"main", "promo"})->totals.debits_posted == 50);
  EXPECT_TRUE(shard.machine->FindAccount({"main", "cash"})->totals.debits_posted == 50);
}

TEST(FundedSources, UseNoNewGuardBeforeTheirLevelAndKeepTheirDigest) {
  const Transaction older = TopUpAndPay(0, LevelOf(Feature::kOrderChecks) - 1);
  ASSERT_EQ(older.derived->guards.size(), 2u);
  for (const Guard& guard : older.derived->guards) EXPECT_EQ(guard.of, Guard::Of::kAccount);
  EXPECT_EQ(older.transfers.back().debit_account, "cash");
  EXPECT_EQ(TransactionDigest(older), TransactionDigest(TopUpAndPay(0)));
}

}  // namespace
}  // namespace paxledger
