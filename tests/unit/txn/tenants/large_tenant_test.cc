// Large pages, large transactions and many holds give the same results as small ones, without a long turn of the event loop.
#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/read/account_slices.h"

namespace paxledger {
namespace {

class LargeTenant : public testing::Test {
 protected:
  static constexpr ShardId kShard{0};

  LargeTenant() {
    cluster_.Fund(payer_, 1'000'000);
    cluster_.Fund(payee_, 0);
  }
  Deadline Soon() { return cluster_.In(1, absl::Seconds(20)); }
  void Commit(std::vector<Transaction> transactions) {
    for (const TransactionResult& result : cluster_.Execute(1, std::move(transactions)))
      ASSERT_EQ(result.state, TransactionState::kCommitted);
  }
  /// Their notices are due after a minute.
  void Hold(int count) {
    std::vector<Transaction> holds;
    while (count-- > 0) {
      Transfer& hold = holds.emplace_back(Payment(HoldId(count), payer_, payee_, 10)).transfers.front();
      hold.kind = TransferKind::kHold;
      hold.timeout_us = 3'600'000'000;
      hold.extras.Edit().notice_us = hold.timeout_us - 60'000'000;
    }
    Commit(std::move(holds));
  }
  Transaction PayLegs(size_t legs) {
    Transaction payroll = Payment(IdAt(kShard, "payroll"), payer_, payee_, 1);
    payroll.transfers.assign(legs, Transfer(payroll.transfers.front()));
    for (size_t i = 0; i < legs; ++i) payroll.transfers[i].id = absl::StrCat(payroll.id, "~", i);
    Commit({payroll});
    return payroll;
  }
  static std::string HoldId(int n) { return IdAt(kShard, absl::StrCat("hold", n, "-")); }
  void FollowUp(TransferKind kind, std::string of) {
    FollowUpRequest request;
    request.kind = kind;
    request.of = std::move(of);
    ASSERT_EQ(cluster_.FollowUp(1, request).value().result.state, TransactionState::kCommitted);
  }
  /// The node then has nothing in memory that it can read from its disk.
  void CheckpointAndRestart() {
    uint32_t written = 0;
    for (uint32_t shard = 0; shard < ShellCluster::kShards; ++shard)
      cluster_.node(1).machine(ShardId{shard}).Checkpoint([&] { ++written; });
    ASSERT_TRUE(cluster_.RunUntil([&] { return written == ShellCluster::kShards; }));
    cluster_.Kill(1);
    cluster_.StartNode(1);
    cluster_.RunFor(absl::Seconds(5));
  }
  /// Returns the most rows that node 1 read in one turn while `work` ran, if every slice is over at once.
  template <class Work>
  uint64_t LongestTurn(Work work) {
    uint64_t before = cluster_.disk(1).rows_read();
    uint64_t most = 0;
    cluster_.strand(1).set_checks_per_slice(1);
    cluster_.strand(1).set_after_work([&] {
      const uint64_t now = cluster_.disk(1).rows_read();
      most = std::max(most, now - std::exchange(before, now));
    });
    work();
    cluster_.strand(1).set_after_work([] {});
    return most;
  }
  std::multiset<std::string> ExpiringHolds(uint32_t via) {
    std::multiset<std::string> holds;
    EventsRequest request{"main", EventsRequest::Start::kOldest, {}, 1000, {}, {EventFilter::kAllTypes, ""}};
    for (bool more = true; more;) {
      const EventsPage page = cluster_.ReadEvents(via, request).value();
      for (const CommittedEvent& event : page.events) {
        if (event.notice.any()) holds.insert(event.notice->id);
      }
      request.start = EventsRequest::Start::kPositions;
      request.from = page.next;
      more = page.has_more;
    }
    return holds;
  }

