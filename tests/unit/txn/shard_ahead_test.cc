// Reads on a shard whose time is ahead of the wall clock, and times just ahead of a node's clock (transactions.md rule 19).
#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "replication/core/limits.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/shard/placement.h"
#include "txn/shard/tables/closed_period.h"

namespace paxledger {
namespace {

constexpr int64_t kDayUs = int64_t{86'400} * 1'000'000;
constexpr uint32_t kAllTypes = (2U << static_cast<int>(kLastEventType)) - 1;
constexpr uint32_t kAllButApprovals = (1U << static_cast<int>(EventType::kApprovalRequested)) - 1;

std::string LedgerOn(ShardId shard) {
  for (int n = 0;; ++n) {
    std::string name = TogetherName(absl::StrCat("shop", n), ShellCluster::kShards);
    if (ShardsOfLedger(name, ShellCluster::kShards).front() == shard) return name;
  }
}

/// Ledger `main` is spread. Ledger `shop` stays together on the shard that is ahead, which is not the shard of closed periods.
class ShardAhead : public testing::TestWithParam<uint32_t> {
 protected:
  explicit ShardAhead(uint32_t level = kLevelMax)
      : cluster_(1, GetParam(), ShellCluster::Founders::kAll, kShards, {}, level) {
    for (const char* id : {"till", "bank"}) {
      OpenAccountRequest open{{shop_, id}, {}};
      open.spec.asset = "USD/2";
      std::optional<std::vector<OpenAccountResult>> opened;
      cluster_.node(1).OpenAccounts({open}, Soon(),
                                    [&](std::vector<OpenAccountResult> r) { opened = std::move(r); });
      EXPECT_TRUE(cluster_.RunUntil([&] { return opened.has_value(); }));
    }
    cluster_.Fund(AccountOn(kAhead, 0), 100);
    cluster_.Open(AccountOn(kAhead, 1));
    EXPECT_TRUE(cluster_.RunUntil([&] { return cluster_.Settled(); }));
    HandTo(cluster_, {kAhead}, CloseCommand{LogTime{Now().value + 10 * kDayUs}});
    Transaction sale = Payment("sale", "bank", "till", 5);
    sale.ledger = shop_;
    sold_at_ = cluster_.Execute(1, {sale}).front().committed_at;
  }

  LogTime Now() { return LogTime{cluster_.clock(1).WallMicros()}; }
  Deadline Soon() { return cluster_.In(1, absl::Seconds(5)); }
  template <class Result, class... Parameters, class... Arguments>
  absl::StatusOr<Result> Ask(void (Node::*function)(Parameters...), Arguments... arguments) {
    std::optional<absl::StatusOr<Result>> result;
    (cluster_.node(1).*function)(arguments..., [&](absl::StatusOr<Result> r) { result = std::move(r); });
    Check(cluster_.RunUntil([&] { return result.has_value(); }), "every call is answered");
    return *std::move(result);
  }
  absl::StatusOr<TrialBalance> BalanceOf(std::string ledger, std::optional<LogTime> at = std::nullopt) {
    return Ask<TrialBalance>(&Node::ReadTrialBalance, std::move(ledger), at, Soon());
  }
  absl::StatusOr<EventsPage> SpanOf(std::string ledger, LogTime after, uint32_t types = kAllButApprovals) {
    const EventsRequest request{std::move(ledger), {}, {}, 100, Soon(), {types, ""}, EventSpan{after}};
    return Ask<EventsPage>(&Node::ReadEvents, request);
  }
  void SetClocks(int64_t offset_us) {
    for (uint32_t id = 1; id <= cluster_.nodes(); ++id) {
      cluster_.clock(id).set_offset_us(offset_us);
      cluster_.guarded_clock(id).Accept();
    }
  }
  size_t ShardsAhead() {
    cluster_.RunFor(absl::Milliseconds(100));
    size_t count = 0;
    for (uint32_t shard = 0; shard < kShards; ++shard)
      count += cluster_.MachineOf(ShardId{shard}).clock().value > Now().value + kDayUs ? 1 : 0;
    return count;
  }
  /// A hold changes no statement.
  void ExpectAHoldAheadInTheSnapshot() {
    Transaction hold = Payment(IdAt(kAhead, "held"), AccountOn(kAhead, 0), AccountOn(kAhead, 1), 30);
    hold.transfers.front().kind = TransferKind::kHold;
    const LogTime held_at = cluster_.Execute(1, {hold}).front().committed_at;
    ASSERT_GE(held_at, sold_at_);
    const absl::StatusOr<TrialBalance> balance = BalanceOf("main");
    ASSERT_TRUE(balance.ok()) << balance.status();
    EXPECT_GE(balance->at, held_at);
  }
  /// Its accounts are on the shard that is ahead.
  Transaction ScheduledTransfer(ShardId home) {
    Transaction rent = Payment(IdAt(home, "rent"), AccountOn(kAhead, 0), AccountOn(kAhead, 1), 30);
    rent.transfers.front().kind = TransferKind::kPlan;
    rent.transfers.front().extras.Edit().execute_on = Calendar{}.DateOf(LogTime{sold_at_.value + 2 * kDayUs});
    return rent;
  }
  LogTime SnapshotTimeOfMain() { return BalanceOf("main").value_or(TrialBalance{}).at; }

  static constexpr uint32_t kShards = ShellCluster::kShards;
  static constexpr ShardId kAhead{2};
  ShellCluster cluster_;
  const std::string shop_ = LedgerOn(kAhead);
  LogTime sold_at_;
};
INSTANTIATE_TEST_SUITE_P(NodesPerDataCentre, ShardAhead, testing::Values(1u, 2u));

TEST_P(ShardAhead, ALedgerOnItIsReadWithoutMovingOtherShards) {
  for (const std::optional<LogTime> at : {std::optional<LogTime>(), std::optional(sold_at_)}) {
    const absl::StatusOr<TrialBalance> balance = BalanceOf(shop_, at);
    ASSERT_TRUE(balance.ok()) << balance.status();
    EXPECT_EQ(balance->assets.at(0).debits_posted, 5);
    const absl::StatusOr<TrialBalance> moment = Ask<TrialBalance>(&Node::ReadMoment, shop_, at, Soon());
    ASSERT_TRUE(moment.ok()) << moment.status();
    EXPECT_GE(moment->at, sold_at_);
  }
  EXPECT_TRUE(
      Ask<AccountRead>(&Node::ReadAccount, LedgerKey{shop_, "till"}, ReadMode::kStrong, sold_at_, Soon())
          .ok());
  DaysRequest days;
  days.of = DaysRequest::Of::kAssets;
  days.ledger = shop_;
  days.through = kDateMax;
  const absl::StatusOr<DaysPage> by_day = Ask<DaysPage>(&Node::ReadDays, days, Soon());
  ASSERT_TRUE(by_day.ok()) << by_day.status();
  EXPECT_EQ(by_day->assets.at(0).credits_posted, 5);
  const absl::StatusOr<EventsPage> span = SpanOf(shop_, LogTime{});
  ASSERT_TRUE(span.ok()) << span.status();
  EXPECT_EQ(span->events.size(), 1u);
  EXPECT_EQ(ShardsAhead(), 1u);
}

TEST_P(ShardAhead, ASpreadLedgerMovesItsShardsOnlyOnceItHasDataAhead) {
  absl::StatusOr<TrialBalance> balance = BalanceOf("main");
  ASSERT_TRUE(balance.ok()) << balance.status();
  EXPECT_EQ(balance->assets.at(0).debits_posted, 100);
  EXPECT_TRUE(SpanOf("main", LogTime{}).ok());
  EXPECT_EQ(BalanceOf("main", sold_at_).status().code(), absl::StatusCode::kInvalidArgument);
  EXPECT_EQ(ShardsAhead(), 1u);

  cluster_.Pay(1, IdAt(kAhead, "local"), AccountOn(kAhead, 0), AccountOn(kAhead, 1), 30);
  EXPECT_EQ(ShardsAhead(), 1u);
  balance = BalanceOf("main");
  ASSERT_TRUE(balance.ok()) << balance.status();
  EXPECT_EQ(balance->assets.at(0).debits_posted, 130);
  EXPECT_EQ(ShardsAhead(), kShards);
}

// Seed 1020975970000020.
TEST_P(ShardAhead, ASnapshotOfASpreadLedgerIncludesAHoldAhead) { ExpectAHoldAheadInTheSnapshot(); }

// Seed 1786302105000098.
TEST_P(ShardAhead, ASnapshotIncludesAScheduledTransferAfterManyEventsOfAnotherLedger) {
  for (int batch = 0; batch < 3; ++batch) {
    std::vector<Transaction> sales;
    for (int i = 0; i < 700; ++i)
      sales.emplace_back(Payment(absl::StrCat("sale-", batch, "-", i), "bank", "till", 1)).ledger = shop_;
    ASSERT_EQ(cluster_.Execute(1, std::move(sales)).back().state, TransactionState::kCommitted);
    if (batch == 0) ASSERT_TRUE(BalanceOf("main").ok());
  }
  EXPECT_EQ(ShardsAhead(), 1u);
  const LogTime scheduled_at = cluster_.Execute(1, {ScheduledTransfer(kAhead)}).front().committed_at;
  ASSERT_GT(scheduled_at, sold_at_);
  EXPECT_GE(SnapshotTimeOfMain(), scheduled_at);
  EXPECT_GE(SnapshotTimeOfMain(), scheduled_at) << "the second read continues the first one's scan";
}

TEST_P(ShardAhead, ASnapshotIncludesAScheduledTransferThatItsHomeHasNotFinished) {
  const ShardId home{1};
  const Transaction rent = ScheduledTransfer(home);
  HandTo(cluster_, {home, kAhead}, PrepareOf(rent, 1, sold_at_.value + kDayUs));
  const Vote vote = cluster_.MachineOf(kAhead).FindVote(TryOf(rent, 1)).value_or(Vote{});
  ASSERT_EQ(vote.kind, VoteKind::kPrepared);
  ASSERT_GT(vote.at, sold_at_);
  EXPECT_GE(SnapshotTimeOfMain(), vote.at);
}

TEST_P(ShardAhead, ASnapshotIncludesTheExpiryOfAnEarlierHold) {
  const ShardId shard{1};
  cluster_.Open(AccountOn(shard, 0), LimitRule::kNone);
  cluster_.Open(AccountOn(shard, 1));
  Transaction hold = Payment(IdAt(shard, "held"), AccountOn(shard, 0), AccountOn(shard, 1), 30);
  hold.transfers.front().kind = TransferKind::kHold;
  hold.transfers.front().timeout_us = 2'000'000;
  const TransactionResult held = cluster_.Execute(1, {hold}).front();
  ASSERT_EQ(held.state, TransactionState::kCommitted);
  ASSERT_LT(held.committed_at, sold_at_);
  HandTo(cluster_, {shard}, CloseCommand{sold_at_});
  ASSERT_TRUE(
      cluster_.RunUntil([&] { return cluster_.MachineOf(shard).open_holds() == 0 && cluster_.Settled(); }));
  EXPECT_GT(SnapshotTimeOfMain(), sold_at_);
}

class ShardAheadAtLevel6 : public ShardAhead {
 protected:
  ShardAheadAtLevel6() : ShardAhead(6) {}
};
INSTANTIATE_TEST_SUITE_P(NodesPerDataCentre, ShardAheadAtLevel6, testing::Values(1u));

TEST_P(ShardAheadAtLevel6, ASnapshotOfASpreadLedgerIncludesAHoldAhead) { ExpectAHoldAheadInTheSnapshot(); }

TEST_P(ShardAhead, OnlyTimesThatAShardHasReachedAreValid) {
  const LogTime later{sold_at_.value + kDayUs};
  EXPECT_TRUE(*Ask<bool>(&Node::AwaitTime, sold_at_, Soon()));
  EXPECT_FALSE(*Ask<bool>(&Node::AwaitTime, later, Soon()));
  EXPECT_EQ(BalanceOf(shop_, later).status().code(), absl::StatusCode::kInvalidArgument);
  const LedgerKey elsewhere{"main", AccountOn(ShardId{1})};
  EXPECT_EQ(
      Ask<AccountRead>(&Node::ReadAccount, elsewhere, ReadMode::kStrong, sold_at_, Soon()).status().code(),
      absl::StatusCode::kInvalidArgument);
  EXPECT_EQ(ShardsAhead(), 1u);
}

TEST_P(ShardAhead, AClosedPeriodIsAnEventAfterThoseThatWereRead) {
  const absl::StatusOr<EventsPage> before = SpanOf(shop_, LogTime{});
  ASSERT_TRUE(before.ok()) << before.status();
  const CloseRequest close{shop_, Calendar{}.DateOf(LogTime{Now().value - 2 * kDayUs})};
  const absl::StatusOr<CloseResult> closed = Ask<CloseResult>(&Node::ClosePeriod, close, Soon());
  ASSERT_TRUE(closed.ok()) << closed.status();
  EXPECT_EQ(closed->state, CloseResult::State::kClosed);
  EXPECT_EQ(ShardsAhead(), 2u);
  const absl::StatusOr<EventsPage> after = SpanOf(shop_, before->until);
  ASSERT_TRUE(after.ok()) << after.status();
  ASSERT_EQ(after->events.size(), 1u);
  EXPECT_EQ(after->events.front().notice->type, EventType::kPeriodClosed);
}

TEST_P(ShardAhead, NoApprovalCanFallIntoASpanThatWasRead) {
  const absl::StatusOr<EventsPage> span = SpanOf(shop_, LogTime{}, kAllTypes);
  ASSERT_TRUE(span.ok()) << span.status();
  EXPECT_EQ(span->events.size(), 1U);
  cluster_.RunFor(absl::Milliseconds(100));
  EXPECT_GE(cluster_.MachineOf(ShardId{0}).clock(), span->until);
}

TEST_P(ShardAhead, TheReportOfAnotherLedgerWaitsForIt) {
  const CloseRequest close{LedgerOn(ShardId{1}), Calendar{}.DateOf(LogTime{Now().value - 2 * kDayUs})};
  EXPECT_EQ(Ask<CloseResult>(&Node::ClosePeriod, close, Soon())->state, CloseResult::State::kClosing);
  EXPECT_EQ(ShardsAhead(), 1u);
  SetClocks(10 * kDayUs);
  EXPECT_EQ(Ask<CloseResult>(&Node::ClosePeriod, close, Soon())->state, CloseResult::State::kClosed);
}

TEST_P(ShardAhead, ATimeWithinTheAllowedSkewIsWaitedFor) {
  const LogTime soon{Now().value + limits::kClockSkewMaxUs};
  EXPECT_EQ(Ask<bool>(&Node::AwaitTime, soon, cluster_.In(1, absl::Milliseconds(100))).status().code(),
            absl::StatusCode::kDeadlineExceeded);
  EXPECT_TRUE(*Ask<bool>(&Node::AwaitTime, soon, Soon()));
  EXPECT_GE(Now(), soon);
}

TEST_P(ShardAhead, SoIsTheEndOfAPeriod) {
  const Date day = Calendar{}.DateOf(LogTime{sold_at_.value + kDayUs});
  SetClocks(Calendar{}.EndOf(day).value - Now().value - 2 * limits::kClockSkewMaxUs);
  const CloseRequest close{shop_, day};
  EXPECT_EQ(Ask<CloseResult>(&Node::ClosePeriod, close, Soon())->state, CloseResult::State::kNotOver);
  cluster_.RunFor(absl::Microseconds(limits::kClockSkewMaxUs));
  EXPECT_EQ(Ask<CloseResult>(&Node::ClosePeriod, close, Soon())->state, CloseResult::State::kClosed);
}

}  // namespace
}  // namespace paxledger
