// Money that is in doubt: refusals are true (transactions.md rules 6 and 7), and contention ends.
#include <gtest/gtest.h>

#include <numeric>

#include "absl/strings/str_cat.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

constexpr uint32_t kDataCentres = 3;

TEST(Contention, WhoeverWasPaidPaysOnAtOnceAThousandTimes) {
  ShellCluster cluster;
  std::vector<std::string> payers;
  for (uint32_t i = 0; i < 10; ++i)
    payers.push_back(AccountOn(ShardId{i % ShellCluster::kShards}, 10 + static_cast<int>(i)));
  for (const std::string& payer : payers) cluster.Fund(payer, payer == payers.front() ? 100 : 0);
  for (uint32_t i = 0; i < 1000; ++i) {
    // Each in the next data centre, the moment the payment before was answered.
    TransactionResult paid = cluster.Pay(1 + i % kDataCentres, absl::StrCat("pay-", i),
                                         payers[i % payers.size()], payers[(i + 1) % payers.size()], 100);
    ASSERT_EQ(paid.state, TransactionState::kCommitted) << i;
  }
  EXPECT_EQ(cluster.Balance(1, payers.front()), 100);
  EXPECT_GT(cluster.Hits("txn.blocked"), 0u) << "nothing was in doubt: the test shows nothing";
}

TEST(Contention, WhoeverWasRefusedHasTheMoneyBackAtOnce) {
  ShellCluster cluster;
  const std::string alice = AccountOn(ShardId{0});
  const std::string bob = AccountOn(ShardId{1});
  const std::string missing = AccountOn(ShardId{2}, 7);
  cluster.Fund(alice, 100);
  cluster.Fund(bob, 0);
  for (uint32_t i = 0; i < 200; ++i) {
    EXPECT_EQ(cluster.Pay(1 + i % 3, absl::StrCat("lost-", i), alice, missing, 100).refusal,
              Outcome::kCreditAccountNotFound);
    ASSERT_EQ(cluster.Pay(1 + (i + 1) % 3, absl::StrCat("out-", i), alice, bob, 100).state,
              TransactionState::kCommitted)
        << i;
    ASSERT_EQ(cluster.Pay(1 + (i + 2) % 3, absl::StrCat("back-", i), bob, alice, 100).state,
              TransactionState::kCommitted)
        << i;
  }
}

TEST(Contention, ManyThatWaitAreNotSentAgainAndAgain) {
  ShellCluster cluster;
  const std::string alice = AccountOn(ShardId{0});
  const std::string bob = AccountOn(ShardId{1});
  cluster.Fund(alice, 1'000'000);
  cluster.Fund(bob, 0);
  std::vector<Transaction> payments;
  for (int i = 0; i < 5000; ++i) payments.push_back(Payment(absl::StrCat("pay-", i), alice, bob, 1));
  // Nobody is lost, all are slow.
  cluster.FixTimes(absl::Milliseconds(1), absl::Seconds(2));
  std::vector<TransactionResult> results;
  cluster.node(1).Execute(std::move(payments), LogTime{}, cluster.In(1, absl::Seconds(30)),
                          [&](std::vector<TransactionResult> done) { results = std::move(done); });
  ASSERT_TRUE(cluster.RunUntil([&] { return !results.empty(); }));
  for (const TransactionResult& result : results) EXPECT_EQ(result.state, TransactionState::kCommitted);
  EXPECT_LT(cluster.Metric(1, "paxledger_transaction_resubmissions_total"), 4000u);
}

/// Clients that each have one payment under way, to and from one account.
class HotAccount {
 public:
  HotAccount(ShellCluster& cluster, std::string hot) : cluster_(cluster), hot_(std::move(hot)), random_(7) {
    for (int i = 0; i < 16; ++i) {
      others_.push_back(AccountOn(ShardId{static_cast<uint32_t>(i) % ShellCluster::kShards}, 20 + i));
      cluster_.Fund(others_.back(), 100'000);
    }
  }
  void Run(int clients, int payments) {
    left_ = payments;
    for (int i = 0; i < clients; ++i) Next(static_cast<uint32_t>(i) % kDataCentres + 1);
    ASSERT_TRUE(cluster_.RunUntil([&] { return answered_ == payments; }, absl::Seconds(600)));
  }
  /// Of all transactions but the share of 1 in `one_in` that needed the most.
  uint32_t AttemptsOfAllBut(uint64_t one_in) {
    std::vector<uint64_t> needed(16);
    for (uint32_t i = 0; i < needed.size(); ++i) {
      for (uint32_t node = 1; node <= kDataCentres; ++node)
        needed[i] += cluster_.Metric(
            node, absl::StrCat("paxledger_transactions_by_attempts_total{attempts=\"", i + 1, "\"}"));
    }
    uint64_t rest = std::accumulate(needed.begin(), needed.end(), uint64_t{0}) / one_in;
    uint32_t attempts = 16;
    while (attempts > 1 && needed[attempts - 1] <= rest) rest -= needed[--attempts];
    return attempts;
  }
  int committed = 0, refused = 0, contended = 0;

 private:
  void Next(uint32_t via) {
    if (left_ == 0) return;
    const std::string id = absl::StrCat("hot-", left_--);
    const std::string& other = others_[random_.Below(others_.size())];
    const bool in = random_.Chance(2, 5);  // less than is asked for: it stays near its limit
    cluster_.node(via).Execute({Payment(id, in ? other : hot_, in ? hot_ : other, 1 + random_.Below(10))},
                               LogTime{}, cluster_.In(via, absl::Seconds(5)),
                               [this, via](const std::vector<TransactionResult>& results) {
                                 ++answered_;
                                 committed += results[0].state == TransactionState::kCommitted ? 1 : 0;
                                 refused += results[0].state == TransactionState::kRefused ? 1 : 0;
                                 contended += results[0].state == TransactionState::kContended ? 1 : 0;
                                 Next(via);
                               });
  }

  ShellCluster& cluster_;
  std::string hot_;
  Random random_;
  std::vector<std::string> others_;
  int left_ = 0;
  int answered_ = 0;
};

TEST(Contention, AnAccountNearItsLimitNeedsFewAttempts) {
  ShellCluster cluster;
  const std::string hot = AccountOn(ShardId{0});
  cluster.Fund(hot, 20);
  HotAccount clients(cluster, hot);
  clients.Run(64, 6000);
  const uint32_t attempts = clients.AttemptsOfAllBut(100);
  std::printf(
      "one limited account, 64 clients: 99 of 100 transactions need up to %u attempts; committed %d, refused "
      "%d, "
      "contended %d\n",
      attempts, clients.committed, clients.refused, clients.contended);
  EXPECT_LE(attempts, 8u);
  EXPECT_LE(clients.contended,
            6);  // fairness is not promised (rule 7); one in a thousand is told to try again
  EXPECT_EQ(clients.committed + clients.refused + clients.contended, 6000);
  EXPECT_GT(clients.refused, 100);
  EXPECT_GT(cluster.Hits("txn.blocked"), 100u);
}

}  // namespace
}  // namespace paxledger
