#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>
#include <string>
#include <vector>

#include "tests/sim/hold_fold.h"
#include "tests/sim/journal_fold.h"
#include "tests/sim/order_graph.h"
#include "tests/sim/serializability.h"
#include "tests/sim/settings_fold.h"
#include "tests/sim/world.h"

namespace paxledger::sim {
namespace {

using testing::HasSubstr;
using testing::IsEmpty;

/// A history by hand. Times and positions are what the test says.
class Told {
 public:
  size_t Transaction(const std::string& name, int64_t invoked, std::optional<int64_t> responded) {
    history_.operations.push_back({name, invoked, responded});
    return history_.operations.size() - 1;
  }
  Told& Debit(size_t operation, const std::string& account, int64_t voted, int64_t done, Amount amount) {
    history_.effects[account].push_back({operation, voted, done, amount, 0});
    return *this;
  }
  void Read(const std::string& name, int64_t began, int64_t ended, const std::string& account, Amount debits,
            bool snapshot = false) {
    history_.reads.push_back({history_.operations.size(), account, debits, 0, snapshot});
    history_.operations.push_back({name, began, ended});
  }
  void CommittedAt(size_t operation, int64_t at) { history_.operations[operation].committed_at = at; }
  void Cut(int64_t began, int64_t ended, int64_t at) {
    history_.cuts.push_back({history_.operations.size(), at});
    history_.operations.push_back({"a cut", began, ended});
  }
  SerialVerdict Check() const { return CheckSerializable(history_); }