  ShellCluster cluster_ = ShellCluster::Newest();
  const std::string payer_ = AccountOn(kShard);
  const std::string payee_ = AccountOn(kShard, 1);
};

TEST_F(LargeTenant, APageOfAccountsIsMergedInSlices) {
  std::vector<OpenAccountRequest> requests(3000);
  for (size_t i = 0; i < requests.size(); ++i) {
    requests[i].key = {"main", absl::StrCat("many-", 1000 + i)};
    requests[i].spec.asset = "USD/2";
  }
  const auto open = [&](auto done) { cluster_.node(1).OpenAccounts(requests, Soon(), done); };
  ASSERT_TRUE(cluster_.Await<std::vector<OpenAccountResult>>(open).ok());
  const auto list = [&] {
    const AccountPage page = cluster_.List(1, "many-", 1000).value();
    ASSERT_EQ(page.accounts.size(), 1000U);
    EXPECT_TRUE(page.has_more);
    for (size_t i = 0; i < page.accounts.size(); ++i) ASSERT_EQ(page.accounts[i].key, requests[i].key);
  };
  list();
  CheckpointAndRestart();
  EXPECT_EQ(LongestTurn(list), AccountSlices::kSliceAccounts);
  EXPECT_FALSE(cluster_.List(1, "many-3", 1000).value().has_more);
}

TEST_F(LargeTenant, AStatementIsReadInSlices) {
  for (int n = 0; n < 300; ++n) Commit({Payment(IdAt(kShard, absl::StrCat("t", n, "-")), payer_, payee_, 1)});
  CheckpointAndRestart();
  StatementRequest request;
  request.account = {"main", payee_};
  request.limit = 1000;
  EXPECT_LT(LongestTurn([&] { EXPECT_EQ(cluster_.ReadStatement(1, request).value().lines.size(), 300U); }),
            100U);
}

TEST_F(LargeTenant, TheStatusOfAThousandLegsNeedsNoReadForEach) {
  const Transaction payroll = PayLegs(1000);
  FollowUp(TransferKind::kReverse, payroll.id + "~7");
  CheckpointAndRestart();
  FollowUp(TransferKind::kReverse, payroll.id + "~700");
  TransferRead read;
  EXPECT_LT(LongestTurn([&] { read = cluster_.ReadTransaction(1, payroll.id).value(); }), 100U);
  ASSERT_EQ(read.follow_ups.size(), 1000U);
  for (size_t i = 0; i < read.follow_ups.size(); ++i)
    EXPECT_EQ(read.follow_ups[i].has_value(), i == 7 || i == 700) << i;
}

TEST_F(LargeTenant, AScanOfLegsFindsTheSameAsLookups) {
  const std::string id = PayLegs(12).id;
  FollowUp(TransferKind::kReverse, id + "~10");
  const TransferRead looked_up = cluster_.ReadTransaction(1, id).value();
  Marks::installed()->set_faults_per_thousand(990);
  EXPECT_TRUE(cluster_.ReadTransaction(1, id).value().follow_ups == looked_up.follow_ups);
  EXPECT_EQ(cluster_.Hits("txn.few_legs_scanned"), 1U);
}

TEST_F(LargeTenant, ANewSpendingLimitCountsHoldsWithoutReadingThem) {
  Hold(500);
  FollowUp(TransferKind::kVoid, HoldId(1));
  CheckpointAndRestart();
  FollowUp(TransferKind::kVoid, HoldId(2));
  const auto limit = [](AccountSettings& settings) { settings.extras.Edit().spending.day = 5000; };
  EXPECT_LT(LongestTurn([&] { EXPECT_TRUE(cluster_.Change(1, payer_, limit).ok()); }), 100U);
  EXPECT_EQ(cluster_.Pay(1, "too-much", payer_, payee_, 21).refusal, Outcome::kSpendingLimitExceeded);
  EXPECT_EQ(cluster_.Pay(1, "the-rest", payer_, payee_, 20).state, TransactionState::kCommitted);
}

TEST_F(LargeTenant, NoticesThatPiledUpTakeSeveralEntriesAndComeOnce) {
  constexpr int kHolds = 4000;
  Hold(kHolds);
  for (const uint32_t node : {1U, 2U, 3U}) cluster_.Kill(node);
  cluster_.RunFor(absl::Minutes(2));
  for (const uint32_t node : {1U, 2U, 3U}) cluster_.StartNode(node);
  ASSERT_TRUE(cluster_.RunUntil([&] {
    return cluster_.node(1).replica().Status(kShard).chosen != LogIndex{} &&
           !cluster_.node(1).machine(kShard).holds().notice_backlog().empty();
  }));
  CheckpointAndRestart();
  std::multiset<std::string> expected;
  for (int n = 0; n < kHolds; ++n) expected.insert(HoldId(n));
  for (const uint32_t node : {1U, 2U}) EXPECT_TRUE(ExpiringHolds(node) == expected) << node;
}

}  // namespace
}  // namespace paxledger
