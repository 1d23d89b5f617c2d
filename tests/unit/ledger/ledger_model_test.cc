// The state machines of three shards against a model on plain maps: the same random transactions, holds, posts, voids, expirations,
// reversals and changes of accounts, one after the other, must have the same outcomes and leave the same totals.
#include "tests/unit/ledger/ledger_model.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <iostream>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "base/random.h"
#include "ledger/checks.h"
#include "tests/unit/audit/audit_books.h"
#include "tests/unit/txn/shard/test_shards.h"

namespace paxledger {
namespace {

constexpr uint32_t kShards = 3;
constexpr int kAccounts = 12;

LedgerModel::Money Signed(Amount amount) { return static_cast<LedgerModel::Money>(amount); }

LedgerModel::Answer RunOn(TestShards& shards, const Transaction& body, int64_t now) {
  const Decision decision = shards.Run(body, now);
  if (decision.kind == DecisionKind::kAborted) return {"not_yet", 0, 0};
  const Outcome outcome = decision.kind == DecisionKind::kRefused ? decision.refusal : Outcome::kCommitted;
  return {std::string(OutcomeCode(outcome)), decision.transfer, Signed(decision.amount)};
}

/// Draws what clients might do. Amounts are small against balances and limits, so that each outcome comes often.
class Drawer {
 public:
  explicit Drawer(uint64_t seed) : random_(seed) {}

  std::string Account() {
    return "a" + std::to_string(random_.Below(kAccounts + 1));
  }  // the last one is never opened
  std::vector<LedgerModel::Step> Steps(const LedgerModel& model, int64_t now) {
    const uint64_t what = random_.Below(10);
    if (what < 4 && !holds_.empty()) return {FollowUp(holds_, {"post", "post", "void", "expire"})};
    // As a node does for a transfer that an overdue hold blocks (transactions.md rule 23).
    for (const Named& hold : holds_) {
      if (hold.step.timeout != 0 && model.IsOverdue(hold.id, now)) return {FollowUp({hold}, {"expire"})};
    }
    if (what == 4 && !moves_.empty()) return {FollowUp(moves_, {"reverse"})};
    std::vector<LedgerModel::Step> steps;
    const uint64_t count = random_.Chance(1, 3) ? 2 + random_.Below(3) : 1;
    for (uint64_t i = 0; i < count; ++i) steps.push_back(New(count == 1));
    return steps;
  }
  void Committed(const std::string& id, const std::vector<LedgerModel::Step>& steps,
                 LedgerModel::Money moved) {
    for (size_t i = 0; i < steps.size(); ++i) {
      LedgerModel::Step step = steps[i];
      const std::string name = steps.size() == 1 ? id : id + "~" + std::to_string(i);
      if (moved != 0) step.amount = moved;
      if (step.kind == "hold") holds_.push_back({name, step});
      if (step.kind == "move" || step.kind == "post") moves_.push_back({name, step});
    }
  }
  Random& random() { return random_; }

 private:
  struct Named {
    std::string id;
    LedgerModel::Step step;
  };
  LedgerModel::Step New(bool alone) {
    LedgerModel::Step step;
    step.kind = random_.Chance(1, 3) ? "hold" : "move";
    step.debit = Account();
    step.credit = Account();
    step.amount = static_cast<LedgerModel::Money>(1 + random_.Below(60));
    step.up_to = alone && step.kind == "move" && random_.Chance(1, 4);
    if (step.kind == "hold" && random_.Chance(1, 2))
      step.timeout = static_cast<int64_t>(1 + random_.Below(400));
    if (random_.Chance(1, 6)) {
      step.condition_on = Account();
      step.at_least = static_cast<LedgerModel::Money>(random_.Below(50));
    }
    return step;
  }
  LedgerModel::Step FollowUp(const std::vector<Named>& of, std::vector<std::string> kinds) {
    // Mostly a young one, which is open still.
    const size_t back = std::min<size_t>(of.size(), random_.Chance(1, 5) ? 100 : 4);
    const Named& named = of[of.size() - 1 - random_.Below(back)];
    LedgerModel::Step step;
    step.kind = kinds[random_.Below(kinds.size())];
    step.of = named.id;
    step.debit = named.step.debit;
    step.credit = named.step.credit;
    if (step.kind == "reverse") {
      std::swap(step.debit, step.credit);
      step.amount = named.step.amount;
    } else if (step.kind == "post" && random_.Chance(2, 3)) {
      step.amount = static_cast<LedgerModel::Money>(1 + random_.Below(40));
      step.keeps_rest = random_.Chance(1, 2);
    }
    return step;
  }