 private:
  SerialHistory history_;
};

TEST(Serializable, AHistoryWithoutOverlapIsInOrder) {
  Told told;
  size_t first = told.Transaction("first", 0, 10);
  size_t second = told.Transaction("second", 20, 30);
  told.Debit(first, "a", 1, 2, 5).Debit(second, "a", 3, 4, 7);
  told.Read("early", 11, 12, "a", 5);
  told.Read("late", 31, 32, "a", 12);
  SerialVerdict verdict = told.Check();
  EXPECT_THAT(verdict.failure, IsEmpty());
  EXPECT_EQ(verdict.reads_placed, 2U);
}

TEST(Serializable, AnAnswerMayNotPrecedeTheQuestionOfWhatTheLogPutsBefore) {
  // `later` was asked for when `earlier` had been answered, and yet the log of the account posted it before `earlier` was
  // even judged.
  Told told;
  size_t earlier = told.Transaction("earlier", 0, 10);
  size_t later = told.Transaction("later", 20, 30);
  told.Debit(later, "a", 1, 2, 7).Debit(earlier, "a", 3, 4, 5);
  EXPECT_THAT(told.Check().failure, HasSubstr("no order"));
}

// T is in doubt on a while X commits there, and a decline on b then finds nothing of T.
Told WithDeclineBetween() {
  Told told;
  const size_t t = told.Transaction("T", 0, 100);
  const size_t x = told.Transaction("X", 20, 30);
  const size_t decline = told.Transaction("decline", 40, 50);
  told.Debit(x, "a", 2, 2, 7).Debit(t, "a", 1, 3, 5);
  told.Debit(decline, "b", 1, 1, 0).Debit(t, "b", 2, 3, 5);
  return told;
}

TEST(Serializable, ADeclineOrdersWhatAStrongReadMayCount) {
  Told told = WithDeclineBetween();
  told.Read("T without X", 10, 90, "a", 5);
  EXPECT_THAT(told.Check().failure, HasSubstr("decline"));
}

TEST(Serializable, ASnapshotNeedNotBeOfOneInstant) {
  Told told = WithDeclineBetween();
  told.Read("T without X", 10, 90, "a", 5, true);
  EXPECT_THAT(told.Check().failure, IsEmpty());
  told.Read("without X, which was acknowledged", 35, 90, "a", 5, true);
  EXPECT_THAT(told.Check().failure, HasSubstr("no order"));
}

TEST(Serializable, ACutContainsWhatAnEarlierReadSaw) {
  Told told;
  const size_t unanswered = told.Transaction("unanswered", 0, std::nullopt);
  told.Debit(unanswered, "a", 1, 2, 5).CommittedAt(unanswered, 1'000);
  told.Read("early", 10, 20, "a", 5);
  told.Cut(15, 25, 999);
  told.Cut(30, 40, 1'000);
  EXPECT_THAT(told.Check().failure, IsEmpty());
  told.Cut(30, 40, 999);
  EXPECT_THAT(told.Check().failure, HasSubstr("beyond the cut"));
}

TEST(Serializable, TwoThatOverlapInTheLogMayBePostedInAnyOrder) {
  Told told;
  size_t one = told.Transaction("one", 0, 10);
  size_t other = told.Transaction("other", 1, 11);
  told.Debit(one, "a", 1, 3, 5).Debit(other, "a", 2, 4, 7);
  told.Debit(other, "b", 1, 3, 7).Debit(one, "b", 2, 4, 5);
  EXPECT_THAT(told.Check().failure, IsEmpty());
}

TEST(Serializable, TwoAccountsMayNotPutTwoInOppositeOrders) {
  Told told;
  size_t one = told.Transaction("one", 0, std::nullopt);
  size_t other = told.Transaction("other", 0, std::nullopt);
  told.Debit(one, "a", 1, 2, 5).Debit(other, "a", 3, 4, 7);
  told.Debit(other, "b", 1, 2, 7).Debit(one, "b", 3, 4, 5);
  EXPECT_THAT(told.Check().failure, HasSubstr("no order"));
}

TEST(Serializable, TwoReadersMayNotSeeTwoInOppositeOrders) {
  Told told;
  size_t one = told.Transaction("one", 0, std::nullopt);
  size_t other = told.Transaction("other", 0, std::nullopt);
  told.Debit(one, "a", 1, 3, 5).Debit(other, "a", 2, 4, 7);
  told.Read("saw one", 1, 50, "a", 5);
  EXPECT_THAT(told.Check().failure, IsEmpty());
  told.Read("saw the other", 1, 50, "a", 7);
  EXPECT_THAT(told.Check().failure, HasSubstr("no order"));
}

TEST(Serializable, AReadMustSeeWhatWasAnsweredBeforeIt) {
  Told told;
  size_t one = told.Transaction("one", 0, 10);
  told.Debit(one, "a", 1, 2, 5);
  told.Read("blind", 11, 12, "a", 0);
  EXPECT_THAT(told.Check().failure, HasSubstr("blind"));
}

TEST(Serializable, AReadMayMissOrSeeWhatIsUnderWay) {
  Told told;
  size_t one = told.Transaction("one", 0, 20);
  told.Debit(one, "a", 1, 2, 5);
  told.Read("misses", 5, 12, "a", 0);
  told.Read("sees", 5, 12, "a", 5);
  EXPECT_THAT(told.Check().failure, IsEmpty());
}

TEST(Serializable, ALaterReadMaySeeNoLess) {
  Told told;
  size_t one = told.Transaction("one", 0, std::nullopt);
  told.Debit(one, "a", 1, 2, 5);
  told.Read("sees", 5, 12, "a", 5);
  told.Read("misses", 13, 14, "a", 0);
  EXPECT_THAT(told.Check().failure, HasSubstr("no order"));
}

TEST(Serializable, ACycleThroughSeveralAccountsAndRealTimeIsFound) {
  // one -> other on a, other -> third by real time, third -> one on b.
  Told told;
  size_t one = told.Transaction("one", 0, 100);
  size_t other = told.Transaction("other", 0, 10);
  size_t third = told.Transaction("third", 20, 30);
  told.Debit(one, "a", 1, 2, 5).Debit(other, "a", 3, 4, 7);
  told.Debit(third, "b", 1, 2, 3).Debit(one, "b", 3, 4, 5);
  std::string failure = told.Check().failure;
  for (const char* name : {"one", "other", "third", "real time", "log of a", "log of b"}) {
    EXPECT_THAT(failure, HasSubstr(name));
  }
}

TEST(Serializable, ABalanceThatNothingAddsUpToIsAFailure) {
  Told told;
  size_t one = told.Transaction("one", 0, 10);
  told.Debit(one, "a", 1, 2, 5);
  told.Read("odd", 1, 12, "a", 4);
  EXPECT_THAT(told.Check().failure, HasSubstr("add up"));
}

TEST(Serializable, WhatWasNotYetJudgedCannotBePartOfAnEarlierBalance) {
  // The second was judged after the first was posted, so 7 without 5 cannot have been seen.
  Told told;
  size_t one = told.Transaction("one", 0, std::nullopt);
  size_t other = told.Transaction("other", 0, std::nullopt);
  told.Debit(one, "a", 1, 2, 5).Debit(other, "a", 3, 4, 7);
  told.Read("odd", 1, 12, "a", 7);
  EXPECT_THAT(told.Check().failure, HasSubstr("add up"));
}

TEST(Serializable, OfAnAmbiguousBalanceOnlyWhatIsSureCounts) {
  // Either of two equal amounts may be the one that was seen.
  Told told;
  size_t one = told.Transaction("one", 0, std::nullopt);
  size_t other = told.Transaction("other", 0, std::nullopt);
  told.Debit(one, "a", 1, 3, 5).Debit(other, "a", 2, 4, 5);
  told.Read("one of them", 1, 50, "a", 5);
  told.Read("again", 1, 50, "a", 5);
  SerialVerdict verdict = told.Check();
  EXPECT_THAT(verdict.failure, IsEmpty());
  EXPECT_EQ(verdict.reads_ambiguous, 2U);
}

// --- the books ------------------------------------------------------------------------------------------------------

/// One shard with two accounts; `poor` may not be overdrawn.
class Journal {
 public:
  Journal() {
    AccountSpec spec;
    spec.asset = "USD/2";
    Add(OpenAccountCommand{{"main", "rich"}, spec});
    spec.limit = LimitRule::kDebitsMustNotExceedCredits;
    Add(OpenAccountCommand{{"main", "poor"}, spec});
  }
  static Transaction Pay(const std::string& id, const std::string& from, const std::string& to,
                         Amount amount) {
    Transaction transaction{"main", id, {}};
    Transfer& transfer = transaction.transfers.emplace_back();
    transfer.id = id;
    transfer.debit_account = from;
    transfer.credit_account = to;
    transfer.amount = amount;
    return transaction;
  }
  static Try TryOf(const Transaction& body, uint32_t attempt = 1) {
    return Try{{"main", body.id}, TransactionDigest(body), attempt};
  }
  void Add(const TxnCommand& command, std::optional<Decision> ended = std::nullopt) {
    index_ = Next(index_);
    fold_.Add(ShardId{0}, index_, command, [ended](const Try&, LogIndex) { return ended; });
  }
  void Execute(const Transaction& body, Decision ended) {
    Add(ExecuteCommand{TryOf(body), body, LogTime{}}, ended);
  }
  void Prepare(const Transaction& body, uint32_t attempt = 1) {
    Add(PrepareCommand{TryOf(body, attempt), {ShardId{0}}, 0, body, {}, LogTime{}});
  }
  void Finish(const Transaction& body, DecisionKind kind, uint32_t attempt = 1) {
    Add(FinishCommand{TryOf(body, attempt), {kind, Outcome::kCommitted, 0, LogTime{}}});
  }
  void End() { fold_.CheckEnd(); }
  std::vector<std::string> failures;

 private:
  LogIndex index_;
  JournalFold fold_{1, [this](std::string what) { failures.push_back(std::move(what)); }};
};

const Decision kCommit{DecisionKind::kCommitted, Outcome::kCommitted, 0, LogTime{9}};
const Decision kPoor{DecisionKind::kRefused, Outcome::kInsufficientFunds, 0, LogTime{}};

TEST(JournalFold, ALimitIsCrossedByTheTransferThatCrossesIt) {
  Journal journal;
  journal.Execute(Journal::Pay("in", "rich", "poor", 10), kCommit);
  journal.Execute(Journal::Pay("out", "poor", "rich", 10), kCommit);
  EXPECT_THAT(journal.failures, IsEmpty());
  journal.Execute(Journal::Pay("too much", "poor", "rich", 1), kCommit);
  EXPECT_THAT(journal.failures, testing::ElementsAre(HasSubstr("crossed its limit")));
}

TEST(JournalFold, TheSameExecuteTwiceHasOneEffectAndAnotherBodyNone) {
  Journal journal;
  Transaction in = Journal::Pay("in", "rich", "poor", 10);
  journal.Execute(in, kCommit);
  journal.Execute(in, kCommit);
  EXPECT_THAT(journal.failures, IsEmpty());
  journal.Execute(Journal::Pay("in", "rich", "poor", 11), kCommit);
  EXPECT_THAT(journal.failures, testing::ElementsAre(HasSubstr("second effect")));
}

TEST(JournalFold, OneTryIsDecidedOnce) {
  Journal journal;
  Transaction in = Journal::Pay("in", "rich", "poor", 10);
  journal.Prepare(in);
  journal.Finish(in, DecisionKind::kAborted);
  journal.Prepare(in, 2);
  journal.Finish(in, DecisionKind::kCommitted, 2);
  EXPECT_THAT(journal.failures, IsEmpty());
  journal.Finish(in, DecisionKind::kCommitted, 1);
  EXPECT_THAT(journal.failures, testing::ElementsAre(HasSubstr("was decided as")));
}

TEST(JournalFold, ARefusalIsTrueOrNot) {
  Journal journal;
  journal.Execute(Journal::Pay("in", "rich", "poor", 10), kCommit);
  journal.Execute(Journal::Pay("much", "poor", "rich", 11), kPoor);
  journal.End();
  EXPECT_THAT(journal.failures, IsEmpty());
  journal.Execute(Journal::Pay("little", "poor", "rich", 10), kPoor);
  journal.End();
  EXPECT_THAT(journal.failures, testing::ElementsAre(HasSubstr("never true")));
}

TEST(JournalFold, ARefusalForWhatWasInDoubtIsTrueIfThatCommitted) {
  for (DecisionKind end : {DecisionKind::kCommitted, DecisionKind::kAborted}) {
    Journal journal;
    journal.Execute(Journal::Pay("in", "rich", "poor", 10), kCommit);
    Transaction doubtful = Journal::Pay("doubtful", "poor", "rich", 5);
    journal.Prepare(doubtful);
    journal.Execute(Journal::Pay("refused", "poor", "rich", 6), kPoor);
    journal.Finish(doubtful, end);
    journal.End();
    EXPECT_EQ(journal.failures.empty(), end == DecisionKind::kCommitted);
  }
}

Transaction HoldOf(const std::string& id, Amount amount, int64_t timeout_us = 0) {
  Transaction hold = Journal::Pay(id, "poor", "rich", amount);
  hold.transfers[0].kind = TransferKind::kHold;
  hold.transfers[0].timeout_us = timeout_us;
  return hold;
}

Transaction Resolve(TransferKind kind, const std::string& id, const std::string& of, Amount amount = 0) {
  Transaction next = Journal::Pay(id, "poor", "rich", amount);
  next.transfers[0].kind = kind;
  next.transfers[0].of = of;
  return next;
}

Decision Moving(Amount amount) {
  return {DecisionKind::kCommitted, Outcome::kCommitted, 0, LogTime{9}, amount};
}

TEST(JournalFold, WhatIsHeldCountsAgainstTheLimit) {
  Journal journal;
  journal.Execute(Journal::Pay("in", "rich", "poor", 10), kCommit);
  journal.Execute(HoldOf("hold", 7), kCommit);
  EXPECT_THAT(journal.failures, IsEmpty());
  journal.Execute(Journal::Pay("too much", "poor", "rich", 4), kCommit);
  EXPECT_THAT(journal.failures, testing::ElementsAre(HasSubstr("crossed its limit")));
}

TEST(JournalFold, AHoldIsResolvedOnceAndAtMostInFull) {
  Journal journal;
  journal.Execute(Journal::Pay("in", "rich", "poor", 10), kCommit);
  journal.Execute(HoldOf("hold", 7), kCommit);
  Transaction part = Resolve(TransferKind::kPost, "part", "hold", 3);
  part.transfers[0].keeps_rest = true;
  journal.Execute(part, Moving(3));
  journal.Execute(Resolve(TransferKind::kPost, "rest", "hold"), Moving(4));
  EXPECT_THAT(journal.failures, IsEmpty());
  journal.Execute(Resolve(TransferKind::kVoid, "void", "hold"), kCommit);
  ASSERT_FALSE(journal.failures.empty());
  EXPECT_THAT(journal.failures.front(), HasSubstr("of which nothing is held"));
}

TEST(JournalFold, ATransferIsReversedOnce) {
  Journal journal;
  journal.Execute(Journal::Pay("in", "rich", "poor", 10), kCommit);
  Transaction back = Journal::Pay("back", "poor", "rich", 5);
  back.transfers[0].kind = TransferKind::kReverse;
  back.transfers[0].of = "in";
  journal.Execute(back, kCommit);
  EXPECT_THAT(journal.failures, IsEmpty());
  back.id = back.transfers[0].id = "again";
  journal.Execute(back, kCommit);
  EXPECT_THAT(journal.failures, testing::ElementsAre(HasSubstr("is reversed by back and by again")));
}

Transaction Part(const std::string& id, Amount amount) {
  Transaction part = Journal::Pay(id, "poor", "rich", amount);
  part.transfers[0].kind = TransferKind::kReverse;
  part.transfers[0].of = "in";
  part.transfers[0].extras.Edit().paid = 10;
  return part;
}

TEST(JournalFold, NoMoreIsRefundedThanWasPaid) {
  Journal journal;
  journal.Execute(Journal::Pay("more", "rich", "poor", 100), kCommit);
  journal.Execute(Journal::Pay("in", "rich", "poor", 10), kCommit);
  journal.Execute(Part("first", 6), kCommit);
  EXPECT_THAT(journal.failures, IsEmpty());
  journal.Execute(Part("second", 5), kCommit);
  EXPECT_THAT(journal.failures, testing::ElementsAre(HasSubstr("second gives back more than was paid")));
}

TEST(JournalFold, TheRestIsAllThatIsLeft) {
  Journal journal;
  journal.Execute(Journal::Pay("in", "rich", "poor", 10), kCommit);
  journal.Execute(Part("first", 6), kCommit);
  journal.Execute(Part("rest", 0), {DecisionKind::kCommitted, Outcome::kCommitted, 0, LogTime{9}, 3});
  EXPECT_THAT(journal.failures, testing::ElementsAre(HasSubstr("is not the rest of in")));
}

/// Day n begins at n * 2400.
const Calendar kShortDays{"", 0, 2'400, {}};

TEST(BusinessDays, ALongDayEndsLater) {
  const BusinessDays days(Calendar{"", 0, 2'400, {{Date{0}, 0}, {Date{31}, 100}}});
  EXPECT_EQ(days.At(LogTime{31 * 2'400 + 99}), Date{30});
  EXPECT_EQ(days.At(LogTime{31 * 2'400 + 100}), Date{31});
  EXPECT_EQ(days.At(LogTime{-1}), Date{-1});
  EXPECT_EQ(days.Month(Date{5}).end, days.Day(Date{30}).end);
}

/// Voted on and done by one command.
Carried CarriedAt(const Transaction& body, Moment at, Moved moved) {
  return {&body, 0, body.id, ShardId{0}, at, at.position, at.at, moved};
}

TEST(PlanFold, APlanIsPaidOnceAndNotEarly) {
  const BusinessDays days(kShortDays);
  Transaction plan = Journal::Pay("rent", "rich", "poor", 5);
  Transaction payment = plan;
  plan.transfers[0].kind = TransferKind::kPlan;
  plan.transfers[0].extras.Edit().execute_on = Date{2};
  payment.transfers[0].extras.Edit().plan = "rent";
  payment.transfers[0].extras.Edit().plan_try = 2;
  PlanFold plans;
  EXPECT_EQ(plans.Add(CarriedAt(plan, {1, LogTime{10}}, {}), days), "");
  EXPECT_EQ(plans.AnyOpen(LogTime{5'000}), "rent");
  EXPECT_THAT(PlanFold(plans).Add(CarriedAt(payment, {2, LogTime{4'899}}, {5}), days),
              HasSubstr("before its time"));
  EXPECT_EQ(plans.Add(CarriedAt(payment, {2, LogTime{4'900}}, {5}), days), "");
  EXPECT_EQ(plans.AnyOpen(LogTime{5'000}), "");
  EXPECT_THAT(plans.Add(CarriedAt(payment, {3, LogTime{5'000}}, {5}), days), HasSubstr("is ended by"));
}

TEST(PeriodFold, TheCutIsTheLatestOfTheFirstGates) {
  PeriodFold periods(2, ShardId{0});
  periods.SetRules(ShardId{0}, {1, LogTime{2'500}}, {1, kShortDays, Date{0}, {}});
  periods.SetRules(ShardId{1}, {1, LogTime{2'399}}, {1, kShortDays, Date{0}, {}});  // not yet
  EXPECT_EQ(periods.CutOf(Date{0}), std::nullopt);
  periods.SetRules(ShardId{1}, {2, LogTime{2'600}}, {1, kShortDays, Date{0}, {}});
  periods.SetRules(ShardId{0}, {2, LogTime{2'700}}, {2, kShortDays, Date{0}, {}});
  EXPECT_EQ(periods.CutOf(Date{0}), LogTime{2'600});
  periods.Close({"main", kDateMin, Date{0}, LogTime{2'400}, LogTime{2'700}, {}});
  EXPECT_THAT(periods.CheckEnd(), HasSubstr("its latest gate is of 2600"));
}

TEST(SpendingFold, AHoldOfYesterdayGivesNoRoomToday) {
  AccountSettings limited;
  limited.extras.Edit().spending.day = 10;
  Transaction hold = Journal::Pay("hold", "poor", "rich", 10);
  hold.transfers[0].kind = TransferKind::kHold;
  Transaction end = Journal::Pay("void", "poor", "rich", 0);
  end.transfers[0].kind = TransferKind::kVoid;
  end.transfers[0].of = "hold";
  const Transaction first = Journal::Pay("first", "poor", "rich", 10);
  const Transaction second = Journal::Pay("second", "poor", "rich", 10);
  auto verdict = [&](LogTime held_at, const Transaction* also) {
    SpendingFold spending;
    spending.Add(CarriedAt(hold, {1, held_at}, {0, 10, 0}));
    spending.Add(CarriedAt(end, {2, LogTime{2'500}}, {0, 0, 10}));
    spending.Add(CarriedAt(first, {3, LogTime{2'600}}, {10}));
    if (also != nullptr) spending.Add(CarriedAt(*also, {4, LogTime{2'700}}, {10}));
    return spending.CheckEnd(SettingsFold(limited), BusinessDays(kShortDays));
  };
  EXPECT_EQ(verdict(LogTime{2'400}, nullptr), "");
  EXPECT_THAT(verdict(LogTime{2'399}, &second), HasSubstr("above its limit for a day with second"));
}

TEST(JournalFold, WhatNeedsAnExactBalanceFindsItUnchanged) {
  Journal journal;
  journal.Execute(Journal::Pay("in", "rich", "poor", 10), kCommit);
  Transaction all = Journal::Pay("all", "poor", "rich", 50);
  all.transfers[0].amount_mode = AmountMode::kUpTo;
  journal.Prepare(all);
  journal.Execute(Journal::Pay("more", "rich", "poor", 1), kCommit);
  journal.Add(FinishCommand{Journal::TryOf(all), Moving(10)});
  EXPECT_THAT(journal.failures, testing::Each(HasSubstr("needed its exact value")));
  EXPECT_EQ(journal.failures.size(), 2u);  // both accounts
}

TEST(HoldFold, IsResolvedBeforeItsTimeIsOverAndExpiresAfterIt) {
  std::vector<std::string> failures;
  HoldFold fold([&](std::string what) { failures.push_back(std::move(what)); });
  auto at = [](int64_t time) { return HoldFold::Place{ShardId{0}, true, LogTime{time}}; };
  const Transfer hold = HoldOf("any", 7, 100).transfers[0];
  for (const char* id : {"a", "b", "c", "d"}) fold.Open(at(50), id, hold);
  fold.Resolve(at(149), "1", Resolve(TransferKind::kPost, "1", "a").transfers[0]);
  fold.Resolve(at(150), "2", Resolve(TransferKind::kExpire, "2", "b").transfers[0]);
  EXPECT_THAT(failures, IsEmpty());
  fold.Resolve(at(150), "3", Resolve(TransferKind::kVoid, "3", "c").transfers[0]);
  fold.Resolve(at(149), "4", Resolve(TransferKind::kExpire, "4", "d").transfers[0]);
  EXPECT_EQ(failures.size(), 2u);
}

TEST(SettingsFold, ANewEraBeginsWithTheCommandThatAskedForIt) {
  AccountSettings open;
  AccountSettings frozen{LimitRule::kNone, 0, "", Frozen::kBoth, false};
  SettingsFold fold(open);
  fold.Asked(5, frozen);
  EXPECT_EQ(fold.Settle(5, 1, open), "");  // a gate was set, or it was refused
  fold.Asked(8, frozen);
  EXPECT_EQ(fold.Settle(9, 2, frozen), "");
  EXPECT_EQ(fold.At(7).version, 1u);
  EXPECT_EQ(fold.At(8).version, 2u);
  EXPECT_TRUE(fold.ChangedWithin(7, 9));
  EXPECT_FALSE(fold.ChangedWithin(8, 9));
  EXPECT_NE(fold.Settle(12, 3, open), "") << "nobody asked for it";
}

TEST(ProfileDays, ReachesPlansAndGatesAtTheirEdges) {
  std::set<std::string> missed = {"period.not_yet", "plan.too_early", "plan.lapsed", "plan.fired"};
  SimOptions options{.seconds = 6, .transfers = 80, .profile = Profile::kDays};
  for (; options.seed <= 60 && !missed.empty(); ++options.seed) {
    const SimReport report = RunWorld(options, Verbosity::kQuiet);
    ASSERT_EQ(report.failure, "") << "seed " << options.seed;
    for (const auto& [mark, hits] : report.marks) missed.erase(mark);
  }
  EXPECT_THAT(missed, IsEmpty());
}

}  // namespace
}  // namespace paxledger::sim
