// Shards book the shares that a coordinator computes, so only the auditor can find a wrong one.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "audit/fold/payments/share_rules.h"
#include "base/level.h"
#include "ledger/payments/order_terms.h"
#include "tests/unit/audit/audit_world.h"
#include "tests/unit/ledger/random_shares.h"

namespace paxledger {
namespace {

using testing::HasSubstr;

constexpr char kRide[] =
    R"({"transfers":[{"name":"charge","debit_account":"rider","credit_account":"via","amount":"1000"},)"
    R"({"name":"fee","debit_account":"via","credit_account":"fees","share":{"of":"charge","rate":"1/10","fixed":"250"}},)"
    R"({"name":"driver","debit_account":"via","credit_account":"driver","share":{"of":"charge","rest":true}}]})";

class AuditShares : public testing::Test {
 protected:
  AuditShares() {
    shard.level = kLevelMax;
    for (const char* account : {"rider", "via", "fees", "driver"}) shard.Apply({Open(account, Unlimited())});
  }

  static Transaction Legs(const std::string& id, TransferKind kind, const std::vector<Amount>& amounts) {
    Transaction body{"main", id, {}};
    for (const auto& [debit, credit] : {std::pair("rider", "via"), {"via", "fees"}, {"via", "driver"}}) {
      const size_t i = body.transfers.size();
      Transfer leg = Pay(DerivedTransferId(id, i, 3), debit, credit, amounts[i]).transfers[0];
      leg.kind = kind;
      if (kind != TransferKind::kMove) leg.extras.Edit().as_one = true;
      if (kind == TransferKind::kPost) leg.of = DerivedTransferId("ride", i, 3);
      leg.keeps_rest = kind == TransferKind::kPost;
      body.transfers.push_back(leg);
    }
    return body;
  }

  /// Each audit goes on from the saved state of the last one.
  std::string CommitAndAudit(const Transaction& body) {
    EXPECT_EQ(shard.Say(Execute(body)).finished.kind, DecisionKind::kCommitted) << body.id;
    AuditedBooks books;
    books.Add(*shard.machine, shard.journal);
    return Text(books.Continue(ids, &saved));
  }

  std::string Create(TransferKind kind, const std::vector<Amount>& amounts) {
    Transaction order = Legs("ride", kind, amounts);
    std::string request = kRide;
    if (kind == TransferKind::kHold) request.insert(1, R"("pending":true,)");
    order.derived = Boxed(Derivation{TransferKind::kMove, {}, request, {kOne}});
    held = amounts;
    return CommitAndAudit(order);
  }

  /// The next part, as `request` asks for it.
  Transaction Part(const std::string& id, const std::vector<Amount>& amounts,
                   const std::string& request = R"({"amount":"400","final":false})") {
    Transaction body = Legs(id, TransferKind::kPost, amounts);
    Derivation derived{TransferKind::kPost, "ride", request, {kOne}};
    for (size_t i = 0; i < amounts.size(); ++i) {
      derived.guards.push_back({Guard::Of::kTransfer, kOne, body.transfers[i].of,
                                static_cast<uint8_t>(FollowUpStatus::kHeld), held[i], captured[i]});
      held[i] -= amounts[i];
      captured[i] += amounts[i];
    }
    body.derived = Boxed(derived);
    body.submission = Boxed(Submission{{"key", ""}});
    return body;
  }
  std::string CapturePart(const std::string& id, const std::vector<Amount>& amounts) {
    return CommitAndAudit(Part(id, amounts));
  }
  std::string CaptureAll(const std::vector<Amount>& amounts, const std::string& request) {
    Transaction body = Part("all", amounts, request);
    for (Transfer& leg : body.transfers) leg.keeps_rest = false;
    return CommitAndAudit(body);
  }

  std::string AdjustRide(const std::string& request, const std::vector<Amount>& amounts) {
    Transaction body = Legs("adjust", TransferKind::kAdjust, amounts);
    Derivation derived{TransferKind::kAdjust, "ride", request, {kOne}};
    for (size_t i = 0; i < held.size(); ++i) {
      body.transfers[i].of = DerivedTransferId("ride", i, 3);
      derived.guards.push_back({Guard::Of::kTransfer, kOne, body.transfers[i].of,
                                static_cast<uint8_t>(FollowUpStatus::kHeld), held[i], captured[i]});
    }
    held = amounts;
    body.derived = Boxed(derived);
    return CommitAndAudit(body);
  }

