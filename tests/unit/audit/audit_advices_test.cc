// The auditor's rules for advices and forced limits. Real shards write the journals, and a test then changes one word in them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "base/level.h"
#include "tests/unit/audit/forged_books.h"
#include "txn/shard/state/entry_row.h"

namespace paxledger {
namespace {

using testing::HasSubstr;

class AuditAdvices : public testing::Test {
 protected:
  AuditAdvices() {
    for (const auto& shard : world.shards) shard->level = kLevelMax;
  }

  static Transaction Forced(Transaction body) {
    body.transfers[0].extras.Edit().force = true;
    return body;
  }
  static Transaction Advice(Transaction body) {
    body.transfers[0].extras.Edit().advice = true;
    return Forced(std::move(body));
  }
  static Transaction OverCapture(Transaction body) {
    body.transfers[0].extras.Edit().over_capture = true;
    return body;
  }
  Transaction Spend(std::string id, Amount amount) const {
    return Pay(std::move(id), world.alice, world.bob, amount);
  }
  Transaction Hold(std::string id, Amount amount, int64_t timeout_us = 0) const {
    Transaction body = Spend(std::move(id), amount);
    body.transfers[0].kind = TransferKind::kHold;
    body.transfers[0].timeout_us = timeout_us;
    return body;
  }
  Transaction Change(TransferKind kind, std::string id, const Transaction& hold, Amount amount = 0) const {
    Transaction body = Spend(std::move(id), amount);
    body.transfers[0].kind = kind;
    body.transfers[0].of = hold.id;
    if (hold.transfers[0].extras->advice) body.transfers[0].extras.Edit().of_advice = true;
    return body;
  }
  Transaction Capture(std::string id, const Transaction& hold, Amount amount) const {
    return Change(TransferKind::kPost, std::move(id), hold, amount);
  }
  Transaction Void(std::string id, const Transaction& hold) const {
    return Change(TransferKind::kVoid, std::move(id), hold);
  }
  void Commit(const std::vector<Transaction>& bodies) {
    for (const Transaction& body : bodies) world.MustCommit(body);
  }

  void ChangeAlice(const std::function<void(AccountSettings&)>& edit,
                   NewLimit new_limit = NewLimit::kMustHold) {
    const Account& account = *world.shards[0]->machine->FindAccount({"main", world.alice});
    AccountSettings settings = SettingsOf(account);
    edit(settings);
    ChangeAccountCommand change{{"main", world.alice}, account.version, settings, {},
                                std::nullopt,          new_limit};
    change.gate_until = LogTime{world.Now() + 1'000'000};
    if (settings.extras->spending.any()) change.base = SpendingOrigin{};
    world.shards[0]->Apply({change}, world.Now());
    ASSERT_EQ(world.shards[0]->changed.size(), 1U);
    ASSERT_EQ(world.shards[0]->changed[0].status, ChangeStatus::kDone);
  }
  void LimitDay(Amount limit) {
    ChangeAlice([limit](AccountSettings& settings) { settings.extras.Edit().spending.day = limit; });
  }
  /// As if alice's limit for a day had been this one.
  std::string AuditWithLimit(Amount limit) {
    AuditedBooks books(world.shards);
    RewriteCommands(&books, [limit](TxnCommand& command) {
      if (auto* change = std::get_if<ChangeAccountCommand>(&command))
        change->settings.extras.Edit().spending.day = limit;
    });
    books.AccountOf(kOne, world.alice).account.spec.extras.Edit().spending.day = limit;
    return Text(books.Audit());
  }

  /// Audits from the beginning, and from the checkpoint of the last call. Both must say the same.
  audit::AuditReport Report(const std::vector<Transaction>& forged = {}) {
    AuditedBooks books = ForgedBooks(world, forged);
    audit::AuditReport report = books.Continue(ids, &saved);
    EXPECT_EQ(Text(books.Audit()), Text(report));
    return report;
  }
  std::string Audit(const std::vector<Transaction>& forged = {}) { return Text(Report(forged)); }
  std::string AuditForged(const Transaction& forged) { return Text(ForgedBooks(world, {forged}).Audit()); }

