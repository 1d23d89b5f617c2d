// Refunds in parts, plans, gates and limits on spending as one shard of several judges them (corrections.md rules 1 to 12).
#include <gtest/gtest.h>

#include <string>

#include "base/mark.h"
#include "tests/unit/txn/shard/test_shard.h"

namespace paxledger {
namespace {

constexpr uint32_t kShards = 2;
constexpr ShardId kHere{0};
constexpr int64_t kHourUs = kDayUs / 24;

class CorrectionsOnAShard : public testing::Test {
 protected:
  CorrectionsOnAShard() : shard(kHere, kShards) {
    Marks::Install(&marks);
    AccountSpec with_limit = Unlimited();
    with_limit.extras.Edit().spending.day = 100;
    shard.Apply({Open(payer, Unlimited()), Open(shop, Unlimited()), Open(careful, with_limit)}, 1000);
  }
  ~CorrectionsOnAShard() override { Marks::Install(nullptr); }

  static Transaction Homed(const std::string& stem, const std::string& debit, const std::string& credit,
                           Amount amount, TransferKind kind = TransferKind::kMove) {
    Transaction body = Pay(PlacedTransactionId(stem, kHere), debit, credit, amount);
    body.transfers.front().kind = kind;
    return body;
  }
  /// `amount` 0: the rest.
  static Transaction PartOf(const Transaction& payment, const std::string& stem, Amount amount) {
    const Transfer& paid = payment.transfers.front();
    Transaction body = Homed(stem, paid.credit_account, paid.debit_account, amount, TransferKind::kReverse);
    body.transfers.front().of = payment.id;
    body.transfers.front().extras.Edit().paid = paid.amount;
    return body;
  }
  Transaction Dated(const std::string& stem, int32_t day) const {
    Transaction body = Homed(stem, payer, shop, 1);
    body.transfers.front().extras.Edit().effective_on = Date{day};
    return body;
  }
  Decision Run(const Transaction& body, int64_t at_us = 0) {
    return shard.Say(Execute(body), at_us).finished;
  }
  void Close(uint64_t version, int32_t day, int64_t at_us) {
    shard.Apply({SetRulesCommand{"main", {version, {}, Date{day}, {}}}}, at_us);
  }
  void Restart() {
    shard.CheckpointNow();
    shard.Crash();
    shard.Replay();
  }
  bool Met(const std::string& mark) const { return marks.hits().contains(mark); }

