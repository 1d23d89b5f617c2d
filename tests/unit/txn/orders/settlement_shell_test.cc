// Settlements on whole nodes. Each data centre has two, so half of the shards are on another node than the coordinator.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "ledger/settlement.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger {
namespace {

int64_t Small(const WideAmount& amount) { return static_cast<int64_t>(amount.low); }

class SettlementShell : public testing::Test {
 protected:
  SettlementShell() {
    cluster.Open("world", LimitRule::kNone);
    for (const std::string& id : {driver, bank}) cluster.Open(id, LimitRule::kNone);
  }

  Transaction Payout(std::string id, LogTime until, ReserveRule reserve = {},
                     const std::string& account = "") const {
    Transaction body = Payment(std::move(id), account.empty() ? driver : account, bank, 1'000'000'000);
    body.transfers.front().kind = TransferKind::kHold;
    MakeSettlement({.until = until, .reserve = reserve}, &body.transfers.front());
    return body;
  }
  LogTime Earn(Amount amount) { return cluster.Pay(1, NextId(), "world", driver, amount).committed_at; }
  std::string NextId() { return absl::StrCat("t-", ++ids); }
  LogTime Now() { return LogTime{cluster.clock(1).WallMicros()}; }
  FollowUpResult Follow(uint32_t via, std::string of, TransferKind kind) {
    FollowUpRequest request;
    request.of = std::move(of);
    request.kind = kind;
    request.id = NextId();
    return cluster.FollowUp(via, std::move(request)).value();
  }
  /// Sends without waiting. `result` must outlive the call.
  void Start(uint32_t via, Transaction body, std::optional<TransactionResult>* result) {
    cluster.node(via).Execute(
        {std::move(body)}, LogTime{}, cluster.In(via, absl::Seconds(20)),
        [result](std::vector<TransactionResult> all) { *result = std::move(all.front()); });
  }

  ShellCluster cluster = ShellCluster::Newest(2);
  const std::string driver = AccountOn(ShardId{1});
  const std::string bank = AccountOn(ShardId{2});
  int ids = 0;
};

/// An account's lines and payouts, and what a settlement must say of them.
struct PayoutModel {
  struct Line {
    LogTime at;
    int64_t amount = 0;
  };
  int64_t Sum(LogTime after, LogTime until, int sign) const {
    int64_t sum = 0;
    for (const Line& line : earned)
      sum += after < line.at && line.at <= until ? std::max<int64_t>(sign * line.amount, 0) : 0;
    return sum;
  }
  int64_t Net(LogTime until) const { return Sum({}, until, 1) - Sum({}, until, -1); }

  void ExpectSettled(const TransactionResult& result, LogTime until, int64_t window_us) {
    ASSERT_EQ(result.state, TransactionState::kCommitted);
    const SettlementFigures& figures = *result.settlement->figures;
    const int64_t due = std::max<int64_t>(Net(until) - paid, 0);
    const int64_t reserved = std::min(due, Sum(LogTime{until.value - window_us}, until, 1) / 10);
    EXPECT_EQ(figures.after, cut);
    EXPECT_EQ(Small(figures.brought_forward), Net(cut) - paid);
    EXPECT_EQ(Small(figures.credits), Sum(cut, until, 1));
    EXPECT_EQ(Small(figures.debits), Sum(cut, until, -1));
    EXPECT_EQ(Small(figures.reserved), reserved);
    EXPECT_EQ(Small(result.moved), std::clamp<int64_t>(Net(LogTime{INT64_MAX}) - paid, 0, due - reserved));
    paid += Small(result.moved);
    cut = until;
  }

