// Snapshots over all shards while money moves: a transfer stands in one whole or not at all (transactions.md rule 11).
#include <gtest/gtest.h>

#include <optional>

#include "absl/strings/str_cat.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger {
namespace {

absl::StatusOr<TrialBalance> BalanceOf(ShellCluster& cluster, uint32_t via,
                                       std::optional<LogTime> at = std::nullopt) {
  std::optional<absl::StatusOr<TrialBalance>> result;
  cluster.node(via).ReadTrialBalance("main", at, cluster.In(via, absl::Seconds(5)),
                                     [&](absl::StatusOr<TrialBalance> r) { result = std::move(r); });
  Check(cluster.RunUntil([&] { return result.has_value(); }), "every call is answered");
  return *std::move(result);
}

class TrialBalances : public testing::TestWithParam<uint32_t> {};
INSTANTIATE_TEST_SUITE_P(NodesPerDataCentre, TrialBalances, testing::Values(1u, 2u));

TEST_P(TrialBalances, BalanceWhileMoneyMoves) {
  ShellCluster cluster(1, GetParam());
  std::vector<std::string> payers;
  for (int i = 0; i < 8; ++i) {
    payers.push_back(AccountOn(ShardId{static_cast<uint32_t>(i) % ShellCluster::kShards}, 30 + i));
    cluster.Fund(payers.back(), 1000);
  }
  int under_way = 0;
  int next = 0;
  auto pay = [&](uint32_t via) {
    const std::string id = absl::StrCat("pay-", next);
    ++under_way;
    cluster.node(via).Execute(
        {Payment(id, payers[static_cast<size_t>(next % 8)], payers[static_cast<size_t>((next + 3) % 8)], 7)},
        LogTime{}, cluster.In(via, absl::Seconds(5)),
        [&](const std::vector<TransactionResult>&) { --under_way; });
    ++next;
  };
  std::vector<TrialBalance> seen;
  for (uint32_t round = 0; round < 30; ++round) {
    for (uint32_t i = 0; i < 12; ++i) pay(1 + i % 3);
    cluster.RunFor(absl::Milliseconds(1 + round % 7));
    absl::StatusOr<TrialBalance> balance = BalanceOf(cluster, 1 + round % 3);
    ASSERT_TRUE(balance.ok()) << balance.status();
    ASSERT_EQ(balance->assets.size(), 1u);
    const AssetBalances& sums = balance->assets.front();
    EXPECT_TRUE(sums.debits_posted == sums.credits_posted)
        << "a transfer stands half in the snapshot of round " << round;
    EXPECT_TRUE(sums.credit_balances == 8000 && sums.debit_balances == 8000)
        << round;  // of the payers, and of "world"
    EXPECT_EQ(sums.accounts, 9u);
    seen.push_back(*std::move(balance));
  }
  ASSERT_TRUE(cluster.RunUntil([&] { return under_way == 0; }));
  // A moment that is past says the same for ever, from everywhere.
  for (const TrialBalance& then : seen) {
    absl::StatusOr<TrialBalance> again = BalanceOf(cluster, 2, then.at);
    ASSERT_TRUE(again.ok());
    EXPECT_TRUE(again->assets.front().debits_posted == then.assets.front().debits_posted);
  }
  const WideAmount moved = BalanceOf(cluster, 3)->assets.front().debits_posted;
  EXPECT_TRUE(moved == 8000 + 7 * static_cast<Amount>(next)) << "all that was acknowledged is in it";
}

TEST_P(TrialBalances, OfAPastMomentHoldWhatWasOpenThen) {
  ShellCluster cluster(1, GetParam());
  cluster.Fund(AccountOn(ShardId{0}), 100);
  const LogTime then = BalanceOf(cluster, 1)->at;
  cluster.Fund(AccountOn(ShardId{1}), 50);
  cluster.Open(AccountOn(ShardId{2}), LimitRule::kNone, "EUR/2");
  EXPECT_EQ(BalanceOf(cluster, 2)->assets.size(), 2u);
  for (uint32_t via = 1; via <= cluster.nodes(); ++via) {
    const absl::StatusOr<TrialBalance> past = BalanceOf(cluster, via, then);
    ASSERT_EQ(past->assets.size(), 1u);
    EXPECT_EQ(past->assets.front().accounts, 2u);
    EXPECT_TRUE(past->assets.front().credit_balances == 100);
    const absl::StatusOr<TrialBalance> before_all = BalanceOf(cluster, via, LogTime{0});
    EXPECT_TRUE(before_all->assets.empty()) << "1970 is not now";
    EXPECT_EQ(before_all->at, LogTime{0});
  }
}

TEST_P(TrialBalances, AreExactAbove128Bits) {
  ShellCluster cluster(1, GetParam());
  // Three of the six pairs are on one shard, so its own sums are too large as well.
  for (int pair = 0; pair < 6; ++pair) {
    const ShardId shard{pair < 3 ? 1 : static_cast<uint32_t>(pair) - 3};
    const std::string from = AccountOn(shard, 2 * pair), to = AccountOn(shard, 2 * pair + 1);
    cluster.Open(from, LimitRule::kNone);
    cluster.Open(to);
    ASSERT_EQ(cluster.Pay(1, absl::StrCat("issue-", pair), from, to, kTransferAmountMax).state,
              TransactionState::kCommitted);
  }
  for (uint32_t via = 1; via <= cluster.nodes(); ++via) {
    const absl::StatusOr<TrialBalance> balance = BalanceOf(cluster, via);
    ASSERT_TRUE(balance.ok()) << balance.status();
    const AssetBalances& sums = balance->assets.at(0);
    for (const WideAmount& sum :
         {sums.debits_posted, sums.credits_posted, sums.debit_balances, sums.credit_balances})
      EXPECT_EQ(sum.Text(), "1020847100762815390390123822295304634362");
  }
}

}  // namespace
}  // namespace paxledger
