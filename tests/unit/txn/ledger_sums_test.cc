// Sums over a whole ledger must not read every account, with or without a chart (accounting.md rules 9 and 10).
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/index/index_head.h"

namespace paxledger {
namespace {

class LedgerSums : public testing::Test {
 protected:
  static constexpr ShardId kWalletShard{1};
  static constexpr absl::Duration kFirstRun = absl::Seconds(3);  // a new index is on disk by then

  /// Each gets 10 from "world".
  void OpenWallets(int count) {
    for (int i = 0; i < count; ++i) cluster_.Fund(AccountOn(kWalletShard, wallets_++), 10);
  }

  /// Checks the trial balance of the last possible day, and returns the number of disk scans that it took.
  uint64_t CheckTrialBalance() {
    const uint64_t before = cluster_.disk(1).scans();
    const absl::StatusOr<DaysPage> page = cluster_.Await<DaysPage>([&](auto done) {
      cluster_.node(1).ReadDays({"main", DaysRequest::Of::kAssets, kDateMin, kDateMax},
                                cluster_.In(1, absl::Seconds(20)), done);
    });
    EXPECT_TRUE(page.ok()) << page.status();
    const AssetBalances sums = page.ok() ? page->assets.at(0) : AssetBalances{};
    EXPECT_EQ(sums.accounts, wallets_ + 1);
    for (const WideAmount& sum :
         {sums.debits_posted, sums.credits_posted, sums.debit_balances, sums.credit_balances})
      EXPECT_EQ(sum.Text(), absl::StrCat(10 * wallets_));
    return cluster_.disk(1).scans() - before;
  }

  bool HasIndexOfSums() {
    cluster_.RunFor(kFirstRun);
    const std::string head = IndexName{IndexKind::kClasses, "main"}.HeadKey(kWalletShard);
    return cluster_.disk(1).rows(Table::kState).contains(head);
  }

  ShellCluster cluster_ = ShellCluster::Newest();
  int wallets_ = 0;
};

TEST_F(LedgerSums, ATrialBalanceByDayCostsNoMoreForMoreAccounts) {
  OpenWallets(120);
  CheckTrialBalance();  // builds the index
  const uint64_t scans = CheckTrialBalance();
  OpenWallets(240);
  CheckTrialBalance();
  EXPECT_LE(CheckTrialBalance(), scans);
}

TEST_F(LedgerSums, AreKeptOnlyOnceALargeLedgerIsSummed) {
  OpenWallets(10);
  CheckTrialBalance();
  OpenWallets(110);

  EXPECT_FALSE(HasIndexOfSums());
  CheckTrialBalance();
  EXPECT_TRUE(HasIndexOfSums());
}

TEST_F(LedgerSums, ATrialBalanceReadsEachAccountIfTheSumsAreUnusable) {
  OpenWallets(10);
  Marks::installed()->set_faults_per_thousand(300);
  // Each read may make another shard keep sums, and every mix must give the same totals.
  for (int read = 0; read < 30; ++read) CheckTrialBalance();
  Marks::installed()->set_faults_per_thousand(0);
  ASSERT_GT(cluster_.Hits("sums.kept_for_few_accounts"), 0U);
  cluster_.RunFor(kFirstRun);
  const std::string prefix = IndexName{IndexKind::kClasses, "main"}.Prefix(kWalletShard);
  std::vector<EngineRow> damaged;
  for (const auto& [key, value] : cluster_.disk(1).rows(Table::kState)) {
    if (key.starts_with(prefix)) damaged.push_back({key, "\xFF"});
  }
  ASSERT_FALSE(damaged.empty());
  cluster_.disk(1).AddRows(Table::kState, damaged);
  CheckTrialBalance();
}

TEST_F(LedgerSums, IncludeWhatWasBookedAfterARestartAndBeforeTheNextRead) {
  OpenWallets(120);
  CheckTrialBalance();
  const uint64_t scans = CheckTrialBalance();
  cluster_.Kill(1);
  cluster_.StartNode(1);
  cluster_.RunFor(absl::Seconds(5));
  OpenWallets(5);
  CheckTrialBalance();
  EXPECT_LE(CheckTrialBalance(), scans) << "it read each account instead of the sums";
}

}  // namespace
}  // namespace paxledger
