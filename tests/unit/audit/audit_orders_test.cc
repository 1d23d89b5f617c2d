// Shards book what a coordinator derives, so a wrong derivation needs no forged journal. The auditor must find it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "base/level.h"
#include "tests/unit/audit/audit_world.h"

namespace paxledger {
namespace {

using testing::HasSubstr;

constexpr char kTwoSources[] =
    R"({"transfers":[{"amount":"110","sources":[{"account":"promo","max":"150"},{"account":"cash"},{"account":"spare"}]}]})";

class AuditOrders : public testing::Test {
 protected:
  AuditOrders() {
    shard.level = kLevelMax;
    shard.Apply({Open("world", Unlimited()), Open("shop", Limited())}, 1000);
    for (const std::string& payer : payers) {
      shard.Apply({Open(payer, Unlimited())});
      Commit(Pay("fund-" + payer, "world", payer, 1000));
    }
  }

  void Commit(const Transaction& body) {
    ASSERT_EQ(shard.Say(Execute(body)).finished.kind, DecisionKind::kCommitted) << body.id;
  }

  Transaction Legs(const std::string& id, TransferKind kind, const std::vector<Amount>& amounts) const {
    Transaction body{"main", id, {}};
    for (size_t i = 0; i < amounts.size(); ++i) {
      Transfer leg =
          Pay(DerivedTransferId(id, i, amounts.size()), payers[i], "shop", amounts[i]).transfers[0];
      leg.kind = kind;
      leg.extras.Edit().as_one = true;
      if (kind != TransferKind::kHold) leg.of = DerivedTransferId("order", i, amounts.size());
      body.transfers.push_back(leg);
    }
    return body;
  }

  /// Holds 100 and 10. The audit of that is saved, so that the next one depends on the saved terms.
  void Hold(const std::string& request = "") {
    Transaction order = Legs("order", TransferKind::kHold, {100, 10});
    if (!request.empty()) order.derived = Boxed(Derivation{TransferKind::kMove, {}, request, {kOne}});
    Commit(order);
    ASSERT_EQ(Audit(), "pass");
  }

  void Adjust(const std::vector<Amount>& amounts, const std::string& caller = "key") {
    Transaction body = Legs("adjust", TransferKind::kAdjust, amounts);
    Derivation derived{TransferKind::kAdjust, "order", R"({"amount":"220"})", {kOne}};
    const auto pending = static_cast<uint8_t>(FollowUpStatus::kHeld);
    derived.guards = {{Guard::Of::kTransfer, kOne, "order~0", pending, 100, 0},
                      {Guard::Of::kTransfer, kOne, "order~1", pending, 10, 0}};
    body.derived = Boxed(derived);
    body.submission = Boxed(Submission{{caller, ""}});
    if (amounts.size() == 3) body.transfers[2].extras.Edit().reopens = Reopening{{}, "order~0"};
    Commit(body);
  }

  std::string Audit() {
    AuditedBooks books;
    books.Add(*shard.machine, shard.journal);
    return Text(books.Continue(ids, &saved));
  }

  const std::vector<std::string> payers = {"promo", "cash", "spare"};
  TestShard shard;
  IdsInMemory ids;
  std::string saved;
};

TEST_F(AuditOrders, SharesThatAreKeptPass) {
  Hold();
  Adjust({200, 20});
  EXPECT_EQ(Audit(), "pass");
}

TEST_F(AuditOrders, AShareThatChangesIsFound) {
  Hold();
  Adjust({180, 40});
  EXPECT_THAT(Audit(), HasSubstr("does not keep the shares"));
}

TEST_F(AuditOrders, ASourceAboveItsMaxIsFound) {
  Hold(kTwoSources);
  Adjust({151, 69});
  EXPECT_THAT(Audit(), HasSubstr("main/promo pays more than its max"));
}

TEST_F(AuditOrders, ASourceAboveItsBalanceIsFound) {
  Hold(kTwoSources);
  Adjust({150, 1001});
  EXPECT_THAT(Audit(), HasSubstr("main/cash pays more than it has"));
}

TEST_F(AuditOrders, WhatAnOlderReleaseScaledPasses) {
  Hold(kTwoSources);
  Adjust({200, 20}, "");
  EXPECT_EQ(Audit(), "pass");
}

TEST_F(AuditOrders, AStandbyLegSurvivesACrashAndPasses) {
  Hold(kTwoSources);
  Adjust({150, 1000, 7});
  const Digest state = shard.machine->digests().state;
  shard.CheckpointNow();
  shard.Crash();
  EXPECT_EQ(shard.machine->digests().state, state);
  EXPECT_TRUE(shard.machine->FindAccount({"main", "spare"})->totals.debits_pending == 7);
  EXPECT_EQ(Audit(), "pass");
}

TEST_F(AuditOrders, ASaleThatLowersADebtIsBookedOnlyFromLevel13) {
  Transaction chargeback = Pay("chargeback", "shop", "world", 18);
  chargeback.transfers[0].extras.Edit().force = true;
  Commit(chargeback);
  const auto sale = [&](const std::string& id, Amount fee) {
    const Transaction body{
        "main",
        id,
        {Pay(id + "~0", "cash", "shop", 15).transfers[0], Pay(id + "~1", "shop", "world", fee).transfers[0]}};
    return shard.Say(Execute(body)).finished.refusal;
  };
  shard.level = LevelOf(Feature::kOrderTerms) - 1;
  EXPECT_EQ(sale("before", 2), Outcome::kInsufficientFunds);
  shard.level = kLevelMax;
  EXPECT_EQ(sale("before", 2), Outcome::kInsufficientFunds) << "a retry gets its first outcome";
  EXPECT_EQ(sale("deeper", 16), Outcome::kInsufficientFunds);
  EXPECT_EQ(sale("after", 2), Outcome::kCommitted);
  const Digest state = shard.machine->digests().state;
  shard.Crash();
  shard.Replay();
  EXPECT_EQ(shard.machine->digests().state, state);
  EXPECT_EQ(Audit(), "pass");
}

}  // namespace
}  // namespace paxledger
