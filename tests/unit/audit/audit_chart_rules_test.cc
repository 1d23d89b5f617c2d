// Shards do not enforce `require` and `pays_refunds`, so a violation needs no forged journal.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/level.h"
#include "tests/unit/audit/audit_world.h"

namespace paxledger {
namespace {

/// `near` is the shard that gives out the versions of the chart, and `far` is the other one.
class AuditChartRules : public testing::Test {
 protected:
  void SetUp() override {
    if (!IsActive(Feature::kChartRules, TestLevel())) GTEST_SKIP() << "needs format level 13";
  }

  void SetChart(std::vector<AccountClass> classes, const std::vector<ShardId>& shards = {kOne, kTwo}) {
    rules.version = ++rules.chart_version;
    rules.chart = Chart(std::move(classes), Chart::Strict::kNo);
    for (const ShardId shard : shards)
      world.shards[shard.value]->Apply({SetRulesCommand{"main", rules}}, world.Now());
  }
  static std::vector<AccountClass> Goodwill(bool pays_refunds) {
    return {{.match = "goodwill:*", .pays_refunds = pays_refunds}};
  }
  static std::vector<AccountClass> Wallets() {
    return {{.match = "user:*", .require = {"USD/2", LimitRule::kDebitsMustNotExceedCredits, Side::kCredit}}};
  }

  std::string OpenOn(ShardId shard, const std::string& stem, AccountSpec spec = Unlimited()) {
    std::string id = AccountOn(shard, kShards, stem);
    world.Open(shard, id, std::move(spec));
    return id;
  }

  /// Books a sale, and returns its refund by a new goodwill account. Only `shard` takes part in either.
  Transaction RefundOn(ShardId shard) {
    const std::string stem = std::to_string(++sales) + "-";
    const std::string buyer = OpenOn(shard, "buyer" + stem);
    const std::string shop = OpenOn(shard, "shop" + stem);
    const Transaction sale = Pay(PlacedTransactionId("sale" + stem, shard), buyer, shop, 100);
    world.MustCommit(sale);
    Transaction refund =
        Pay(PlacedTransactionId("refund" + stem, shard), OpenOn(shard, "goodwill:" + stem), buyer, 100);
    refund.transfers[0].kind = TransferKind::kReverse;
    refund.transfers[0].of = sale.id;
    refund.transfers[0].extras.Edit().paid = 100;
    refund.transfers[0].extras.Edit().paid_for = PaidFor{shop, "", 0};
    return refund;
  }
  static Transaction AsPending(Transaction refund) {
    Transfer& transfer = refund.transfers[0];
    TransferExtras& extras = transfer.extras.Edit();
    transfer.kind = TransferKind::kHold;
    extras.payment = std::exchange(transfer.of, {});
    extras.payment_amount = extras.paid_for->held = std::exchange(extras.paid, 0);
    return refund;
  }

  /// An audit that continues from the last call must say the same as a full one.
  std::string Audit() {
    AuditedBooks books(world.shards);
    std::string text = Text(books.Audit());
    EXPECT_EQ(Text(books.Continue(ids, &saved)), text);
    return text;
  }
  std::string AuditOnly(const std::string& ledger) {
    AuditedBooks books(world.shards);
    IdsInMemory own_ids;
    audit::Auditor auditor(books, own_ids, nullptr);
    auditor.ReportOnly(ledger);
    return Text(auditor.Run().value());
  }

