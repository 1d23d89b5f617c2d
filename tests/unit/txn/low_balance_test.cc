// The balance_low event beside transactions whose outcome the account's shard does not know yet (transactions.md rule 6).
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger {
namespace {

/// Alice has 1,000 and a threshold of 950.
class LowBalance : public testing::Test {
 protected:
  LowBalance() {
    cluster_.Fund(alice_, 1'000);
    cluster_.Fund(bob_, 1'000);
    cluster_.Fund(carol_, 0);
    const auto watch = [](AccountSettings& settings) { settings.extras.Edit().low_balance = 950; };
    EXPECT_TRUE(cluster_.Change(1, alice_, watch).ok());
  }
  /// Both shards vote for it, which commits it. Nobody tells them so.
  void CommitUnfinished(const std::string& from, const std::string& to, Amount amount) {
    const Transaction payment = Payment(IdAt(ShardId{0}, "first"), from, to, amount);
    HandTo(cluster_, {ShardId{0}, ShardId{1}},
           PrepareOf(payment, 1, cluster_.clock(1).WallMicros() + 5'000'000));
    cluster_.RunFor(absl::Milliseconds(20));
  }
  void PayCarol(Amount amount) {
    EXPECT_EQ(cluster_.Pay(2, IdAt(ShardId{0}, "second"), alice_, carol_, amount).state,
              TransactionState::kCommitted);
  }
  std::vector<Amount> BalancesOfEvents() {
    EXPECT_TRUE(cluster_.RunUntil([&] { return cluster_.Settled(); }, absl::Seconds(20)));
    const EventFilter filter{1U << static_cast<int>(EventType::kBalanceLow), ""};
    const absl::StatusOr<EventsPage> page =
        cluster_.ReadEvents(1, {"main", EventsRequest::Start::kOldest, {}, 100, {}, filter});
    EXPECT_TRUE(page.ok()) << page.status();
    std::vector<Amount> balances;
    for (const CommittedEvent& event : page.value_or(EventsPage{}).events)
      balances.push_back(event.notice->totals.credits_posted - event.notice->totals.debits_posted);
    return balances;
  }

  ShellCluster cluster_ = ShellCluster::Newest();
  const std::string alice_ = AccountOn(ShardId{0});
  const std::string bob_ = AccountOn(ShardId{1});
  const std::string carol_ = AccountOn(ShardId{0}, 1);
};

TEST_F(LowBalance, CountsAnEarlierDebit) {
  CommitUnfinished(alice_, bob_, 10);
  PayCarol(100);
  EXPECT_THAT(BalancesOfEvents(), testing::ElementsAre(890));
}

TEST_F(LowBalance, IsNotReportedIfAnEarlierCreditCoversThePayment) {
  CommitUnfinished(bob_, alice_, 100);
  PayCarol(100);
  EXPECT_THAT(BalancesOfEvents(), testing::IsEmpty());
}

TEST_F(LowBalance, DelaysNoPaymentAwayFromTheThreshold) {
  CommitUnfinished(alice_, bob_, 10);
  PayCarol(40);
  EXPECT_EQ(cluster_.Hits("txn.blocked"), 0U);
  EXPECT_THAT(BalancesOfEvents(), testing::IsEmpty());
}

}  // namespace
}  // namespace paxledger