  World world;
  IdsInMemory ids;
  std::string saved;
};

TEST_F(AuditAdvices, LateCapturesWithinTheirHoldsPass) {
  const Transaction voided = Hold("voided", 100);
  const Transaction captured = Hold("captured", 100);
  const Transaction expired = Hold("expired", 100, 1'000'000);
  Commit({voided, captured, expired, Void("void", voided), Capture("part", captured, 30)});
  world.PassAnHour(kOne);
  Commit({Change(TransferKind::kExpire, "expiry", expired)});
  EXPECT_EQ(Audit(), "pass");
  for (const Transaction& hold : {voided, captured, expired})
    Commit({Advice(Capture(hold.id + "-1", hold, 40))});
  EXPECT_EQ(Audit(), "pass");
  Commit({Advice(Capture("rest-1", voided, 60)), Advice(Capture("rest-2", captured, 30)),
          Advice(OverCapture(Capture("more", expired, 5000)))});
  EXPECT_EQ(Audit(), "pass");
}

TEST_F(AuditAdvices, ALateCaptureBeyondItsHoldIsFound) {
  const Transaction hold = Hold("hold", 100);
  const Transaction late = Advice(Capture("late", hold, 71));
  Commit({hold, Capture("part", hold, 30), OverCapture(late)});
  EXPECT_EQ(Audit(), "pass");
  EXPECT_THAT(AuditForged(late), HasSubstr("add up to more than it held [70 | 71]"));
}

TEST_F(AuditAdvices, LateCapturesAreAddedUpAcrossCheckpoints) {
  const Transaction hold = Hold("hold", 100);
  Commit({hold, Void("void", hold)});
  EXPECT_EQ(Audit(), "pass");
  Commit({Advice(Capture("first", hold, 60))});
  EXPECT_EQ(Audit(), "pass");
  const Transaction second = Advice(Capture("second", hold, 41));
  Commit({OverCapture(second)});
  EXPECT_THAT(Audit({second}), HasSubstr("add up to more than it held [40 | 41]"));
}

TEST_F(AuditAdvices, ALateCaptureOfNoHoldIsFound) {
  const Transaction hold = Hold("hold", 100);
  Commit({hold, Void("void", hold), Spend("payment", 100), Advice(Capture("late", hold, 10))});
  EXPECT_THAT(AuditForged(Advice(Capture("late", Spend("payment", 100), 10))),
              HasSubstr("hold main/payment add up to more"));
}

TEST_F(AuditAdvices, ALateCaptureWithoutAdviceIsFound) {
  const Transaction voided = Hold("voided", 100);
  const Transaction overdue = Hold("overdue", 100, 1'000'000);
  Commit({voided, overdue, Void("void", voided)});
  world.PassAnHour(kOne);
  Commit({Advice(Capture("after-void", voided, 10)), Advice(Capture("after-timeout", overdue, 10))});
  EXPECT_EQ(Audit(), "pass");
  EXPECT_THAT(AuditForged(Forced(Capture("after-void", voided, 10))), HasSubstr("resolves hold main/voided"));
  EXPECT_THAT(AuditForged(Forced(Capture("after-timeout", overdue, 10))), HasSubstr("was resolved too late"));
}

TEST_F(AuditAdvices, AnAdviceVoidsALegThatHasTimedOut) {
  const Transaction overdue = Hold("overdue", 100, 1'000'000);
  Commit({overdue});
  world.PassAnHour(kOne);
  Commit({Advice(Void("void", overdue))});
  EXPECT_EQ(Audit(), "pass");
  EXPECT_THAT(AuditForged(Forced(Void("void", overdue))), HasSubstr("was resolved too late"));
}

TEST_F(AuditAdvices, AClosedAccountDeclinesALateCaptureBeforeItsAmountIsChecked) {
  const Transaction hold = Hold("hold", 100);
  Commit({hold, Void("void", hold), Spend("all", 1000)});
  ChangeAlice([](AccountSettings& settings) { settings.closed = true; });
  for (const Amount amount : {100U, 101U})
    EXPECT_EQ(world.Run(Advice(Capture(amount == 100 ? "within" : "beyond", hold, amount))).refusal,
              Outcome::kAccountClosed);
  EXPECT_EQ(Audit(), "pass");
}

TEST_F(AuditAdvices, AWrongExemptAmountIsFound) {
  const Transaction hold = Hold("hold", 100);
  Commit({Forced(Spend("forced", 7)), Advice(Spend("advice", 9)), hold,
          Advice(OverCapture(Capture("capture", hold, 130)))});
  EXPECT_EQ(Audit(), "pass");
  EXPECT_THAT(AuditForged(Forced(Spend("advice", 9))), HasSubstr("main/advice from spending limits [0 | 9]"));
  EXPECT_THAT(AuditForged(Advice(Spend("forced", 7))), HasSubstr("main/forced from spending limits [7 | 0]"));

  // The replica also exempts the part that the hold covered.
  AuditedBooks books(world.shards);
  std::vector<AuditedBooks::Entry>& entries = books.books[0].entries;
  absl::StatusOr<EntryRow> row = DecodeEntryRow(LogIndex{entries.size()}, entries.back().row);
  ASSERT_TRUE(row.ok() && row->postings.size() == 1);
  row->postings[0].exempt = 130;
  entries.back().row = EncodeEntryRow(LogIndex{entries.size()}, *row);
  EXPECT_THAT(Text(books.Audit()), HasSubstr("main/capture from spending limits [30 | 130]"));
}

TEST_F(AuditAdvices, OnlyAnAdvicePassesAFreeze) {
  const Transaction block = Advice(Hold("block", 100));
  ChangeAlice([](AccountSettings& settings) { settings.frozen = Frozen::kBoth; });
  Commit({Advice(Spend("fee", 5)), block, Advice(Capture("capture", block, 100))});
  EXPECT_EQ(Audit(), "pass");
  EXPECT_THAT(AuditForged(Forced(Spend("fee", 5))), HasSubstr("which is frozen or closed"));
  EXPECT_THAT(AuditForged(Forced(Capture("capture", block, 100))), HasSubstr("which is frozen or closed"));
}

TEST_F(AuditAdvices, OnlyAForcedLimitMayBeBelowTheDebt) {
  ChangeAlice([](AccountSettings& settings) { settings.overdraft = 500; });
  Commit({Spend("debt", 1300)});
  ChangeAlice([](AccountSettings& settings) { settings.overdraft = 100; }, NewLimit::kForced);
  EXPECT_EQ(Audit(), "pass");
  Commit({Pay("repayment", world.bob, world.alice, 50)});
  EXPECT_EQ(Audit(), "pass");

  AuditedBooks books(world.shards);
  RewriteCommands(&books, [](TxnCommand& command) {
    if (auto* change = std::get_if<ChangeAccountCommand>(&command)) change->new_limit = NewLimit::kMustHold;
  });
  const audit::AuditReport report = books.Audit();
  ASSERT_EQ(report.findings.size(), 1U) << Text(report);
  EXPECT_EQ(report.findings[0].check, audit::Check::kLimitsHold);
}

TEST_F(AuditAdvices, AFirstCountLeavesAdvicesOut) {
  Commit({Spend("before", 20), Advice(Spend("history", 300)), Advice(Hold("block", 200))});
  EXPECT_EQ(Audit(), "pass");
  LimitDay(100);
  Commit({Advice(Spend("fee", 300)), Spend("after", 80)});
  EXPECT_EQ(Audit(), "pass");
  EXPECT_THAT(AuditWithLimit(99), HasSubstr("limit for a day"));
}

TEST_F(AuditAdvices, VoidingAnAdviceHoldFreesNothing) {
  const Transaction block = Advice(Hold("block", 50));
  LimitDay(150);
  Commit({Spend("before", 100), block});
  EXPECT_EQ(Audit(), "pass");
  Commit({Void("void", block), Spend("after", 50)});
  EXPECT_EQ(Audit(), "pass");
  EXPECT_THAT(AuditWithLimit(149), HasSubstr("limit for a day"));
}

TEST_F(AuditAdvices, WhatAnOrdinaryHoldCoveredStaysCounted) {
  const Transaction hold = Hold("hold", 60);
  LimitDay(100);
  Commit({hold, Advice(OverCapture(Capture("capture", hold, 90))), Spend("after", 40)});
  EXPECT_EQ(Audit(), "pass");
  EXPECT_THAT(AuditWithLimit(99), HasSubstr("limit for a day"));
}

TEST_F(AuditAdvices, AdvicesAreCountedApartFromForcedTransfers) {
  Commit({Forced(Spend("chargeback", 5)), Advice(Spend("fee-1", 1))});
  EXPECT_EQ(Report().advice_total, 1U);
  Commit({Advice(Spend("fee-2", 1)), Advice(Pay("fee-3", world.alice, world.world, 1))});
  const audit::AuditReport report = Report();
  EXPECT_EQ(report.advice_total, 3U);
  EXPECT_EQ(report.forced_total, 1U);
  ASSERT_EQ(report.forced.size(), 1U);
  EXPECT_EQ(report.forced[0].id, "chargeback");
}

}  // namespace
}  // namespace paxledger
