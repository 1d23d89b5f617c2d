// Scheduled transfers and spending windows across a change of calendar, and the closing of an account (corrections.md rules 4, 7, 12, 17).
#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <utility>

#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger {
namespace {

constexpr int64_t kShortDayUs = 48'000'000;

/// Days of 48 s; today has just begun.
class ShortDays : public testing::Test {
 protected:
  ShortDays() {
    SetDayBegin(begin_us_);
    cluster_.Fund(alice_, 1'000);
    cluster_.Fund(bob_, 0);
  }
  int64_t Now() { return cluster_.clock(1).WallMicros(); }
  void SetDayBegin(int64_t today_begins_us) {
    const RulesRequest request{
        "main", Calendar{"Test", 0, kShortDayUs, {{kToday, today_begins_us - kToday.value * kShortDayUs}}}};
    const absl::StatusOr<LedgerRules> rules = cluster_.Await<LedgerRules>([&](auto done) {
      cluster_.node(1).ChangeRules(request, cluster_.In(1, absl::Seconds(5)), std::move(done));
    });
    EXPECT_TRUE(rules.ok()) << rules.status();
  }
  void ScheduleForTomorrow() {
    Transaction plan = Payment("rent", alice_, bob_, 10);
    plan.transfers.front().kind = TransferKind::kPlan;
    plan.transfers.front().extras.Edit().execute_on = Next(kToday);
    EXPECT_EQ(cluster_.Execute(2, {plan}).front().state, TransactionState::kCommitted);
  }
  FollowUp Rent() {
    const TransferRead read = cluster_.ReadTransaction(3, "rent").value_or(TransferRead{});
    return read.follow_ups.empty() ? FollowUp{} : read.follow_ups.front().value_or(FollowUp{});
  }
  void Hold(std::string id, Amount amount) {
    Transaction hold = Payment(std::move(id), alice_, bob_, amount);
    hold.transfers.front().kind = TransferKind::kHold;
    ASSERT_EQ(cluster_.Execute(2, {hold}).front().state, TransactionState::kCommitted);
  }
  void Void(std::string id) {
    FollowUpRequest request;
    request.kind = TransferKind::kVoid;
    request.of = std::move(id);
    ASSERT_TRUE(cluster_.FollowUp(2, request).ok());
  }
  void LimitDayTo100() {
    const auto limit = [](AccountSettings& settings) { settings.extras.Edit().spending.day = 100; };
    ASSERT_TRUE(cluster_.Change(1, alice_, limit).ok());
  }
  void SpendTheRest(const std::string& id, Amount rest) {
    EXPECT_EQ(cluster_.Pay(3, id + "-over", alice_, bob_, rest + 1).refusal, Outcome::kSpendingLimitExceeded)
        << id;
    EXPECT_EQ(cluster_.Pay(3, id, alice_, bob_, rest).state, TransactionState::kCommitted) << id;
  }
  ChangeAccountResult CloseBob() {
    return cluster_.Change(1, bob_, [](AccountSettings& settings) { settings.closed = true; })
        .value_or(ChangeAccountResult{});
  }

  static constexpr Date kToday{20'000};
  ShellCluster cluster_ = ShellCluster::Newest();
  const int64_t begin_us_ = Now();
  const std::string alice_ = AccountOn(ShardId{0});
  const std::string bob_ = AccountOn(ShardId{1});
};
using ScheduledTransfers = ShortDays;
using DailyLimit = ShortDays;

TEST_F(ScheduledTransfers, ArePaidWhenTheirDayBeginsByTheNewCalendar) {
  ScheduleForTomorrow();
  EXPECT_EQ(Rent().plan.due_at.value, begin_us_ + kShortDayUs);
  SetDayBegin(begin_us_ - 40'000'000);
  EXPECT_EQ(Rent().plan.due_at.value, begin_us_ + 8'000'000);
  EXPECT_GE(cluster_.Hits("plan.rescheduled"), 1U);
  EXPECT_EQ(Rent().status, FollowUpStatus::kPlanned);
  cluster_.RunFor(absl::Seconds(10));
  EXPECT_EQ(Rent().status, FollowUpStatus::kExecuted);
  EXPECT_EQ(cluster_.Balance(1, bob_), 10);
}

TEST_F(ScheduledTransfers, LapseIfTheClusterWasDownForTheirWholeDay) {
  ScheduleForTomorrow();
  for (uint32_t node = 1; node <= 3; ++node) cluster_.Kill(node);
  cluster_.RunFor(absl::Microseconds(2 * kShortDayUs));
  for (uint32_t node = 1; node <= 3; ++node) cluster_.StartNode(node);
  cluster_.RunFor(absl::Seconds(10));
  EXPECT_EQ(Rent().status, FollowUpStatus::kLapsed);
  EXPECT_GE(cluster_.Hits("plan.too_late"), 1U);
  EXPECT_EQ(cluster_.Balance(1, bob_), 0);
}

TEST_F(ScheduledTransfers, KeepTheAccountThatTheyCreditOpen) {
  ScheduleForTomorrow();
  const ChangeAccountResult declined = CloseBob();
  EXPECT_EQ(declined.refusal, Outcome::kAccountNotEmpty);
  EXPECT_EQ(declined.open_plan.value_or(LedgerKey{}).id, "rent");
  EXPECT_EQ(cluster_.Hits("plan.keeps_account_open"), 1U);
  Void("rent");
  EXPECT_TRUE(CloseBob().account.closed);
}

TEST_F(ScheduledTransfers, HaveADryRunRightAfterADeclinedClosing) {
  ASSERT_EQ(cluster_.Pay(1, "gift", alice_, bob_, 5).state, TransactionState::kCommitted);
  ASSERT_EQ(CloseBob().refusal, Outcome::kAccountNotEmpty);
  Transaction plan = Payment("rent", alice_, bob_, 10);
  plan.transfers.front().kind = TransferKind::kPlan;
  plan.transfers.front().extras.Edit().execute_on = Next(kToday);
  EXPECT_EQ(cluster_.TryOut(2, plan).value_or(TransactionResult{}).state, TransactionState::kCommitted);
}

TEST_F(DailyLimit, StartsAgainForADryRunOnAnIdleShard) {
  LimitDayTo100();
  ASSERT_EQ(cluster_.Pay(1, "all", alice_, bob_, 100).state, TransactionState::kCommitted);
  cluster_.RunFor(absl::Microseconds(begin_us_ + kShortDayUs + 10'000 - Now()));
  EXPECT_EQ(cluster_.TryOut(2, Payment("next", alice_, bob_, 100)).value_or(TransactionResult{}).state,
            TransactionState::kCommitted);
}

TEST_F(DailyLimit, CountsWhatTheNewDayContains) {
  LimitDayTo100();
  EXPECT_EQ(cluster_.Pay(1, "early", alice_, bob_, 60).state, TransactionState::kCommitted);
  cluster_.RunFor(absl::Seconds(10));
  EXPECT_EQ(cluster_.Pay(2, "late", alice_, bob_, 30).state, TransactionState::kCommitted);
  SetDayBegin(begin_us_ + 5'000'000);  // between the two
  EXPECT_EQ(cluster_.Pay(3, "too-much", alice_, bob_, 71).refusal, Outcome::kSpendingLimitExceeded);
  EXPECT_EQ(cluster_.Pay(3, "fits", alice_, bob_, 70).state, TransactionState::kCommitted);
  EXPECT_GE(cluster_.Hits("limit.window_recounted"), 1U);
  SetDayBegin(begin_us_ - 5'000'000);  // before all three
  EXPECT_EQ(cluster_.Pay(1, "over", alice_, bob_, 1).refusal, Outcome::kSpendingLimitExceeded);
}

TEST_F(DailyLimit, FreesAnOlderHoldOnlyOnTheDayThatCountedIt) {
  Hold("hotel", 30);
  Hold("car", 20);
  cluster_.RunFor(absl::Microseconds(kShortDayUs));
  LimitDayTo100();
  SpendTheRest("beside-holds", 50);
  bool is_written = false;
  cluster_.node(3).machine(ShardId{0}).Checkpoint([&] { is_written = true; });
  ASSERT_TRUE(cluster_.RunUntil([&] { return is_written; }));
  cluster_.Kill(3);
  cluster_.StartNode(3);
  cluster_.RunFor(absl::Seconds(5));
  Void("hotel");
  SpendTheRest("freed", 30);
  cluster_.RunFor(absl::Microseconds(kShortDayUs));
  ASSERT_EQ(cluster_.Pay(1, "next-day", alice_, bob_, 90).state, TransactionState::kCommitted);
  Void("car");
  SpendTheRest("not-freed", 10);
}

TEST_F(DailyLimit, DoesNotCountAPendingRefundFromBeforeTheLimit) {
  ASSERT_EQ(cluster_.Pay(1, "funds", "world", bob_, 20).state, TransactionState::kCommitted);
  ASSERT_EQ(cluster_.Pay(1, "in", bob_, alice_, 20).state, TransactionState::kCommitted);
  FollowUpRequest refund;
  refund.kind = TransferKind::kReverse;
  refund.of = "in";
  refund.id = "back";
  refund.amount = 20;
  refund.pending = true;
  ASSERT_TRUE(cluster_.FollowUp(2, refund).ok());
  ASSERT_EQ(cluster_.ReadTransaction(3, "back")->follow_ups.at(0).value_or(FollowUp{}).remaining, 20U);
  LimitDayTo100();
  SpendTheRest("beside-refund", 100);
  Void("back");
  EXPECT_EQ(cluster_.Pay(1, "over", alice_, bob_, 1).refusal, Outcome::kSpendingLimitExceeded);
}

TEST_F(DailyLimit, FreesAnOlderHoldAfterTheCalendarChanged) {
  LimitDayTo100();
  Hold("hotel", 30);
  cluster_.RunFor(absl::Seconds(10));
  SetDayBegin(begin_us_ + 5'000'000);
  SpendTheRest("beside-hold", 70);
  Void("hotel");
  SpendTheRest("freed", 30);
}

TEST_F(DailyLimit, DoesNotCountARefundPaidAfterTheCalendarChanged) {
  LimitDayTo100();
  EXPECT_EQ(cluster_.Pay(1, "out", alice_, bob_, 60).state, TransactionState::kCommitted);
  EXPECT_EQ(cluster_.Pay(1, "in", bob_, alice_, 20).state, TransactionState::kCommitted);
  SetDayBegin(begin_us_ - 5'000'000);
  FollowUpRequest refund;
  refund.kind = TransferKind::kReverse;
  refund.of = "in";
  ASSERT_TRUE(cluster_.FollowUp(2, refund).ok());
  ASSERT_EQ(cluster_.Balance(1, bob_), 60);
  EXPECT_EQ(cluster_.Pay(3, "too-much", alice_, bob_, 41).refusal, Outcome::kSpendingLimitExceeded);
  EXPECT_EQ(cluster_.Pay(3, "fits", alice_, bob_, 40).state, TransactionState::kCommitted);
}

}  // namespace

}  // namespace paxledger