  Marks marks{1};
  TestShard shard;
  const std::string payer = AccountOn(kHere, kShards, "payer");
  const std::string shop = AccountOn(kHere, kShards, "shop");
  const std::string careful = AccountOn(kHere, kShards, "careful");
  const std::string far = AccountOn(ShardId{1}, kShards, "far");
};

TEST_F(CorrectionsOnAShard, PartsAddUpToWhatWasPaidAndARefusalKeepsItsFigures) {
  const Transaction payment = Homed("pay", payer, shop, 100);
  ASSERT_EQ(Run(payment).kind, DecisionKind::kCommitted);
  EXPECT_EQ(Run(PartOf(payment, "first", 60)).kind, DecisionKind::kCommitted);
  Restart();
  const Decision refused = Run(PartOf(payment, "second", 60));
  EXPECT_EQ(refused.refusal, Outcome::kRefundExceedsPayment);
  EXPECT_TRUE(refused.figures->limit == 100 && refused.figures->left == 40);
  EXPECT_TRUE(Run(PartOf(payment, "rest", 0)).amount == 40);
  EXPECT_EQ(Run(PartOf(payment, "late", 1)).refusal, Outcome::kAlreadyReversed);
  Restart();
  EXPECT_EQ(Run(PartOf(payment, "second", 60)), refused);
}

TEST_F(CorrectionsOnAShard, APartWaitsForThePaymentAndForAPartInDoubt) {
  const Transaction payment = Homed("pay", payer, far, 100);
  const Vote paid = shard.Say(Prepare(payment, kShards));
  EXPECT_EQ(shard.Say(Prepare(PartOf(payment, "early", 10), kShards)).kind, VoteKind::kBlocked);
  shard.Say(Finish(payment, DecisionKind::kCommitted, paid.at));
  const Transaction first = PartOf(payment, "first", 60);
  ASSERT_EQ(shard.Say(Prepare(first, kShards)).kind, VoteKind::kPrepared);
  Restart();
  EXPECT_EQ(shard.Say(Prepare(PartOf(payment, "second", 60), kShards)).kind, VoteKind::kBlocked);
  EXPECT_EQ(shard.Say(Prepare(PartOf(payment, "more", 101), kShards)).kind, VoteKind::kRefused);
  shard.Say(Finish(first, DecisionKind::kAborted));
  EXPECT_EQ(shard.Say(Prepare(PartOf(payment, "third", 100), kShards)).kind, VoteKind::kPrepared);
}

TEST_F(CorrectionsOnAShard, AGateRefusesOnlyWhatIsNewAndDatedIntoThePeriod) {
  const Transaction before = Dated("before", 0);
  ASSERT_EQ(Run(before).kind, DecisionKind::kCommitted);
  Close(1, 0, kDayUs - kHourUs);
  EXPECT_TRUE(Met("period.not_yet"));
  EXPECT_EQ(Run(Dated("still-open", 0)).kind, DecisionKind::kCommitted);
  Close(1, 0, kDayUs);
  Restart();
  const Decision refused = Run(Dated("late", 0));
  EXPECT_EQ(refused.refusal, Outcome::kPeriodClosed);
  EXPECT_EQ(refused.figures->closed_through, Date{0});
  EXPECT_EQ(Run(before).kind, DecisionKind::kCommitted);
  EXPECT_EQ(Run(Dated("next", 1)).kind, DecisionKind::kCommitted);
  Close(2, -1, kDayUs + kHourUs);
  EXPECT_EQ(Run(Dated("opened-again", 0)).refusal, Outcome::kPeriodClosed);
}

TEST_F(CorrectionsOnAShard, OlderRefusalsAreNamedFirstThenThePeriodThenTheLimit) {
  const std::string empty = AccountOn(kHere, kShards, "empty");
  AccountSpec spec = Limited();
  spec.extras.Edit().spending.day = 100;
  shard.Apply({Open(empty, spec)});
  Close(1, 0, kDayUs);
  const auto refusal = [&](const std::string& stem, const std::string& debit, const std::string& credit) {
    Transaction body = Homed(stem, debit, credit, 101);
    body.transfers.front().extras.Edit().effective_on = Date{0};
    return Run(body).refusal;
  };
  EXPECT_EQ(refusal("a", careful, AccountOn(kHere, kShards, "nobody")), Outcome::kCreditAccountNotFound);
  EXPECT_EQ(refusal("b", empty, shop), Outcome::kInsufficientFunds);
  EXPECT_EQ(refusal("c", careful, shop), Outcome::kPeriodClosed);
}

TEST_F(CorrectionsOnAShard, APlanIsPaidOnceAndNotEarly) {
  Transaction plan = Homed("plan", payer, shop, 5, TransferKind::kPlan);
  plan.transfers.front().extras.Edit().execute_on = Date{2};
  ASSERT_EQ(Run(plan).kind, DecisionKind::kCommitted);
  const auto payment = [&](const std::string& stem, uint32_t number) {
    Transaction body = Homed(stem, payer, shop, 5);
    body.transfers.front().extras.Edit().plan = plan.id;
    body.transfers.front().extras.Edit().plan_try = number;
    return body;
  };
  EXPECT_EQ(shard.Say(Execute(payment("early", 1)), 2 * kDayUs - kHourUs).kind, VoteKind::kBlocked);
  EXPECT_TRUE(Met("plan.too_early"));
  Restart();
  EXPECT_EQ(Run(payment("first", 1), 2 * kDayUs).kind, DecisionKind::kCommitted);
  EXPECT_EQ(Run(payment("second", 2), 2 * kDayUs + kHourUs).refusal, Outcome::kAlreadyResolved);
  EXPECT_TRUE(shard.machine->FindAccount({"main", shop})->totals.credits_posted == 5);
}

TEST_F(CorrectionsOnAShard, ALimitWaitsForDoubtAndSaysWhatIsLeft) {
  const Transaction away = Homed("away", careful, far, 70);
  const Vote voted = shard.Say(Prepare(away, kShards));
  Restart();
  EXPECT_EQ(Run(Homed("fits", careful, shop, 30)).kind, DecisionKind::kCommitted);
  EXPECT_EQ(shard.Say(Execute(Homed("may-fit", careful, shop, 1))).kind, VoteKind::kBlocked);
  const Decision refused = Run(Homed("never", careful, shop, 71));
  EXPECT_EQ(refused.refusal, Outcome::kSpendingLimitExceeded);
  EXPECT_TRUE(refused.figures->bound == Bound::kDay && refused.figures->left == 70);
  EXPECT_EQ(refused.figures->resets_at, LogTime{kDayUs});
  // Yesterday's vote is nothing to today.
  EXPECT_EQ(Run(Homed("today", careful, shop, 100), kDayUs).kind, DecisionKind::kCommitted);
  shard.Say(Finish(away, DecisionKind::kCommitted, voted.at));
  EXPECT_TRUE(shard.machine->FindAccount({"main", careful})->windows->day.spent == 100);
}

TEST_F(CorrectionsOnAShard, OnlyAVoidOfTheSameDayGivesRoomBack) {
  const auto release = [&](const Transaction& hold, int64_t at_us) {
    Transaction body = Homed("void-" + std::to_string(at_us), careful, shop, 0, TransferKind::kVoid);
    body.transfers.front().of = hold.id;
    ASSERT_EQ(Run(body, at_us).kind, DecisionKind::kCommitted);
  };
  const Transaction first = Homed("first", careful, shop, 100, TransferKind::kHold);
  const Transaction second = Homed("second", careful, shop, 100, TransferKind::kHold);
  Run(first);
  release(first, kHourUs);
  ASSERT_EQ(Run(second).kind, DecisionKind::kCommitted);
  const Transaction today = Homed("today", careful, shop, 100);
  ASSERT_EQ(Run(today, kDayUs).kind, DecisionKind::kCommitted);
  release(second, kDayUs + kHourUs);
  ASSERT_EQ(Run(PartOf(today, "refund", 50)).kind, DecisionKind::kCommitted);
  EXPECT_EQ(Run(Homed("more", careful, shop, 1)).refusal, Outcome::kSpendingLimitExceeded);
}

}  // namespace
}  // namespace paxledger