  std::vector<Line> earned;
  int64_t paid = 0;  // or pending
  LogTime cut;
};

TEST_F(SettlementShell, EveryLineIsInOneSettlementWhateverBecomesOfThePayouts) {
  Random random(7);
  PayoutModel model;
  std::map<LogTime, std::string> settlements;  // by cut-off
  std::vector<std::pair<std::string, int64_t>> pending;
  std::vector<std::pair<std::string, int64_t>> captured;
  for (uint32_t step = 0; step < 60; ++step) {
    const uint32_t via = 1 + step % cluster.nodes();
    std::vector<Transaction> rides;
    std::vector<int64_t> amounts;
    for (uint64_t n = random.Below(step % 10 == 0 ? 150 : 8); n > 0; --n) {
      const Amount amount = 1 + random.Below(900);
      const bool refunds = random.Below(5) < 2;
      rides.push_back(Payment(NextId(), refunds ? driver : "world", refunds ? "world" : driver, amount));
      amounts.push_back(refunds ? -Small(amount) : Small(amount));
    }
    const std::vector<TransactionResult> results = cluster.Execute(via, std::move(rides));
    for (size_t i = 0; i < results.size(); ++i) model.earned.push_back({results[i].committed_at, amounts[i]});
    if (const uint64_t choice = random.Below(4); choice == 0 && !captured.empty()) {
      ASSERT_EQ(Follow(via, captured.back().first, TransferKind::kReverse).result.state,
                TransactionState::kCommitted);
      model.paid -= captured.back().second;
      captured.pop_back();
    } else if (choice < 3 && !pending.empty()) {
      const auto [id, amount] = pending.front();
      pending.erase(pending.begin());
      const FollowUpResult ended = Follow(via, id, choice == 1 ? TransferKind::kVoid : TransferKind::kPost);
      ASSERT_EQ(ended.result.state, TransactionState::kCommitted);
      if (choice == 1) model.paid -= amount;
      if (choice != 1) captured.emplace_back(ended.transaction.id, amount);
    }
    cluster.RunFor(absl::Milliseconds(20));
    if (step % 2 == 0 || model.earned.empty()) continue;
    // Exactly the time of a line, or some time since the last cut-off.
    const int64_t since_us = std::max(model.cut, model.earned.front().at).value + 1;
    LogTime until{since_us +
                  static_cast<int64_t>(random.Below(static_cast<uint64_t>(Now().value - since_us)))};
    if (step % 3 == 0 && model.earned.back().at > model.cut) until = model.earned.back().at;
    const auto window_us = static_cast<int64_t>(1 + random.Below(600'000));
    const std::string id = settlements[until] = NextId();
    const TransactionResult result = cluster.Execute(via, {Payout(id, until, {1, 10, window_us})}).front();
    ASSERT_NO_FATAL_FAILURE(model.ExpectSettled(result, until, window_us));
    if (result.moved != 0) pending.emplace_back(id, Small(result.moved));
  }
  for (const uint32_t via : {1u, 4u}) {
    StatementRequest all;
    all.account = {"main", driver};
    all.limit = 1000;
    size_t earned = 0;
    const StatementPage page = cluster.ReadStatement(via, all).value();
    for (const StatementLine& line : page.lines) {
      const auto covering = settlements.lower_bound(line.line.key.committed_at);
      const bool is_own = line.counterpart == bank;
      earned += is_own ? 0 : 1;
      EXPECT_EQ(line.of_settlement.empty(), !is_own);
      EXPECT_EQ(line.settlement, is_own || covering == settlements.end() ? "" : covering->second);
    }
    EXPECT_EQ(earned, model.earned.size());
  }
  EXPECT_TRUE(cluster.RunUntil([&] { return cluster.Settled(); }));
}

TEST_F(SettlementShell, RunsThatRacePayOnceAlsoWhileANodeIsKilled) {
  for (uint32_t round = 0; round < 8; ++round) {
    const LogTime until = Earn(100);
    std::optional<TransactionResult> results[3];
    const auto payout = [&](uint32_t dc) { return Payout(absl::StrCat("run-", round, "-", dc), until); };
    for (uint32_t dc = 0; dc < 3; ++dc) Start(1 + dc, payout(dc), &results[dc]);
    cluster.RunFor(absl::Microseconds(1500 * round));
    cluster.Kill(1);
    ASSERT_TRUE(cluster.RunUntil([&] { return results[1].has_value() && results[2].has_value(); }));
    cluster.StartNode(1);
    int committed = 0;
    for (uint32_t dc = 0; dc < 3; ++dc) {
      const TransactionResult result = cluster.Execute(5, {payout(dc)}, absl::Seconds(50)).front();
      committed += result.state == TransactionState::kCommitted ? 1 : 0;
      EXPECT_TRUE(result.state == TransactionState::kCommitted ? result.moved == 100
                                                               : result.refusal == Outcome::kAlreadySettled);
    }
    EXPECT_EQ(committed, 1) << round;
    cluster.RunFor(absl::Seconds(1));
  }
  EXPECT_TRUE(cluster.Read(2, driver)->account->totals.debits_pending == 800);
  EXPECT_GT(cluster.Hits("settlement.outdated"), 0u);
}

TEST_F(SettlementShell, ALineThatIsCommittedButNotFinishedIsCovered) {
  const Transaction ride = Payment(IdAt(ShardId{1}, "ride"), bank, driver, 70);
  HandTo(cluster, {ShardId{1}, ShardId{2}}, PrepareOf(ride, 1, Now().value + 30'000'000));
  ASSERT_GT(cluster.InDoubt(), 0u);
  const TransactionResult result = cluster.Execute(3, {Payout("payout", Now())}).front();
  EXPECT_EQ(Small(result.settlement->figures->credits), 70);
  EXPECT_EQ(Small(result.moved), 70);
}

TEST_F(SettlementShell, APaymentInDoubtDelaysOnlyASettlementThatDependsOnIt) {
  // While the nodes connect, they report peers as lost, and a blocking try is then ended early (transactions.md rule 7).
  cluster.RunFor(absl::Microseconds(limits::kRequestTimeoutMaxUs) + absl::Seconds(2));
  const LogTime until = Earn(100);
  const LogTime later = Earn(50);
  const Transaction stuck = Payment(IdAt(ShardId{1}, "stuck"), driver, bank, 30);
  HandTo(cluster, {ShardId{1}}, PrepareOf(stuck, 1, Now().value + 30'000'000));
  EXPECT_EQ(Small(cluster.Execute(1, {Payout("covered", until)}).front().moved), 100);
  EXPECT_EQ(cluster.Execute(1, {Payout("short", later)}).front().state, TransactionState::kContended);
  HandTo(cluster, {ShardId{2}}, PrepareOf(stuck, 1, Now().value + 30'000'000));
  EXPECT_EQ(Small(cluster.Execute(1, {Payout("short", later)}).front().moved), 20);
}

TEST_F(SettlementShell, ADryRunAndAReplayShowTheFigures) {
  const Transaction payout = Payout("payout", Earn(100));
  const TransactionResult tried = cluster.TryOut(4, payout).value();
  const TransactionResult booked = cluster.Execute(1, {payout}).front();
  Earn(5);
  for (const TransactionResult& result :
       {tried, cluster.Execute(2, {payout}).front(), cluster.TryOut(6, payout).value()}) {
    EXPECT_EQ(Small(result.moved), 100);
    EXPECT_TRUE(result.settlement.any() && result.settlement == booked.settlement);
  }
  const Transaction early = Payout("early", LogTime{Now().value + 60'000'000});
  EXPECT_EQ(cluster.Execute(1, {early}).front().state, TransactionState::kInvalid);
}

TEST_F(SettlementShell, ABatchSharesItsReadsAndItsEntries) {
  constexpr size_t kAccounts = 200;
  std::vector<Transaction> batch;
  for (size_t n = 0; n < kAccounts; ++n) {
    cluster.Open(absl::StrCat("seller-", n));
    batch.push_back(Payment(NextId(), "world", absl::StrCat("seller-", n), n + 1));
  }
  LogTime until;
  for (const TransactionResult& result : cluster.Execute(1, std::exchange(batch, {})))
    until = std::max(until, result.committed_at);
  ASSERT_TRUE(cluster.RunUntil([&] { return cluster.Settled(); }));
  for (size_t n = 0; n < kAccounts; ++n)
    batch.push_back(Payout(NextId(), until, {}, absl::StrCat("seller-", n)));
  batch.push_back(Payment(NextId(), "world", driver, 1));
  const auto questions = [&] { return cluster.Metric(4, "paxledger_host_questions_total"); };
  const uint64_t entries_before = cluster.MachineOf(ShardId{2}).applied().value;
  const uint64_t questions_before = questions();
  const std::vector<TransactionResult> results = cluster.Execute(1, std::move(batch));
  for (size_t n = 0; n < kAccounts; ++n) EXPECT_TRUE(results[n].moved == n + 1) << n;
  EXPECT_EQ(results.back().state, TransactionState::kCommitted);
  EXPECT_LT(cluster.MachineOf(ShardId{2}).applied().value - entries_before, kAccounts / 10);
  EXPECT_LT(questions() - questions_before, kAccounts / 10);
}

}  // namespace
}  // namespace paxledger
