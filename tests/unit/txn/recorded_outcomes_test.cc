// An id keeps its first outcome: declines and cancellations (transactions.md rules 21 and 22).
#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger {
namespace {

constexpr ShardId kHome{0};
constexpr ShardId kOther{1};

class RecordedOutcomes : public testing::TestWithParam<uint32_t> {
 protected:
  RecordedOutcomes() {
    cluster_.Fund(alice_, 100);
    cluster_.Fund(bob_, 0);
  }
  TransactionState StateOf(const absl::StatusOr<TransferRead>& read) {
    EXPECT_TRUE(read.ok()) << read.status();
    return read.value_or(TransferRead{}).result.state;
  }
  TransactionState Cancel(const std::string& id) {
    return StateOf(cluster_.Await<TransferRead>([&](auto done) {
      cluster_.node(3).CancelTransaction({"main", id}, cluster_.In(3, absl::Seconds(20)), std::move(done));
    }));
  }
  TransactionResult Refund(std::string id, std::string of, std::optional<Date> on = std::nullopt) {
    FollowUpRequest request;
    request.kind = TransferKind::kReverse;
    request.id = std::move(id);
    request.of = std::move(of);
    request.effective_on = on;
    const absl::StatusOr<FollowUpResult> answer = cluster_.FollowUp(2, std::move(request));
    EXPECT_TRUE(answer.ok()) << answer.status();
    return answer.value_or(FollowUpResult{}).result;
  }
  int64_t Now() { return cluster_.clock(2).WallMicros(); }

  ShellCluster cluster_ = ShellCluster::Newest(GetParam());
  const std::string alice_ = AccountOn(kHome);
  const std::string bob_ = AccountOn(kOther);
  const Transaction payment_ = Payment(IdAt(kHome, "pay"), alice_, bob_, 10);
};
using Cancellations = RecordedOutcomes;
using RecordedDeclines = RecordedOutcomes;
INSTANTIATE_TEST_SUITE_P(NodesPerDataCentre, Cancellations, testing::Values(1U, 2U));
INSTANTIATE_TEST_SUITE_P(NodesPerDataCentre, RecordedDeclines, testing::Values(1U, 2U));

TEST_P(Cancellations, ARequestThatArrivesLaterIsAConflict) {
  EXPECT_EQ(Cancel(payment_.id), TransactionState::kCancelled);
  EXPECT_EQ(cluster_.Execute(1, {payment_}).front().state, TransactionState::kConflict);
  EXPECT_EQ(Cancel(payment_.id), TransactionState::kCancelled);
  EXPECT_EQ(StateOf(cluster_.ReadTransaction(2, payment_.id)), TransactionState::kCancelled);
  EXPECT_EQ(cluster_.Balance(1, bob_), 0);
  EXPECT_TRUE(cluster_.RunUntil([&] { return cluster_.Settled(); }, absl::Seconds(10)));
}

TEST_P(Cancellations, AnOutcomeThatCameFirstIsReturned) {
  cluster_.Execute(1, {payment_});
  cluster_.Pay(1, "too-much", alice_, bob_, 1'000);
  EXPECT_EQ(Cancel(payment_.id), TransactionState::kCommitted);
  EXPECT_EQ(Cancel("too-much"), TransactionState::kRefused);
  EXPECT_EQ(cluster_.Hits("txn.cancellation_recorded"), 0U);
  EXPECT_EQ(cluster_.Balance(1, bob_), 10);
}

TEST_P(Cancellations, ABodyWhoseAttemptWasAbortedDoesNotTryAgain) {
  const PrepareCommand first = PrepareOf(payment_, 1, Now());
  HandTo(cluster_, {kHome}, first);
  ASSERT_TRUE(cluster_.RunUntil([&] { return cluster_.Settled(); }, absl::Seconds(20)));
  EXPECT_EQ(Cancel(payment_.id), TransactionState::kCancelled);
  EXPECT_EQ(cluster_.Execute(1, {payment_}).front().state, TransactionState::kConflict);
  EXPECT_EQ(cluster_.Balance(1, bob_), 0);
}

TEST_P(RecordedDeclines, ARefundOfAHoldUsesUpItsId) {
  Transaction hold = payment_;
  hold.transfers.front().kind = TransferKind::kHold;
  cluster_.Execute(1, {hold});
  EXPECT_EQ(Refund("refund", hold.id).refusal, Outcome::kNotPosted);
  EXPECT_TRUE(Refund("refund", hold.id).replayed);
  EXPECT_EQ(StateOf(cluster_.ReadTransaction(3, "refund")), TransactionState::kRefused);
  EXPECT_EQ(cluster_.Pay(1, "refund", alice_, bob_, 1).state, TransactionState::kConflict);
}

TEST_P(RecordedDeclines, ABookedRefundStaysBookedWhenItsPaymentMovesToALaterDay) {
  cluster_.Execute(1, {payment_});
  const Date today = Calendar{}.DateOf(LogTime{Now()});
  ASSERT_EQ(Refund("refund", payment_.id, today).state, TransactionState::kCommitted);
  const RulesRequest east{"main", Calendar{"East", 0, kDayUs, {{today, -kDayUs}}}};
  ASSERT_TRUE(cluster_
                  .Await<LedgerRules>([&](auto done) {
                    cluster_.node(1).ChangeRules(east, cluster_.In(1, absl::Seconds(5)), std::move(done));
                  })
                  .ok());
  EXPECT_EQ(Refund("refund", payment_.id, today).state, TransactionState::kCommitted);
  EXPECT_EQ(Refund("another", payment_.id, today).refusal, Outcome::kDatedBeforePayment);
}

TEST(RecordedOutcomes, ACommandThatNoShardCouldDecodeIsRejected) {
  ShellCluster cluster = ShellCluster::Newest();
  cluster.Fund("alice", 10);
  cluster.Open("shop");
  EXPECT_EQ(cluster.Pay(1, "pay", "alice", "shop", 0).state, TransactionState::kInvalid);
  EXPECT_EQ(cluster.Pay(1, "pay", "alice", "shop", 1).state, TransactionState::kCommitted);
}

}  // namespace
}  // namespace paxledger
