// Settlements on real shards, and the auditor's own calculation of them. A shard trusts the sums of lines that it is given, so a wrong sum
// makes a real journal with a wrong settlement.
#include <gtest/gtest.h>

#include <functional>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "audit/fold/payments/line_history.h"
#include "audit/fold/payments/settlements.h"
#include "ledger/checks.h"
#include "ledger/settlement.h"
#include "tests/unit/audit/audit_world.h"

namespace paxledger {
namespace {

/// Settles alice, who has earned 1,000, to bob on the other shard.
class AuditSettlements : public testing::Test {
 protected:
  void SetUp() override {
    if (!IsActive(Feature::kSettlements, TestLevel())) GTEST_SKIP() << "needs format level 13";
  }

  ShardMachine& machine() { return *world.shards[0]->machine; }

  /// A hold up to now, with a reserve of a tenth. `credits` and `debits` are given as the lines since the last one.
  Transaction Settlement(std::string id, Amount credits, Amount debits, Amount recent_credits = 0) {
    Transaction body = Pay(std::move(id), world.alice, world.bob, 1'000'000);
    Transfer& transfer = body.transfers.front();
    transfer.kind = TransferKind::kHold;
    MakeSettlement({.until = machine().clock(), .reserve = {1, 10, kWindowUs}}, &transfer);
    SettlementBasis basis{
        machine().settlements().Find(std::string("main") + '\0' + world.alice).NextFigures(), recent_credits,
        AvailableToDebit(*machine().FindAccount({"main", world.alice}))};
    basis.figures.credits = credits;
    basis.figures.debits = debits;
    CalculateSettlement(std::move(basis), &body);
    return body;
  }

  /// The rule is a tenth.
  Transaction WithFee(Transaction body, Amount charged) const {
    SettlementTerms terms = *body.transfers.front().extras->settlement;
    terms.fee = {world.world, {.rate = {1, 10}}};
    if (terms.figures.has_value()) terms.figures->fee = charged;
    SetSettled(Boxed(std::move(terms)), body.transfers.front().amount - charged, &body);
    return body;
  }

  static Transaction Following(std::string id, const Transaction& followed, TransferKind kind,
                               Amount amount = 0) {
    const Transfer& of = followed.transfers.front();
    Transaction body = kind == TransferKind::kReverse
                           ? Pay(std::move(id), of.credit_account, of.debit_account, amount)
                           : Pay(std::move(id), of.debit_account, of.credit_account, amount);
    Transfer& transfer = body.transfers.front();
    transfer.kind = kind;
    transfer.of = of.id;
    transfer.extras.Edit().of_settlement = LinkAfter(of, kind);
    return body;
  }

  /// From the beginning, and from where the last call ended.
  void ExpectSound() {
    AuditedBooks books(world.shards);
    for (const audit::AuditReport& report : {books.Audit(), books.Continue(ids, &saved)})
      EXPECT_EQ(Text(report), "pass");
  }
  void ExpectFinding(const std::string& words) {
    AuditedBooks books(world.shards);
    for (const audit::AuditReport& report : {books.Audit(), books.Continue(ids, &saved)}) {
      EXPECT_EQ(report.verdict, audit::Verdict::kFail);
      EXPECT_NE(Text(report).find(words), std::string::npos) << Text(report);
    }
  }

