// A hold that has timed out counts against nothing, however many others wait to expire (transactions.md rule 23).
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger {
namespace {

/// The parameter is the payee's shard.
class OverdueHolds : public testing::TestWithParam<uint32_t> {
 protected:
  OverdueHolds() {
    cluster_.Fund(card_, 100);
    cluster_.Fund(fans_, 1'000'000);
    cluster_.Fund(till_, 0);
  }
  void Hold(const std::string& from, int count, absl::Duration timeout) {
    std::vector<Transaction> holds;
    while (count-- > 0) {
      holds.push_back(Payment(IdAt(ShardId{0}, absl::StrCat("hold", ++holds_, "-")), from, till_, 100));
      holds.back().transfers.front().kind = TransferKind::kHold;
      holds.back().transfers.front().timeout_us = absl::ToInt64Microseconds(timeout);
    }
    for (const TransactionResult& result : cluster_.Execute(1, holds))
      ASSERT_EQ(result.state, TransactionState::kCommitted);
  }
  size_t OpenHolds() { return cluster_.node(1).machine(ShardId{0}).open_holds(); }

  ShellCluster cluster_ = ShellCluster::Newest();
  const std::string card_ = AccountOn(ShardId{0});
  const std::string fans_ = AccountOn(ShardId{0}, 1);
  const std::string till_ = AccountOn(ShardId{GetParam()}, 2);
  int holds_ = 0;
};
INSTANTIATE_TEST_SUITE_P(Payee, OverdueHolds, testing::Values(0U, 1U));

TEST_P(OverdueHolds, CauseNoDecline) {
  Hold(fans_, 3000, absl::Seconds(2));
  Hold(card_, 1, absl::Seconds(2));
  EXPECT_EQ(cluster_.Pay(2, "early", card_, till_, 100).refusal, Outcome::kInsufficientFunds);
  cluster_.RunFor(absl::Seconds(2));
  EXPECT_EQ(cluster_.Pay(2, "late", card_, till_, 100).state, TransactionState::kCommitted);
  EXPECT_GT(cluster_.Hits("txn.blocked_by_overdue_hold"), 0U);
  EXPECT_TRUE(cluster_.RunUntil([&] { return OpenHolds() == 0; }, absl::Seconds(2)));
}

TEST_P(OverdueHolds, FreeASpendingLimitThatWasSetAfterThem) {
  Hold(fans_, 1, absl::Seconds(2));
  const auto limit = [](AccountSettings& settings) { settings.extras.Edit().spending.day = 150; };
  ASSERT_TRUE(cluster_.Change(2, fans_, limit).ok());
  EXPECT_EQ(cluster_.Pay(2, "early", fans_, till_, 51).refusal, Outcome::kSpendingLimitExceeded);
  cluster_.RunFor(absl::Seconds(2));
  EXPECT_EQ(cluster_.Pay(2, "late", fans_, till_, 150).state, TransactionState::kCommitted);
  EXPECT_EQ(cluster_.Pay(2, "more", fans_, till_, 1).refusal, Outcome::kSpendingLimitExceeded);
}

TEST_P(OverdueHolds, DoNotKeepAnAccountOpen) {
  Hold(card_, 1, absl::Seconds(1));
  cluster_.RunFor(absl::Seconds(1));
  const auto close = [](AccountSettings& settings) { settings.closed = true; };
  EXPECT_EQ(cluster_.Change(2, till_, close).value().refusal, Outcome::kCommitted);
}

TEST_P(OverdueHolds, ExpireAfterAllNodesRestart) {
  Hold(fans_, 500, absl::Minutes(2));
  Hold(card_, 1, absl::Hours(1));
  cluster_.RunFor(absl::Minutes(1));
  for (const uint32_t node : {1U, 2U, 3U}) cluster_.Kill(node);
  for (const uint32_t node : {1U, 2U, 3U}) cluster_.StartNode(node);
  cluster_.RunFor(absl::Seconds(55));
  EXPECT_EQ(OpenHolds(), 501U);
  cluster_.RunFor(absl::Seconds(10));
  EXPECT_EQ(OpenHolds(), 1U);
}

}  // namespace
}  // namespace paxledger
