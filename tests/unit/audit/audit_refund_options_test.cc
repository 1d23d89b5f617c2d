// Refunds that another account pays, or that exceed their payment, as a shard books them and as the auditor checks them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "base/level.h"
#include "tests/unit/audit/audit_world.h"

namespace paxledger {
namespace {

class AuditRefundOptions : public testing::Test {
 protected:
  AuditRefundOptions() {
    shard.level = kLevelMax;
    shard.Apply({Open("buyer", Unlimited()), Open("shop", Unlimited()), Open("goodwill", Unlimited())}, 1000);
    LedgerRules rules;
    rules.version = rules.chart_version = 1;
    rules.chart = Chart({{.match = "goodwill", .pays_refunds = true}}, Chart::Strict::kNo);
    shard.Apply({SetRulesCommand{"main", rules}});
    EXPECT_EQ(Book(Pay("sale", "buyer", "shop", 100)), Outcome::kCommitted);
  }

  Outcome Book(const Transaction& body) {
    const Decision decision = shard.Say(Execute(body)).finished;
    EXPECT_NE(decision.kind, DecisionKind::kAborted) << body.id;
    return decision.refusal;
  }

  static Transaction RefundOfSale(const std::string& id, const std::string& from, Amount amount) {
    Transaction refund = Pay(id, from, "buyer", amount);
    refund.transfers[0].kind = TransferKind::kReverse;
    refund.transfers[0].of = "sale";
    refund.transfers[0].extras.Edit().paid = 100;
    return refund;
  }

  static Transaction PaidByGoodwill(const std::string& id, Amount amount, const std::string& payee = "shop") {
    Transaction refund = RefundOfSale(id, "goodwill", amount);
    refund.transfers[0].extras.Edit().paid_for = PaidFor{payee, "", 0};
    return refund;
  }

  std::string Audit() {
    AuditedBooks books;
    books.Add(*shard.machine, shard.journal);
    return Text(books.Continue(ids, &saved));
  }

  TestShard shard;
  IdsInMemory ids;
  std::string saved;
};

TEST_F(AuditRefundOptions, WhatAnotherAccountPaysCountsAgainstThePayment) {
  EXPECT_EQ(Book(PaidByGoodwill("first", 60)), Outcome::kCommitted);
  EXPECT_EQ(Audit(), "pass");
  EXPECT_EQ(Book(RefundOfSale("too-much", "shop", 41)), Outcome::kRefundExceedsPayment);
  EXPECT_EQ(Book(RefundOfSale("rest", "shop", 40)), Outcome::kCommitted);
  EXPECT_EQ(Audit(), "pass");
}

TEST_F(AuditRefundOptions, ARefundForAnAccountThatWasNotPaidIsFound) {
  EXPECT_EQ(Book(PaidByGoodwill("first", 60, "buyer")), Outcome::kCommitted);
  EXPECT_THAT(Audit(), testing::HasSubstr("used a different account"));
}

TEST_F(AuditRefundOptions, APendingRefundKeepsItsPayeeThroughACrash) {
  Transaction pending = Pay("pending", "goodwill", "buyer", 100);
  pending.transfers[0].kind = TransferKind::kHold;
  TransferExtras& extras = pending.transfers[0].extras.Edit();
  extras.payment = "sale";
  extras.payment_amount = 100;
  extras.paid_for = PaidFor{"shop", "", 100};
  EXPECT_EQ(Book(pending), Outcome::kCommitted);
  const Digest state = shard.machine->digests().state;
  shard.CheckpointNow();
  shard.Crash();
  EXPECT_EQ(shard.machine->digests().state, state);
  const auto capture = [&](const std::string& id, const std::string& payee) {
    Transaction body = Pay(id, "goodwill", "buyer", 30);
    body.transfers[0].kind = TransferKind::kPost;
    body.transfers[0].of = "pending";
    body.transfers[0].extras = pending.transfers[0].extras;
    body.transfers[0].extras.Edit().paid_for = PaidFor{payee, "", 100};
    return Book(body);
  };
  EXPECT_EQ(capture("for-another", "buyer"), Outcome::kNotPending);
  EXPECT_EQ(capture("confirmed", "shop"), Outcome::kCommitted);
  EXPECT_EQ(Book(RefundOfSale("too-much", "shop", 71)), Outcome::kRefundExceedsPayment);
  EXPECT_EQ(Book(RefundOfSale("rest", "shop", 70)), Outcome::kCommitted);
  EXPECT_EQ(Audit(), "pass");
}

TEST_F(AuditRefundOptions, AChargebackThatSaysSoMayExceedThePayment) {
  EXPECT_EQ(Book(RefundOfSale("refund", "shop", 60)), Outcome::kCommitted);
  Transaction chargeback = RefundOfSale("forced", "shop", 100);
  chargeback.transfers[0].extras.Edit().force = true;
  EXPECT_EQ(Book(chargeback), Outcome::kRefundExceedsPayment);
  chargeback.id = chargeback.transfers[0].id = "beyond";
  chargeback.transfers[0].extras.Edit().over_refund = true;
  EXPECT_EQ(Book(chargeback), Outcome::kCommitted);
  EXPECT_EQ(Book(RefundOfSale("more", "shop", 1)), Outcome::kAlreadyReversed);
  EXPECT_EQ(Audit(), "pass");
}

}  // namespace
}  // namespace paxledger