  Random random_;
  std::vector<Named> holds_;
  std::vector<Named> moves_;
};

Transaction BodyOf(const std::string& id, const std::vector<LedgerModel::Step>& steps) {
  static const std::map<std::string, TransferKind> kKinds = {
      {"move", TransferKind::kMove}, {"hold", TransferKind::kHold},     {"post", TransferKind::kPost},
      {"void", TransferKind::kVoid}, {"expire", TransferKind::kExpire}, {"reverse", TransferKind::kReverse}};
  Transaction body{"main", id, {}};
  for (const LedgerModel::Step& step : steps) {
    Transfer& transfer = body.transfers.emplace_back();
    transfer.kind = kKinds.at(step.kind);
    transfer.debit_account = step.debit;
    transfer.credit_account = step.credit;
    transfer.amount = static_cast<Amount>(step.amount);
    transfer.amount_mode = step.up_to ? AmountMode::kUpTo : AmountMode::kExact;
    transfer.keeps_rest = step.keeps_rest;
    transfer.timeout_us = step.timeout;
    transfer.of = step.of;
    if (!step.condition_on.empty())
      transfer.conditions.push_back({step.condition_on, BalanceKind::kAvailable, Comparison::kAtLeast,
                                     static_cast<Amount>(step.at_least)});
  }
  return body;
}

void OpenAll(TestShards& shards, LedgerModel& model) {
  for (int i = 0; i < kAccounts; ++i) {
    const std::string id = "a" + std::to_string(i);
    AccountSpec spec;
    LedgerModel::Account& account = model.accounts[id];
    spec.asset = account.asset = i == 1 ? "EUR/2" : "USD/2";
    spec.overdraft = static_cast<Amount>(i % 3 * 20);
    account.overdraft = i % 3 * 20;
    if (i % 4 == 1 || i % 4 == 2) {
      spec.limit = LimitRule::kDebitsMustNotExceedCredits;
      account.limit = "debits";
    } else if (i % 4 == 3) {
      spec.limit = LimitRule::kCreditsMustNotExceedDebits;
      account.limit = "credits";
    }
    shards.Of(id).Apply({Open(id, spec)}, 1);
  }
}

/// Freezes, thaws, closes or opens an account, where the model says that it may be.
void ChangeOne(TestShards& shards, LedgerModel& model, Random& random, int64_t now) {
  const std::string id = "a" + std::to_string(random.Below(kAccounts));
  TestShard& shard = shards.Of(id);
  const Account before = *shards.Find(id);
  AccountSettings settings = SettingsOf(before);
  settings.frozen = random.Chance(2, 3) ? Frozen::kNone : static_cast<Frozen>(random.Below(4));
  settings.closed = random.Chance(1, 4);
  const LogTime gate_until{now + 1'000'000};  // a close is valid only until then
  shard.Apply({ChangeAccountCommand{{"main", id}, before.version, settings, gate_until}}, now);
  LedgerModel::Account& account = model.accounts[id];
  const bool empty = account.Balance() == 0 && account.debits_held == 0 && account.credits_held == 0;
  const bool done = !settings.closed || empty;
  ASSERT_EQ(shard.changed.back().status, done ? ChangeStatus::kDone : ChangeStatus::kRefused);
  if (!done) return;
  account.closed = settings.closed;
  account.debits_frozen = IsFrozen(*shards.Find(id), Side::kDebit);
  account.credits_frozen = IsFrozen(*shards.Find(id), Side::kCredit);
}

void CompareTotals(TestShards& shards, const LedgerModel& model) {
  for (const auto& [id, expected] : model.accounts) {
    const Account* account = shards.Find(id);
    ASSERT_NE(account, nullptr);
    ASSERT_FALSE(AnythingInDoubt(*account)) << id;
    const Totals& totals = account->totals;
    ASSERT_TRUE(Signed(totals.debits_posted) == expected.debits &&
                Signed(totals.credits_posted) == expected.credits)
        << id;
    ASSERT_TRUE(Signed(totals.debits_pending) == expected.debits_held &&
                Signed(totals.credits_pending) == expected.credits_held)
        << id;
  }
}

/// Steps of one seed; few enough that a failure is soon seen again.
constexpr int64_t kStepsOfSeed = 10'000;

/// `seen`: how often each outcome came, which it adds to.
void CompareRandomSteps(uint64_t seed, std::map<std::string, int64_t>* seen) {
  TestShards shards(kShards, 200, 4);
  LedgerModel model;
  Drawer drawer(seed);
  OpenAll(shards, model);
  for (int64_t i = 1; i <= kStepsOfSeed; ++i) {
    const int64_t now = 1000 + i * 10;
    if (drawer.random().Chance(1, 30)) ChangeOne(shards, model, drawer.random(), now - 5);
    if (drawer.random().Chance(1, 500)) {
      TestShard& shard = shards.At(ShardId{static_cast<uint32_t>(drawer.random().Below(kShards))});
      const Digest before = shard.machine->digests().state;
      if (drawer.random().Chance(1, 2)) shard.CheckpointNow();
      shard.Crash();
      shard.Replay();
      ASSERT_EQ(shard.machine->digests().state, before);
    }
    const std::vector<LedgerModel::Step> wish = drawer.Steps(model, now);
    const std::string id = "t" + std::to_string(i);
    const LedgerModel::Answer expected = model.Run(id, wish, now);
    const LedgerModel::Answer answer = RunOn(shards, BodyOf(id, wish), now);
    ASSERT_EQ(answer.code, expected.code) << "step " << i << " " << wish[0].kind;
    ASSERT_EQ(answer.step, expected.step) << "step " << i;
    ASSERT_TRUE(answer.moved == expected.moved) << "step " << i;
    if (answer.code == "committed") drawer.Committed(id, wish, answer.moved);
    ++(*seen)[answer.code];
    if (i % 50 == 0) CompareTotals(shards, model);
    if (testing::Test::HasFatalFailure()) return;
  }
  // The auditor, which shares no code with the machines, has nothing to say against them.
  AuditedBooks books;
  for (uint32_t i = 0; i < kShards; ++i) {
    const TestShard& shard = shards.At(ShardId{i});
    books.Add(*shard.machine, shard.journal);
  }
  const audit::AuditReport report = books.Audit();
  ASSERT_EQ(report.verdict, audit::Verdict::kPass)
      << (report.findings.empty() ? report.not_checked.front() : report.findings.front().text);
}

int64_t NumberFrom(const char* variable, int64_t otherwise) {
  const char* given = std::getenv(variable);
  return given == nullptr ? otherwise : std::atoll(given);
}

// PAXLEDGER_MODEL_STEPS and PAXLEDGER_MODEL_SEED: more of them, and others (`ops/fuzz`).
TEST(LedgerModel, RandomTransactionsEndAsOnPlainMaps) {
  const auto first = static_cast<uint64_t>(NumberFrom("PAXLEDGER_MODEL_SEED", 1));
  const int64_t steps = NumberFrom("PAXLEDGER_MODEL_STEPS", 3 * kStepsOfSeed);
  const auto end = first + static_cast<uint64_t>((steps + kStepsOfSeed - 1) / kStepsOfSeed);
  std::cout << "seeds " << first << ".." << end - 1 << ", " << kStepsOfSeed << " steps each" << std::endl;
  std::map<std::string, int64_t> seen;
  for (uint64_t seed = first; seed < end; ++seed) {
    CompareRandomSteps(seed, &seen);
    ASSERT_FALSE(HasFatalFailure()) << "again: PAXLEDGER_MODEL_SEED=" << seed
                                    << " PAXLEDGER_MODEL_STEPS=" << kStepsOfSeed;
  }
  // It says something only if everything happened.
  for (const char* code :
       {"committed", "not_yet", "same_account", "debit_account_not_found", "credit_account_not_found",
        "asset_mismatch", "account_closed", "account_frozen", "pending_expired", "amount_exceeds_pending",
        "condition_failed", "insufficient_funds", "credit_limit_exceeded", "already_resolved",
        "already_reversed"}) {
    EXPECT_GT(seen[code], 10) << code;
  }
}

}  // namespace
}  // namespace paxledger