  static constexpr int64_t kWindowUs = 1'800'000'000;
  World world;
  IdsInMemory ids;
  std::string saved;
};

TEST_F(AuditSettlements, PaidRejectedAndReturnedPayoutsPass) {
  ExpectSound();
  const Transaction first = Settlement("week-1", 1000, 0, 1000);
  EXPECT_TRUE(first.transfers.front().amount == 900);
  world.MustCommit(first);
  const Transaction capture = Following("paid", first, TransferKind::kPost, 900);
  world.MustCommit(capture);
  ExpectSound();
  world.PassAnHour(kOne);
  world.MustCommit(Pay("ride", world.world, world.alice, 500));
  world.MustCommit(Following("returned", capture, TransferKind::kReverse, 900));
  const Transaction second = Settlement("week-2", 500, 0, 500);
  EXPECT_TRUE(second.transfers.front().amount == 1450);
  world.MustCommit(second);
  world.MustCommit(Following("rejected", second, TransferKind::kVoid));
  ExpectSound();
  world.MustCommit(Pay("refund", world.alice, world.world, 1500));
  const Transaction nothing = Settlement("week-3", 0, 1500, 500);
  EXPECT_TRUE(SettlesNothing(nothing.transfers.front()));
  world.MustCommit(nothing);
  ExpectSound();
}

TEST_F(AuditSettlements, ALineThatIsLeftOutIsFound) {
  ExpectSound();
  world.MustCommit(Settlement("payout", 999, 0, 1000));
  ExpectFinding("settlement main/payout does not match the lines");
}

TEST_F(AuditSettlements, AFeeThatFollowsItsRulePasses) {
  if (!IsActive(Feature::kDeclaredOrders, TestLevel())) GTEST_SKIP() << "needs format level 14";
  world.MustCommit(WithFee(Settlement("payout", 1000, 0, 1000), 90));
  ExpectSound();
}

TEST_F(AuditSettlements, AWrongFeeIsFound) {
  if (!IsActive(Feature::kDeclaredOrders, TestLevel())) GTEST_SKIP() << "needs format level 14";
  EXPECT_EQ(world.Run(WithFee(Settlement("unruly", 1000, 0, 1000), 89)).kind, DecisionKind::kAborted);
  world.MustCommit(WithFee(Settlement("payout", 500, 0, 1000), 40));
  ExpectFinding("fee 90");
}

TEST_F(AuditSettlements, AWrongReserveIsFound) {
  ExpectSound();
  world.PassAnHour(kOne);
  world.MustCommit(Settlement("payout", 1000, 0, 1000));
  ExpectFinding("reserved 0 |");
}

TEST_F(AuditSettlements, ACutOffAfterTheCommitIsFound) {
  Transaction payout = Settlement("payout", 1000, 0, 1000);
  payout.transfers.front().extras.Edit().settlement.Edit().until.value += 1'000'000;
  world.MustCommit(payout);
  ExpectFinding("is not between the last one and its own commit");
}

TEST_F(AuditSettlements, ACheckpointWithoutLinesLeavesOutOnlyWhatNeedsThem) {
  world.PassAnHour(kOne);
  ExpectSound();
  // An earlier release has neither these tables nor the numbers of accounts.
  ids.rows().DiscardRows("n", "p");
  audit::TableCache cache(ids.rows());
  audit::StoredTable<audit::FoldedAccount>(cache,
                                           audit::TablePrefix(audit::StateTable::kAccounts, kOne.value))
      .Update("", [](audit::FoldedAccount& account) { account.history_number = 0; });
  world.MustCommit(Settlement("week-1", 1000, 0));  // its reserve's window begins before the checkpoint
  EXPECT_EQ(Text(AuditedBooks(world.shards).Continue(ids, &saved)),
            "pass\nnot checked: the lines of settlements that reach back to an audit of an earlier release");
  world.PassAnHour(kOne);
  world.MustCommit(Pay("ride", world.world, world.alice, 500));
  world.MustCommit(Settlement("week-2", 499, 0, 500));
  ExpectFinding("settlement main/week-2 does not match the lines");
}

TEST_F(AuditSettlements, ALineThatIsPaidTwiceIsFound) {
  world.MustCommit(Settlement("week-1", 1000, 0, 1000));
  ExpectSound();
  world.MustCommit(Settlement("week-2", 1000, 0, 1000));
  ExpectFinding("settlement main/week-2 does not match the lines");
}

TEST_F(AuditSettlements, ACaptureThatCountsAsADebitIsFound) {
  const Transaction payout = Settlement("payout", 1000, 0, 1000);
  world.MustCommit(payout);
  Transaction capture = Following("paid", payout, TransferKind::kPost, 900);
  capture.transfers.front().extras = {};
  world.MustCommit(capture);
  ExpectFinding("does not name the settlement that it follows");
}

TEST_F(AuditSettlements, ALineThatArrivesBeforeACutOffIsFound) {
  const Transaction late = Pay("late", world.bob, world.alice, 5);
  const Decision decision = world.VoteOn(late);
  world.PassAnHour(kOne);
  world.MustCommit(Settlement("payout", 1000, 0));
  for (const ShardId shard : {kOne, kTwo})
    world.shards[shard.value]->Say(FinishCommand{TryOf(late), decision}, world.Now());
  ExpectFinding("gained a line before the cut-off");
}

TEST_F(AuditSettlements, AShardAcceptsOnlyOneOfTwoCalculationsFromTheSameState) {
  const Transaction first = Settlement("first", 1000, 0, 1000);
  const Transaction same_cut = Settlement("same-cut", 1000, 0, 1000);
  world.shards[0]->Apply({}, world.Now());
  const Transaction later_cut = Settlement("later-cut", 1000, 0, 1000);
  const Decision decision = world.VoteOn(first);
  // The vote survives a restart, and blocks the others.
  const Digest before = machine().digests().state;
  world.shards[0]->CheckpointNow();
  world.shards[0]->Crash();
  EXPECT_EQ(machine().digests().state, before);
  EXPECT_EQ(machine().TryOut(EncodeTxnCommand(Prepare(later_cut, kShards)))->blockers.size(), 1u);
  for (const ShardId shard : Participants(first, kShards))
    world.shards[shard.value]->Say(FinishCommand{TryOf(first), decision}, world.Now());
  world.shards[0]->CheckpointNow();
  world.shards[0]->Crash();
  world.MustCommit(Pay("ride", world.world, world.alice, 5000));
  EXPECT_EQ(world.Run(same_cut).kind, DecisionKind::kAborted);
  EXPECT_EQ(world.Run(later_cut).kind, DecisionKind::kAborted);
  ExpectSound();
}

/// Audits a first settlement of an account that earned 1,000 and 200, paid 300 after the cut-off, and holds `held`.
/// A shard rejects most wrong figures, so they cannot be planted in a real journal.
uint64_t FindingsOfPayout(Amount amount, Amount held,
                          const std::function<void(audit::BodySettlement&)>& change) {
  IdsInMemory ids;
  audit::TableCache cache(ids.rows());
  audit::Findings findings;
  audit::Settlements settlements(kOne, findings, cache);
  audit::FoldedAccount account;
  account.totals.debits_pending = held;
  audit::JournalValue entry;
  audit::Body& body = entry.commands.emplace_back().body;
  body.ledger = "main";
  body.id = "payout";
  audit::BodyTransfer& transfer = body.transfers.emplace_back();
  transfer.debit_ledger = transfer.credit_ledger = "main";
  const std::string key = audit::KeyOf("main", "driver");
  const auto post = [&](audit::Side side, Amount posted, int64_t at_us) {
    settlements.BeginEntry(LogIndex{static_cast<uint64_t>(at_us / 100)}, at_us - 100, entry);
    (side == audit::Side::kDebit ? account.totals.debits_posted : account.totals.credits_posted) += posted;
    settlements.Add({}, {body, transfer, key, account, side, {posted, 0, 0}, at_us});
  };
  post(audit::Side::kCredit, 1000, 100);
  post(audit::Side::kCredit, 200, 200);
  post(audit::Side::kDebit, 300, 300);
  audit::BodySettlement& terms = transfer.settlement.Edit();
  terms = {200, 1, 3, 100, 5000, std::nullopt, {"", 0, {}, 1200, 0, 66, {}}};
  change(terms);
  transfer.amount = amount;
  post(audit::Side::kDebit, amount, 400);
  return findings.total();
}

TEST(AuditedPayout, HasOnlyOneRightAmount) {
  const auto expect_only = [](Amount amount, Amount held,
                              const std::function<void(audit::BodySettlement&)>& change) {
    EXPECT_EQ(FindingsOfPayout(amount, held, change), 0U);
    EXPECT_EQ(FindingsOfPayout(amount - 1, held, change), 1U);
    EXPECT_EQ(FindingsOfPayout(amount + 1, held, change), 1U);
  };
  expect_only(900, 0, [](audit::BodySettlement&) {});
  expect_only(850, 50, [](audit::BodySettlement&) {});
  expect_only(700, 0, [](audit::BodySettlement& terms) { terms.max_amount = 700; });
  expect_only(10, 0, [](audit::BodySettlement& terms) { terms.recorded_amount = 10; });
  expect_only(800, 0, [](audit::BodySettlement& terms) {
    terms.reserve_window_us = 101;
    terms.figures.reserved = 400;
  });
}

TEST(AuditedPayout, EachWrongFigureIsFound) {
  const std::vector<std::function<void(audit::BodySettlement&)>> changes = {
      [](audit::BodySettlement& terms) { terms.until_us = 199; },
      [](audit::BodySettlement& terms) { terms.until_us = 300; },
      [](audit::BodySettlement& terms) { terms.figures.previous = "earlier"; },
      [](audit::BodySettlement& terms) { terms.figures.after_us = 1; },
      [](audit::BodySettlement& terms) { terms.figures.brought_forward = WideAmount(Amount{1}); },
      [](audit::BodySettlement& terms) { ++terms.figures.credits; },
      [](audit::BodySettlement& terms) { ++terms.figures.debits; },
      [](audit::BodySettlement& terms) { ++terms.figures.reserved; },
      [](audit::BodySettlement& terms) { terms.figures.failed.emplace_back("earlier", 1); }};
  for (size_t i = 0; i < changes.size(); ++i) EXPECT_EQ(FindingsOfPayout(900, 0, changes[i]), 1U) << i;
}

TEST(AuditLineHistory, ALedgerWithoutSettlementsTakesAFewBytesForEachLine) {
  constexpr size_t kLines = 20'000;
  IdsInMemory ids;
  audit::TableCache cache(ids.rows());
  audit::LineHistory history(kOne, cache);
  history.IndexByAccount("marketplace");
  for (size_t n = 0; n < kLines; ++n) {
    history.Add({"wallets", 1 + n * 7919 % 100'000}, 1'800'000'000'000'000 + 1000 * static_cast<int64_t>(n),
                audit::Side::kDebit, 2450);
  }
  cache.Flush();
  size_t bytes = 0;
  for (const auto rows = ids.rows().ScanRows("", ""); rows->Next();)
    bytes += rows->key().size() + rows->value().size();
  EXPECT_GT(bytes, 4 * kLines);
  EXPECT_LT(bytes, 8 * kLines);
}

TEST(AuditLineHistory, SumsLinesByCommitTimeInWhateverOrderTheyArrive) {
  IdsInMemory ids;
  audit::TableCache cache(ids.rows());
  audit::LineHistory history(kOne, cache);
  history.BeginEntry(LogIndex{1}, 0);
  const audit::HistoryAccount driver{"main", history.NewNumber("main")};
  const audit::HistoryAccount other{"main", history.NewNumber("main")};
  const audit::HistoryAccount foreign{"next", history.NewNumber("next")};
  std::mt19937 random(1);  // NOLINT(bugprone-random-generator-seed): the test must repeat
  std::vector<std::pair<int64_t, Amount>> credits;
  for (int64_t n = 0; n < 3000; ++n) {
    if (n == 2000) history.IndexByAccount("main");
    if (n % 700 == 0) cache.Flush();
    credits.emplace_back(1000 + 10 * n - static_cast<int64_t>(random() % (n % 50 == 0 ? 900 : 30)),
                         Amount{1 + random() % 99} << (n % 7 == 0 ? 90 : 0));
    history.Add(driver, credits.back().first, audit::Side::kCredit, credits.back().second);
    history.Add(other, credits.back().first, audit::Side::kDebit, 1);
    history.Add(foreign, credits.back().first, audit::Side::kCredit, 1);
  }
  EXPECT_TRUE(history.SumAfter(other, 0) == (audit::SideSums{3000, 0}));
  for (int64_t at_us = 0; at_us < 32'000; at_us += 97) {
    Amount later = 0;
    for (const auto& [committed_at_us, amount] : credits) later += committed_at_us > at_us ? amount : 0;
    EXPECT_TRUE(history.SumAfter(driver, at_us) == (audit::SideSums{0, later})) << at_us;
  }
  history.BeginEntry(LogIndex{5}, 40'000);  // an earlier release has read the entries between
  EXPECT_FALSE(history.SumAfter(driver, 39'999).has_value());
  EXPECT_TRUE(history.SumAfter(driver, 40'000).has_value());
}

}  // namespace
}  // namespace paxledger