  TestShard shard;
  IdsInMemory ids;
  std::string saved;
  std::vector<Amount> held;
  std::vector<Amount> captured = {0, 0, 0};
};

TEST_F(AuditShares, CapturesThatFollowTheRulesPass) {
  ASSERT_EQ(Create(TransferKind::kHold, {1000, 350, 650}), "pass");
  EXPECT_EQ(CapturePart("first", {400, 290, 110}), "pass");
  EXPECT_EQ(CapturePart("second", {400, 40, 360}), "pass");
}

TEST_F(AuditShares, AWrongShareOfAPostedOrderIsFound) {
  EXPECT_THAT(Create(TransferKind::kMove, {1000, 351, 649}), HasSubstr("are not what its shares give"));
}

TEST_F(AuditShares, AFixedFeeThatIsScaledIsFound) {
  ASSERT_EQ(Create(TransferKind::kHold, {1000, 350, 650}), "pass");
  EXPECT_THAT(CapturePart("first", {400, 140, 260}), HasSubstr("does not follow the share rule of leg fee"));
}

TEST_F(AuditShares, OneUnitTooMuchInASecondCaptureIsFound) {
  ASSERT_EQ(Create(TransferKind::kHold, {1000, 350, 650}), "pass");
  ASSERT_EQ(CapturePart("first", {400, 290, 110}), "pass");
  EXPECT_THAT(CapturePart("second", {400, 41, 359}), HasSubstr("does not follow the share rule of leg fee"));
}

TEST_F(AuditShares, AFeeThatWasSetAndIsForgottenIsFound) {
  ASSERT_EQ(Create(TransferKind::kHold, {1000, 350, 650}), "pass");
  ASSERT_EQ(AdjustRide(R"({"transfers":{"fee":"345"}})", {1000, 345, 655}), "pass");
  EXPECT_THAT(CapturePart("first", {400, 290, 110}), HasSubstr("does not follow the share rule of leg fee"));
}

TEST_F(AuditShares, AFeeThatWasSetAndIsChargedPasses) {
  ASSERT_EQ(Create(TransferKind::kHold, {1000, 350, 650}), "pass");
  ASSERT_EQ(AdjustRide(R"({"transfers":{"fee":"345"}})", {1000, 345, 655}), "pass");
  EXPECT_EQ(CapturePart("first", {400, 345, 55}), "pass");
}

TEST_F(AuditShares, AnAdjustmentThatFollowsTheRulesPasses) {
  ASSERT_EQ(Create(TransferKind::kHold, {1000, 350, 650}), "pass");
  ASSERT_EQ(AdjustRide(R"({"amount":"2000"})", {2000, 450, 1550}), "pass");
  ASSERT_EQ(CapturePart("first", {400, 290, 110}), "pass");
  EXPECT_EQ(CaptureAll({1600, 160, 1440}, "{}"), "pass");
}

TEST_F(AuditShares, AnAdjustmentThatScalesTheFixedFeeIsFound) {
  ASSERT_EQ(Create(TransferKind::kHold, {1000, 350, 650}), "pass");
  EXPECT_THAT(AdjustRide(R"({"amount":"2000"})", {2000, 700, 1300}),
              HasSubstr("does not follow the share rule of leg fee"));
}

TEST_F(AuditShares, AWrongShareOfAHeldOrderIsFound) {
  EXPECT_THAT(Create(TransferKind::kHold, {1000, 349, 651}), HasSubstr("are not what its shares give"));
}

TEST_F(AuditShares, AShareFromAnotherAccountIsFound) {
  Transaction order = Legs("ride", TransferKind::kMove, {1000, 350, 650});
  order.transfers[1].debit_account = "rider";
  order.derived = Boxed(Derivation{TransferKind::kMove, {}, kRide, {kOne}});
  EXPECT_THAT(CommitAndAudit(order), HasSubstr("are not what its shares give"));
}

TEST_F(AuditShares, ACaptureBelowTheFixedFeeIsFound) {
  ASSERT_EQ(Create(TransferKind::kHold, {1000, 350, 650}), "pass");
  EXPECT_THAT(CaptureAll({200, 199, 1}, R"({"amount":"200"})"), HasSubstr("exceed its amount"));
}

TEST_F(AuditShares, AFullCaptureThatTakesLessThanIsHeldIsFound) {
  ASSERT_EQ(Create(TransferKind::kHold, {1000, 350, 650}), "pass");
  EXPECT_THAT(CaptureAll({999, 349, 650}, "{}"), HasSubstr("did not capture what leg 0 held"));
}

TEST_F(AuditShares, ACaptureThatIgnoresTheEarlierOnesIsFound) {
  ASSERT_EQ(Create(TransferKind::kHold, {1000, 350, 650}), "pass");
  ASSERT_EQ(CapturePart("first", {400, 290, 110}), "pass");
  Transaction second = Part("second", {400, 40, 360});
  second.derived.Edit().guards.clear();
  EXPECT_THAT(CommitAndAudit(second), HasSubstr("from wrong earlier amounts of leg 0 [1000 | 0]"));
}

TEST_F(AuditShares, ARequestIsBlockedIfItsOrderWasChangedMeanwhile) {
  ASSERT_EQ(Create(TransferKind::kHold, {1000, 350, 650}), "pass");
  ASSERT_EQ(CapturePart("first", {400, 290, 110}), "pass");
  const auto vote_after = [&](const std::string& id, const std::string& last) {
    Transaction body = Legs(id, TransferKind::kPost, {400, 40, 360});
    const Guard guard{Guard::Of::kLastChange, kOne, "ride~0", 1, FingerprintOfChange(last), 0};
    body.derived = Boxed(Derivation{TransferKind::kPost, "ride", "{}", {kOne}, {guard}});
    return shard.Say(Execute(body)).kind;
  };
  EXPECT_EQ(vote_after("stale", "earlier~0"), VoteKind::kBlocked);
  EXPECT_EQ(vote_after("current", "first~0"), VoteKind::kFinished);
}

audit::RequestedLegs AsAudited(const ShareRules& rules) {
  using Kind = audit::RequestedLeg::Kind;
  audit::RequestedLegs legs(rules.size());
  for (size_t i = 1; i < rules.size(); ++i) {
    const ShareRule& rule = *rules[i];
    const Kind kind = rule.is_deducted ? Kind::kDeducted : Kind::kOnTop;
    legs[i] = {{rule.rate.numerator, rule.rate.denominator, rule.fixed, rule.min, rule.max,
                std::string(RoundingName(rule.rounding))},
               rule.is_rest ? Kind::kRest : kind,
               "",
               rule.of.front(),
               {rule.less.begin(), rule.less.end()}};
  }
  return legs;
}

// A false finding is as bad as a missed one, so the two implementations must agree to the unit.
TEST(RecomputedShares, AreThoseOfTheLedger) {
  for (uint64_t seed = 0; seed < 2000 && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    Random random(seed);
    ShareRules rules = RandomShares(random);
    if (random.Below(3) == 0) rules.pop_back();
    rules.emplace_back(ShareRule{.of = {random.Below(rules.size())}, .rate = {2, 7}, .min = 3});
    rules.emplace_back(ShareRule{.of = {1}, .rate = {1, 5}, .is_deducted = true});
    const Amount unit = random.Below(4) == 0 ? (Amount{1} << 105) + 12345 : 1;
    std::vector<ShareInput> legs = HeldLegs(unit * (1000 + random.Below(9000)), rules);
    for (int step = 0; step < 12; ++step) {
      for (ShareInput& leg : legs) {
        leg.amount.reset();
        if (leg.rule == nullptr || random.Below(12) == 0)
          leg.amount = random.Below(5) == 0 ? 0 : unit * RandomStep(random);
      }
      const ShareOptions options{random.Below(4) != 0, random.Below(2) == 0};
      const ShareAmounts shares = ApplyShares(legs, options);
      std::vector<audit::LegChange> changes;
      for (const ShareInput& leg : legs)
        changes.push_back({leg.captured, leg.held, leg.amount.value_or(0), leg.amount.has_value()});
      const audit::RecomputedShares again = audit::RecomputeShares(
          AsAudited(rules), changes, {!options.keeps_rest, true, false, options.takes_leftovers});
      ASSERT_EQ(again.exceed, shares.exceeded.has_value());
      if (again.exceed) continue;
      ASSERT_TRUE(again.amounts == shares.amounts);
      options.keeps_rest ? Capture(shares, &legs) : Adjust(shares, &legs);
    }
  }
}

}  // namespace
}  // namespace paxledger
