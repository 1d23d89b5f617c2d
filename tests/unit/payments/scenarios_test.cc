// Runs the files of tests/scenarios on simulated nodes, and audits each result.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "base/text/decimal.h"
#include "ledger/payments/follow_up_bodies.h"
#include "tests/unit/audit/shell_audit.h"
#include "tests/unit/payments/scenario_file.h"

namespace paxledger {
namespace {

std::string SignedText(int64_t amount) {
  return (amount < 0 ? "-" : "+") + FormatDecimal(static_cast<Amount>(std::abs(amount)), 2);
}

class ScenarioRun {
 public:
  ScenarioRun(const Scenario& scenario, uint32_t shards)
      : cluster_(1, 1, ShellCluster::Founders::kAll, shards, {}, kLevelMax) {
    for (const std::string& account : scenario.accounts) {
      cluster_.Open(account, LimitRule::kNone);
      balances_[account] = 0;
    }
    const RulesRequest rules{
        .ledger = "main",
        .chart = Chart({{.match = "goodwill", .type = AccountType::kExpense, .pays_refunds = true}},
                       Chart::Strict::kNo)};
    EXPECT_TRUE(
        cluster_.Await<LedgerRules>([&](auto done) { node().ChangeRules(rules, Soon(), std::move(done)); })
            .ok());
  }

  void Play(const ScenarioStep& step) {
    if (const auto* totals = std::get_if<ScenarioStep::Totals>(&step.request)) return CheckTotals(*totals);
    if (const auto* wait = std::get_if<ScenarioStep::Wait>(&step.request))
      return cluster_.RunFor(absl::Microseconds(wait->us));
    const auto* order = std::get_if<SourcedRequest>(&step.request);
    const absl::StatusOr<FollowUpResult> done =
        order != nullptr ? Create(*order) : Act(std::get<FollowUpRequest>(step.request));
    EXPECT_EQ(FailureOf(done), step.failure) << done.status();
    EXPECT_EQ(Moves(), step.moves);
    if (!step.legs.empty() && done.ok()) {
      EXPECT_EQ(LegsOf(done->transaction), step.legs);
    }
  }

  void Audit() {
    const audit::AuditReport report = AuditOf(cluster_);
    for (const audit::Finding& finding : report.findings) ADD_FAILURE() << finding.text;
    EXPECT_TRUE(report.not_checked.empty());
  }

 private:
  Node& node() { return cluster_.node(1); }
  Deadline Soon() { return cluster_.In(1, absl::Seconds(5)); }

  static std::string FailureOf(const absl::StatusOr<FollowUpResult>& done) {
    if (absl::IsAlreadyExists(done.status())) return "rejected route";
    if (!done.ok()) return "rejected " + FieldOf(done.status());
    if (done->result.state == TransactionState::kCommitted) return "";
    return "declined " + std::string(OutcomeCode(done->result.refusal));
  }

  static Figures LegsOf(const Transaction& transaction) {
    std::map<std::string, Amount> sums;
    for (const Transfer& leg : transaction.transfers) sums[leg.extras->name] += leg.amount;
    Figures legs;
    for (const auto& [name, sum] : sums) {
      if (sum != 0) legs[name] = FormatDecimal(sum, 2);
    }
    return legs;
  }

  /// As in the API, an order is derived only if it has names, shares or sources.
  absl::StatusOr<FollowUpResult> Create(const SourcedRequest& order) {
    const auto is_plain = [](const Transfer& leg) {
      return leg.extras->name.empty() && !leg.debit_account.empty() && leg.amount != 0;
    };
    if (std::ranges::all_of(order.transaction.transfers, is_plain))
      return FollowUpResult{order.transaction, cluster_.Execute(1, {order.transaction}).front()};
    return cluster_.Await<FollowUpResult>(
        [&](auto done) { node().DrawFromSources(order, {}, Soon(), std::move(done)); });
  }

  absl::StatusOr<FollowUpResult> Act(const FollowUpRequest& request) {
    return cluster_.Await<FollowUpResult>(
        [&](auto done) { node().ExecuteFollowUp(request, {}, Soon(), std::move(done)); });
  }

  /// Since the last call.
  Figures Moves() {
    Figures moves;
    for (auto& [account, known] : balances_) {
      const int64_t balance = cluster_.Balance(1, account);
      if (balance != known) moves[account] = SignedText(balance - std::exchange(known, balance));
    }
    return moves;
  }

  void CheckTotals(const ScenarioStep::Totals& wanted) {
    const absl::StatusOr<TransferRead> order = cluster_.Await<TransferRead>(
        [&](auto done) { node().ReadOrder({"main", wanted.order}, Soon(), std::move(done)); });
    ASSERT_TRUE(order.ok() && order->totals.size() == 1) << order.status();
    const OrderTotals& totals = order->totals.front();
    const std::map<std::string, WideAmount> all = {{"total", totals.total},
                                                   {"held", totals.held},
                                                   {"captured", totals.captured},
                                                   {"refunded", totals.refunded},
                                                   {"refundable", totals.refundable}};
    for (const auto& [name, amount] : wanted.figures)
      EXPECT_EQ(FormatDecimal(all.at(name).low, 2), amount) << name;
  }

  ShellCluster cluster_;
  std::map<std::string, int64_t> balances_;
};

TEST(Scenarios, EachRequestMovesWhatItsFileSays) {
  size_t steps = 0;
  for (const auto& entry : std::filesystem::directory_iterator(PAXLEDGER_SCENARIOS)) {
    if (entry.path().extension() != ".txt") continue;
    std::stringstream text;
    text << std::ifstream(entry.path()).rdbuf();
    const absl::StatusOr<std::vector<Scenario>> scenarios = ReadScenarios(text.str());
    ASSERT_TRUE(scenarios.ok()) << entry.path() << ": " << scenarios.status();
    for (const Scenario& scenario : *scenarios) {
      for (const uint32_t shards : {1U, ShellCluster::kShards}) {
        if (shards > 1 && scenario.has_sources) continue;  // sources must be on one shard
        SCOPED_TRACE(absl::StrCat(scenario.title, ", on ", shards, " shards"));
        ScenarioRun run(scenario, shards);
        for (const ScenarioStep& step : scenario.steps) {
          const testing::ScopedTrace trace(entry.path().c_str(), step.line, "this request");
          run.Play(step);
          ++steps;
        }
        run.Audit();
      }
    }
  }
  EXPECT_GT(steps, 0U);
}

TEST(Scenarios, AMistypedLineIsAnError) {
  for (const char* line :
       {"refund sale, amount ten", "refund sale, kep fee", "pay nothing", "  move shop +1.00", "ship sale"}) {
    const std::string text = absl::StrCat("order sale\n  buyer -> shop, 1.00\nscenario x\npay sale\n", line);
    EXPECT_TRUE(absl::StartsWith(ReadScenarios(text).status().message(), "line 5 ")) << line;
  }
}

}  // namespace
}  // namespace paxledger
