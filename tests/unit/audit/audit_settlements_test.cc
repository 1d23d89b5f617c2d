// Settlements on real shards, and the auditor's own calculation of them. A shard trusts the sums of lines that it is given, so a wrong sum
// makes a real journal with a wrong settlement.
#include <gtest/gtest.h>

#include <functional>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "audit/fold/payments/line_history.h"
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
    CalculateSettlement(std::move(basis), &transfer);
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
      EXPECT_EQ(report.verdict, audit::Verdict::kPass) << Text(report);
  }
  void ExpectFinding(const std::string& words) {
    const audit::AuditReport report = AuditedBooks(world.shards).Audit();
    EXPECT_EQ(report.verdict, audit::Verdict::kFail);
    EXPECT_NE(Text(report).find(words), std::string::npos) << Text(report);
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
  world.MustCommit(Settlement("payout", 999, 0, 1000));
  ExpectFinding("settlement main/payout does not match the lines");
}

TEST_F(AuditSettlements, AWrongReserveIsFound) {
  world.PassAnHour(kOne);
  world.MustCommit(Settlement("payout", 1000, 0, 1000));
  ExpectFinding("reserved 0 |");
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

TEST(AuditLineHistory, SumsLinesByCommitTimeInWhateverOrderTheyArrive) {
  IdsInMemory ids;
  audit::TableCache cache(ids.rows());
  audit::LineHistory history(kOne, cache);
  history.BeginEntry(LogIndex{1}, 0);
  std::mt19937 random(1);  // NOLINT(bugprone-random-generator-seed): the test must repeat
  std::vector<std::pair<int64_t, Amount>> credits;
  for (int64_t n = 0; n < 3000; ++n) {
    if (n == 2000) history.IndexByAccount();
    if (n % 700 == 0) cache.Flush();
    credits.emplace_back(1000 + 10 * n - static_cast<int64_t>(random() % (n % 50 == 0 ? 900 : 30)),
                         1 + random() % 99);
    history.Add("driver", credits.back().first, audit::Side::kCredit, credits.back().second);
    history.Add("other", credits.back().first, audit::Side::kCredit, 1);
  }
  for (int64_t at_us = 0; at_us < 32'000; at_us += 97) {
    Amount later = 0;
    for (const auto& [committed_at_us, amount] : credits) later += committed_at_us > at_us ? amount : 0;
    EXPECT_TRUE(history.SumAfter("driver", at_us) == (audit::SideSums{0, later})) << at_us;
  }
  history.BeginEntry(LogIndex{5}, 40'000);  // an earlier release has read the entries between
  EXPECT_FALSE(history.SumAfter("driver", 39'999).has_value());
  EXPECT_TRUE(history.SumAfter("driver", 40'000).has_value());
}

}  // namespace
}  // namespace paxledger
