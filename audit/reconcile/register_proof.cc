#include "audit/reconcile/register_proof.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "audit/reconcile/balance_proof.h"
#include "audit/reconcile/register_checks.h"

namespace paxledger::audit {
namespace {

using enum RegisteredLine::Kind;

/// A line that the register has already keeps its name and its decision.
void ReplaceLines(RegisteredLine::Kind kind, std::vector<MoneyLine> lines, Register& in) {
  std::map<std::string, MoneyLine*> missing;
  for (MoneyLine& line : lines) missing[line.id] = &line;
  for (MoneyLine& line : in.sheet().there) {
    if (const auto same = line.registered.kind == kind ? missing.find(line.id) : missing.end();
        same != missing.end())
      line.text = same->second->text;
  }
  in.Remove(
      [&](const MoneyLine& line) { return line.registered.kind == kind && missing.erase(line.id) == 0; });
  for (MoneyLine& line : lines) {
    if (missing.contains(line.id)) in.AddBankLine(std::move(line));
  }
}

std::vector<const MoneyLine*> ExplainedLines(const Worksheet& sheet, RegisteredLine::Kind kind) {
  std::vector<const MoneyLine*> lines;
  const std::vector<size_t> groups = GroupsOf(sheet, &LineGroup::there);
  for (size_t line = 0; line < groups.size(); ++line) {
    if (sheet.there[line].registered.kind == kind && groups[line] != kInNoGroup)
      lines.push_back(&sheet.there[line]);
  }
  return lines;
}

/// Sets the balances of the proof, and returns what the bank had before all lines.
absl::StatusOr<WideAmount> SetBalances(const std::vector<BalanceChain>& chains, WideAmount ledger_balance,
                                       Register& in) {
  RegisterState& state = in.sheet().state;
  DayRange latest;
  std::vector<MoneyLine> gaps;
  for (const BalanceChain& chain : chains) {
    if (!chain.balances.has_value()) continue;
    latest.Add(chain.balances->latest_day);
    gaps.insert(gaps.end(), chain.balances->gaps.begin(), chain.balances->gaps.end());
  }
  state.has_balances = !latest.empty();
  ReplaceLines(kMissingStatement, std::move(gaps), in);
  // The unexplained difference is the same on every day, and the last day needs no settled lines.
  const int64_t last_day = state.ledger.days.last;
  state.proof_day = state.claims.options.shows_proof && state.has_balances ? latest.last : last_day;
  if (absl::Status loaded = in.Load({state.proof_day + 1, last_day + 2}); !loaded.ok()) return loaded;
  WideAmount initial;
  state.bank_balance = {};
  for (const BalanceChain& chain : chains) {
    const BankBalances bank = chain.balances.value_or(BankBalances());
    initial.Add(bank.initial);
    state.bank_balance.Add(bank.latest + SumOfDays(chain.days, bank.latest_day + 1, state.proof_day));
  }
  for (const MoneyLine& line : in.sheet().here) {
    if (line.day > state.proof_day && line.day <= last_day)
      ledger_balance = ledger_balance - SignedAmountOf(line);
  }
  state.ledger_balance = ledger_balance;
  return initial;
}

void ListDifference(const WideAmount& initial, Register& in) {
  const Worksheet& sheet = in.sheet();
  RegisterState& state = in.sheet().state;
  state.brought_forward = {};
  WideAmount bank_has_more = WideAmount() - UnexplainedDifference(sheet);
  for (const MoneyLine* line : ExplainedLines(sheet, kBalanceDifference)) {
    if (state.has_balances) bank_has_more.Add(SignedAmountOf(*line));
  }
  if (bank_has_more == initial &&
      state.ledger.earliest_day >= sheet.since_day - state.claims.options.days_before)
    state.brought_forward = std::exchange(bank_has_more, {});
  std::vector<MoneyLine> difference;
  if (bank_has_more != WideAmount()) {
    difference.push_back(MakeBalanceLine(kBalanceDifference, "balance", bank_has_more,
                                         std::min(sheet.since_day, state.proof_day)));
    difference.back().text = "the difference between the balances";
  }
  ReplaceLines(kBalanceDifference, std::move(difference), in);
}

void ListFailedChecks(const std::vector<BalanceChain>& chains, Register& in) {
  RegisterClaims& claims = in.sheet().state.claims;
  RegisterChecks checks = CheckRegister(in.sheet(), chains);
  claims.checks = std::move(checks.possible);
  claims.covered_through = checks.covered_through;
  std::set<std::string>
      explained;  // they stay through a run that is not strict, so that the next strict run knows
  for (const MoneyLine* line : ExplainedLines(in.sheet(), kFailedCheck)) explained.insert(line->id);
  std::vector<MoneyLine> lines;
  for (FailedCheck& failed : checks.failed) {
    if (!failed.is_only_strict || claims.options.is_strict || explained.contains(failed.line.id))
      lines.push_back(std::move(failed.line));
  }
  ReplaceLines(kFailedCheck, std::move(lines), in);
}

}  // namespace

absl::Status ProveRegister(WideAmount ledger_balance, Register& in) {
  const std::vector<BalanceChain> chains = FollowChains(in.sheet(), in.bank_days());
  const absl::StatusOr<WideAmount> initial = SetBalances(chains, ledger_balance, in);
  if (!initial.ok()) return initial.status();
  ListDifference(*initial, in);
  ListFailedChecks(chains, in);
  in.CatchUpWithChecks();
  return absl::OkStatus();
}

}  // namespace paxledger::audit
