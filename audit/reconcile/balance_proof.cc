#include "audit/reconcile/balance_proof.h"

#include "base/text/decimal.h"
#include "files/cells/text.h"

namespace paxledger::audit {

std::string BalanceText(const Worksheet& sheet, const WideAmount& amount) {
  const WideAmount shown = sheet.state.is_opposite ? WideAmount() - amount : amount;
  const WideAmount size = shown.is_negative() ? WideAmount() - shown : shown;
  return (shown.is_negative() ? "-" : "") +
         WithDecimalPoint(size.Text(), AssetScale(sheet.asset).value_or(0));
}

std::optional<WideAmount> ParseBalance(const Worksheet& sheet, std::string_view text) {
  const bool has_minus = text.starts_with('-');
  const absl::StatusOr<Uint128> size =
      ParseDecimal(text.substr(has_minus ? 1 : 0), AssetScale(sheet.asset).value_or(0));
  if (!size.ok()) return std::nullopt;
  return has_minus == sheet.state.is_opposite ? WideAmount(*size) : WideAmount() - *size;
}

WideAmount DifferenceOf(const Worksheet& sheet, const LineGroup& group) {
  return SumOf(sheet.here, group.here) - SumOf(sheet.there, group.there);
}

void AddSettled(const Worksheet& sheet, const LineGroup& group, SettledTotals* totals) {
  if (!group.settled() || group.kind == LineGroup::Kind::kOfEarlier) return;
  (group.kind == LineGroup::Kind::kDecided ? totals->explained : totals->tolerated)
      .Add(DifferenceOf(sheet, group));
  for (const size_t line : group.here) {
    if (sheet.here[line].day > sheet.state.proof_day)
      totals->timing = totals->timing - SignedAmountOf(sheet.here[line]);
  }
  for (const size_t line : group.there) {
    if (sheet.there[line].day > sheet.state.proof_day) totals->timing.Add(SignedAmountOf(sheet.there[line]));
  }
}

std::vector<ProofTerm> ProveBalance(const Worksheet& sheet) {
  const RegisterState& state = sheet.state;
  SettledTotals settled = state.elsewhere;
  for (const LineGroup& group : sheet.groups) AddSettled(sheet, group, &settled);
  const auto counts = [&](const MoneyLine& line, size_t group) {
    return line.day <= state.proof_day && (group == kInNoGroup || !sheet.groups[group].settled());
  };
  WideAmount in_ledger;
  const std::vector<size_t> ours = GroupsOf(sheet, &LineGroup::here);
  for (size_t i = 0; i < ours.size(); ++i) {
    const MoneyLine& line = sheet.here[i];
    if (!counts(line, ours[i])) continue;
    if (sheet.IsDue(line) || ours[i] != kInNoGroup) {
      in_ledger.Add(SignedAmountOf(line));
    } else if (line.day > sheet.last_day) {
      settled.timing.Add(SignedAmountOf(line));
    }
  }
  WideAmount at_bank;
  WideAmount missing;
  const std::vector<size_t> theirs = GroupsOf(sheet, &LineGroup::there);
  for (size_t i = 0; i < theirs.size(); ++i) {
    const MoneyLine& line = sheet.there[i];
    if (counts(line, theirs[i]) && line.registered.kind != RegisteredLine::Kind::kBalanceDifference)
      (line.is_payment() ? at_bank : missing).Add(WideAmount() - SignedAmountOf(line));
  }
  std::vector<ProofTerm> terms{
      {state.bank_balance, "bank_balance", "Bank balance"},
      {WideAmount() - state.brought_forward, "before_ledger", "Balance before the account's first transfer"},
      {in_ledger, "open_in_ledger", "Open transfers"},
      {at_bank, "open_at_bank", "Open statement lines"},
      {missing, "missing_statements", "Missing statements"},
      {settled.explained, "explained", "Explained items"},
      {settled.tolerated, "tolerated", "Differences within the tolerance"},
      {settled.timing, "timing", "Matched with a later day"}};
  WideAmount rest = state.ledger_balance;
  for (const ProofTerm& term : terms) rest = rest - term.amount;
  terms.push_back({rest, "unexplained", "Unexplained difference"});
  terms.push_back({state.ledger_balance, "ledger_balance", "Ledger balance"});
  return terms;
}

WideAmount UnexplainedDifference(const Worksheet& sheet) {
  return sheet.state.has_balances ? ProveBalance(sheet).rbegin()[1].amount : WideAmount();
}

std::vector<std::string> BalanceFindings(const Worksheet& sheet) {
  std::vector<std::string> findings;
  const WideAmount unexplained = UnexplainedDifference(sheet);
  std::string advice = "reconcile again to get a line that you can explain";
  const std::vector<size_t> groups = GroupsOf(sheet, &LineGroup::there);
  for (size_t i = 0; i < groups.size(); ++i) {
    const MoneyLine& line = sheet.there[i];
    if (line.is_payment() || groups[i] != kInNoGroup) continue;
    if (line.registered.kind == RegisteredLine::Kind::kMissingStatement) {
      findings.push_back(files::Cat(line.text, ". Reconcile it, or explain line ", line.name));
    } else if (line.registered.kind == RegisteredLine::Kind::kBalanceDifference &&
               SignedAmountOf(line) + unexplained == WideAmount()) {
      advice = "explain line " + line.name;
    }
  }
  if (unexplained != WideAmount()) {
    findings.push_back(files::Cat(
        "the ledger's balance differs from the bank's by ", BalanceText(sheet, unexplained),
        ", and no item accounts for that. Check the transfers dated before the first statement, or ",
        advice));
  }
  return findings;
}

}  // namespace paxledger::audit