  const ShardId near = ShardOfRules("main", kShards);
  const ShardId far{1 - near.value};
  World world;
  LedgerRules rules;
  int sales = 0;
  IdsInMemory ids;
  std::string saved;
};

constexpr char kNeverAllowed[] = "but no chart had given its class pays_refunds";
constexpr char kRefundInDoubt[] =
    "pass\nnot checked: whether another version of the chart accepted refund main/refund";

TEST_F(AuditChartRules, RefundsByAMarkedClassPass) {
  SetChart(Goodwill(true));
  ASSERT_EQ(Audit(), "pass");
  for (const ShardId shard : {near, far}) {
    world.MustCommit(RefundOn(shard));
    world.MustCommit(AsPending(RefundOn(shard)));
  }
  SetChart(Goodwill(false));
  EXPECT_EQ(Audit(), "pass");
}

TEST_F(AuditChartRules, ARefundWithoutAChartIsFound) {
  world.MustCommit(RefundOn(near));
  EXPECT_THAT(Audit(), testing::HasSubstr(kNeverAllowed));
}

TEST_F(AuditChartRules, APendingRefundByAnotherClassIsFound) {
  SetChart({{.match = "goodwill:*"}, {.match = "promo:*", .pays_refunds = true}});
  SetChart(Goodwill(false));
  ASSERT_EQ(Audit(), "pass");
  world.MustCommit(AsPending(RefundOn(near)));
  EXPECT_THAT(Audit(), testing::HasSubstr(kNeverAllowed));
}

TEST_F(AuditChartRules, ALaterChartDoesNotExcuseARefund) {
  world.MustCommit(RefundOn(near));
  SetChart(Goodwill(true));
  EXPECT_THAT(Audit(), testing::HasSubstr(kNeverAllowed));
}

TEST_F(AuditChartRules, APayerOnAnotherShardIsFoundIfTheShardOfTheChartVotes) {
  Transaction refund = RefundOn(far);
  refund.id = refund.transfers[0].id = PlacedTransactionId("refund", near);
  world.MustCommit(refund);
  EXPECT_THAT(Audit(), testing::HasSubstr(kNeverAllowed));
}

TEST_F(AuditChartRules, APayerThatOnlyOtherShardsSawIsNamed) {
  world.MustCommit(RefundOn(far));
  EXPECT_THAT(Audit(), testing::StartsWith(kRefundInDoubt));
}

TEST_F(AuditChartRules, AChartThatHasNotReachedThePayersShardCounts) {
  SetChart(Goodwill(true), {near});
  world.MustCommit(RefundOn(far));
  EXPECT_EQ(Audit(), "pass");
}

TEST_F(AuditChartRules, ARefundThatArrivesAfterTheChartChangedIsNamedButPasses) {
  SetChart(Goodwill(true));
  const Transaction delayed = RefundOn(near);
  SetChart({});
  ASSERT_EQ(Audit(), "pass");
  world.PassAnHour(near);
  world.MustCommit(delayed);
  EXPECT_THAT(Audit(), testing::StartsWith(kRefundInDoubt));
}

TEST_F(AuditChartRules, AChartThatChangesBetweenVoteAndFinishDoesNotCount) {
  SetChart(Goodwill(true));
  Transaction refund = RefundOn(far);
  refund.id = refund.transfers[0].id = PlacedTransactionId("refund", near);
  const Decision decision = world.VoteOn(refund);
  ASSERT_EQ(decision.kind, DecisionKind::kCommitted);
  SetChart(Goodwill(false));
  ASSERT_EQ(Audit(), "pass");
  for (const auto& shard : world.shards) shard->Say(FinishCommand{TryOf(refund), decision}, world.Now());
  EXPECT_EQ(Audit(), "pass");
}

TEST_F(AuditChartRules, ACaptureAndAnUndoNeedNoMark) {
  SetChart(Goodwill(true));
  const Transaction pending = AsPending(RefundOn(near));
  const Transaction refund = RefundOn(near);
  world.MustCommit(pending);
  world.MustCommit(refund);
  SetChart({});
  Transaction capture = pending;
  capture.id = capture.transfers[0].id = PlacedTransactionId("capture", near);
  capture.transfers[0].kind = TransferKind::kPost;
  capture.transfers[0].of = pending.id;
  world.MustCommit(capture);
  Transaction undo = refund;
  Transfer& back = undo.transfers[0];
  undo.id = back.id = PlacedTransactionId("undo", near);
  std::swap(back.debit_account, back.credit_account);
  back.extras.Edit().payment = std::exchange(back.of, refund.id);
  back.extras.Edit().payment_amount = 100;
  world.MustCommit(undo);
  EXPECT_EQ(Audit(), "pass");
}

TEST_F(AuditChartRules, AccountsThatTheRequirementsDoNotForbidPass) {
  const std::string older = OpenOn(far, "user:older");
  SetChart(Wallets(), {near});
  OpenOn(far, "user:before-the-chart-arrived");
  SetChart(Wallets());
  world.Open(far, older, Unlimited());  // a late copy of the command
  OpenOn(near, "no-class");
  for (const ShardId shard : {near, far}) OpenOn(shard, "user:right", Limited());
  EXPECT_EQ(Audit(), "pass");
}

TEST_F(AuditChartRules, EachUnmetRequirementIsNamedInEveryLaterReportOfItsLedger) {
  SetChart(Wallets());
  ASSERT_EQ(Audit(), "pass");
  AccountSpec debit_side = Limited();
  debit_side.normal_side = Side::kDebit;
  const std::vector<std::pair<std::string, AccountSpec>> wrong = {
      {"asset", Limited("EUR/2")}, {"limit", Unlimited()}, {"normal_side", debit_side}};
  std::string expected = "pass";
  for (const auto& [field, spec] : wrong) {
    absl::StrAppend(&expected, "\nnot checked: whether an earlier chart accepted account main/",
                    OpenOn(field == "limit" ? near : far, "user:" + field, spec),
                    ": it was created without the ", field, " that the class user:* required");
    EXPECT_EQ(Audit(), expected);
  }
  EXPECT_EQ(AuditOnly("main"), expected);
  EXPECT_EQ(AuditOnly("other"), "pass");
}

TEST_F(AuditChartRules, OnlyTheFirstAccountsAreNamed) {
  SetChart(Wallets());
  for (int n = 0; n < 30; ++n) OpenOn(near, absl::StrCat("user:", n, "-"));
  EXPECT_THAT(Audit(), testing::EndsWith("only the first 10 are named"));
  EXPECT_EQ(AuditedBooks(world.shards).Audit().not_checked.size(), 11U);
}

}  // namespace
}  // namespace paxledger
