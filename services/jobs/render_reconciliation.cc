#include <map>

#include "absl/strings/str_cat.h"
#include "audit/reconcile/register_checks.h"
#include "base/json/json_fields.h"
#include "base/json/json_time.h"
#include "base/text/csv.h"
#include "base/text/decimal.h"
#include "files/cells/day.h"
#include "files/cells/text.h"
#include "services/jobs/reconciliation_job.h"

namespace paxledger {

namespace {

using Kind = audit::LineGroup::Kind;

void AddMoney(JsonFields& to, const audit::MoneyLine& line) {
  to.TextOrNull("reference", line.reference).Text("date", files::DayText(line.day));
  to.Text("side", line.flow == audit::Flow::kDebit ? "debit" : "credit").Amount("amount", line.amount);
  to.TextIfAny("text", line.text).TextIfAny("name", line.name == absl::StrCat(line.line) ? "" : line.name);
  if (line.carried) to.Flag("carried", true);
  if (line.text_erased) to.Flag("text_erased", true);
}

void AppendThere(std::string* out, const ReconciledBooks& books, size_t number) {
  JsonFields to(out);
  AddMoney(to.Number("line", books.there.line_in_file[number]), books.there.lines[number]);
}

void AppendHere(std::string* out, const ReconciledBooks& books, size_t number) {
  JsonFields to(out);
  AddMoney(to.Text("transfer_id", books.transfer_ids[number]), books.here[number]);
}

std::string_view ByName(audit::MatchedBy by) {
  return by == audit::MatchedBy::kReference ? "reference" : "amount";
}

void AppendPair(std::string* out, const ReconciledBooks& books, const audit::LinePair& lines) {
  JsonFields to(out);
  to.Text("by", ByName(lines.by))
      .TextIfAny("rule", lines.rule)
      .TextIfAny("difference", DifferenceText(books, {.here = {lines.here}, .there = {lines.there}}));
  if (lines.settings_version != 0) to.Number("settings_version", lines.settings_version);
  AppendThere(to.Value("there"), books, lines.there);
  AppendHere(to.Value("here"), books, lines.here);
}

void AppendGroup(std::string* out, const ReconciledBooks& books, const audit::LineGroup& lines) {
  JsonFields to(out);
  to.Text("rule", lines.rule)
      .List("there", lines.there, [&](size_t number, std::string* one) { AppendThere(one, books, number); })
      .List("here", lines.here, [&](size_t number, std::string* one) { AppendHere(one, books, number); })
      .TextIfAny("difference", DifferenceText(books, lines));
  if (lines.kind == Kind::kDecided)
    AddTime(to.Text("who", lines.who).Text("why", lines.why), "decided_at", lines.at_us);
  if (lines.settings_version != 0) to.Number("settings_version", lines.settings_version);
  if (lines.is_ambiguous) to.Flag("ambiguous", true);
  if (lines.fee_account.empty()) return;
  const SuggestedTransfer fee = SuggestionFor(books, lines);
  JsonFields(to.Value("transfer"))
      .Text("id", fee.id)
      .Text("debit_account", fee.debit_account)
      .Text("credit_account", fee.credit_account)
      .Amount("amount", fee.amount)
      .Text("effective_date", files::DayText(fee.day));
}

/// The name of the list that has the group.
std::string_view ResultOf(const audit::LineGroup& group) {
  if (group.kind == Kind::kProposed) return group.fee_account.empty() ? "proposed" : "suggested";
  return group.kind == Kind::kDecided ? "decided" : "matched";
}

/// What the result says about the account and its files.
void AddState(JsonFields& to, const ReconciledBooks& books) {
  const audit::Worksheet& sheet = books.sheet;
  const audit::RegisterClaims& claims = sheet.state.claims;
  if (sheet.state.exists) to.Text("as_of", files::DayText(sheet.state.until_day));
  to.TextOrNull("covered_through", claims.covered_through == 0 ? "" : files::DayText(claims.covered_through));
  to.List("checks", books.checks, files::AppendCheckJson).TextIfAny("superseded_by", sheet.superseded_by);
  if (claims.options.is_strict) to.Flag("strict", true);
  if (!books.proof.empty()) {
    JsonFields proof(to.Value("proof"));
    proof.Text("date", files::DayText(sheet.state.proof_day));
    for (const audit::ProofTerm& term : books.proof)
      proof.Text(term.name, audit::BalanceText(sheet, term.amount));
  }
  if (!sheet.released.empty())
    to.List("released", sheet.released,
            [&](size_t number, std::string* one) { AppendHere(one, books, number); });
  if (books.dropped.empty()) return;
  to.List("dropped", books.dropped, [&](size_t number, std::string* one) {
    JsonFields dropped(one);
    AppendThere(dropped.Value("there"), books, number);
    dropped.TextList("was_matched_with", books.there.lines[number].registered.rejected);
  });
}

/// `,reference,date,amount`: three empty fields where there is no line.
void AppendCsvMoney(std::string* out, const audit::MoneyLine* line, uint32_t scale) {
  if (line == nullptr) {
    out->append(",,,");
    return;
  }
  out->push_back(',');
  AppendCsvField(out, line->reference);
  absl::StrAppend(out, ",", files::DayText(line->day), ",", line->flow == audit::Flow::kDebit ? "-" : "",
                  FormatDecimal(line->amount, scale));
}

std::string RenderCsv(const ReconciledBooks& books) {
  const uint32_t scale = AssetScale(books.request.asset).value_or(0);
  std::string out =
      "result,by,line,their_reference,their_date,their_amount,transfer_id,our_reference,our_date,our_"
      "amount\n";
  for (const std::string& finding : books.sheet.findings) {
    AppendCsvField(&out.append("finding,"), finding);
    out.append(",,,,,,,,\n");
  }
  for (const ResultRow& row : RowsOf(books)) {
    std::string by = row.rule.empty() ? "" : row.rule == "amount" ? "amount" : "reference";
    if (row.rule == "tolerance" || row.is_of_settings) by = row.rule;
    if (row.group != nullptr) by = absl::StrCat(ToAbsl(row.rule), " #", row.number);
    if (row.group != nullptr && row.result == "decided")
      absl::StrAppend(&by, " by ", row.group->who, ": ", row.group->why);
    AppendCsvField(&out.append(row.result).append(","), by);
    out.push_back(',');
    if (row.there.has_value()) {
      const std::string& name = books.there.lines[*row.there].name;
      out += name.empty() ? absl::StrCat(books.there.line_in_file[*row.there]) : name;
    }
    AppendCsvMoney(&out, row.there.has_value() ? &books.there.lines[*row.there] : nullptr, scale);
    out.push_back(',');
    if (row.here.has_value()) AppendCsvField(&out, books.transfer_ids[*row.here]);
    AppendCsvMoney(&out, row.here.has_value() ? &books.here[*row.here] : nullptr, scale);
    out.push_back('\n');
  }
  for (const audit::ProofTerm& term : books.proof)
    absl::StrAppend(&out, "proof,", ToAbsl(term.name), ",,,,,,", audit::BalanceText(books.sheet, term.amount),
                    ",,\n");
  for (const files::CheckResult& check : books.checks) {
    AppendCsvField(&out.append("check,"), files::Cat(NameOf(check.check), " ", check.status_name(),
                                                     check.reason.empty() ? "" : ": ", check.reason));
    out.append(",,,,,,,,\n");
  }
  return out;
}

}  // namespace

std::string RenderReconciliationJson(const ReconciledBooks& books) {
  const audit::Reconciliation& result = books.result;
  const auto there = [&](size_t number, std::string* one) { AppendThere(one, books, number); };
  const auto here = [&](size_t number, std::string* one) { AppendHere(one, books, number); };
  const auto pair = [&](const audit::LinePair& lines, std::string* one) { AppendPair(one, books, lines); };
  const auto group = [&](const audit::LineGroup* lines, std::string* one) {
    AppendGroup(one, books, *lines);
  };
  const audit::Worksheet& sheet = books.sheet;
  std::map<std::string_view, std::vector<const audit::LineGroup*>> groups;
  for (const audit::LineGroup& one : sheet.groups) groups[ResultOf(one)].push_back(&one);
  std::string out;
  {
    JsonFields to(&out);
    to.Text("ledger", books.request.account.ledger).TextOrNull("account", books.request.account.id);
    to.TextOrNull("asset", books.request.asset);
    to.Text("first_day", files::DayText(books.first_day)).Text("last_day", files::DayText(books.last_day));
    {
      JsonFields counts(to.Value("counts"));
      counts.Number("matched", result.matched.size() + groups["matched"].size())
          .Number("differing", result.differing.size())
          .Number("missing_here", result.missing_here.size())
          .Number("missing_there", result.missing_there.size())
          .Number("proposed", groups["proposed"].size())
          .Number("decided", groups["decided"].size());
      if (!groups["suggested"].empty()) counts.Number("suggested", groups["suggested"].size());
    }
    to.TextIfAny("id", books.request.dry_run ? "" : books.request.id)
        .TextIfAny("follows", sheet.follows)
        .Flag("explained", books.explained());
    to.TextIfAny("opening_balance", sheet.opening)
        .TextIfAny("closing_balance", sheet.closing)
        .TextList("findings", sheet.findings);
    if (books.request.dry_run) to.Flag("dry_run", true);
    AddState(to, books);
    if (sheet.state.transit_days > 0) to.List("in_transit", books.in_transit, here);
    if (!books.balance_items.empty()) to.List("balance_items", books.balance_items, there);
    to.TextList("reading", sheet.reading).Text("mapping", sheet.mapping).TextList("skipped", sheet.skipped);
    if (!groups["suggested"].empty()) to.List("suggested", groups["suggested"], group);
    to.List("proposed", groups["proposed"], group)
        .List("decided", groups["decided"], group)
        .List("groups", groups["matched"], group);
    to.List("differing", result.differing, pair).List("missing_here", result.missing_here, there);
    to.List("missing_there", result.missing_there, here).List("matched", result.matched, pair);
  }
  return out;
}

std::string DifferenceText(const ReconciledBooks& books, const audit::LineGroup& group) {
  const WideAmount difference =
      audit::SumOf(books.there.lines, group.there) - audit::SumOf(books.here, group.here);
  return difference == WideAmount() ? "" : audit::BalanceText(books.sheet, difference);
}

std::string RenderTransferStatus(const audit::Worksheet& current, std::string_view transfer_id) {
  std::string_view status = "not_compared";
  audit::LineGroup group;
  if (const auto line = std::ranges::find(current.here, transfer_id, &audit::MoneyLine::id);
      line != current.here.end()) {
    const size_t number =
        audit::GroupsOf(current, &audit::LineGroup::here)[static_cast<size_t>(line - current.here.begin())];
    if (current.IsDue(*line)) status = current.IsInTransit(*line) ? "in_transit" : "open";
    if (number != audit::kInNoGroup) {
      group = current.groups[number];
      const auto is_doubted = [&](size_t theirs) {
        return current.there[theirs].registered.chain != 0 &&
               audit::IsOfDoubtedAccount(current, current.there[theirs]);
      };
      status = !group.settled() || std::ranges::any_of(group.there, is_doubted) ? "open"
               : group.rule == "explain"                                        ? "explained"
                                                                                : "matched";
    }
  }
  std::string out;
  JsonFields(&out)
      .Text("transfer_id", transfer_id)
      .Text("status", status)
      .Flag("reconciled", status == "matched" || status == "explained")
      .TextIfAny("rule", group.rule)
      .List("there", group.there, [&](size_t number, std::string* one) {
        audit::MoneyLine line = current.there[number];
        line.name.clear();  // it is that of one reconciliation
        JsonFields to(one);
        AddMoney(to.Number("line", line.line), line);
      });
  return out;
}

std::vector<ResultRow> RowsOf(const ReconciledBooks& books) {
  std::vector<ResultRow> rows;
  const auto add_pairs = [&](std::string_view result, const std::vector<audit::LinePair>& pairs) {
    for (const audit::LinePair& pair : pairs)
      rows.push_back({result, pair.rule.empty() ? ByName(pair.by) : pair.rule, pair.there, pair.here, nullptr,
                      0, pair.settings_version != 0});
  };
  const auto add_groups = [&](std::string_view result) {
    size_t number = 0;
    for (const audit::LineGroup& group : books.sheet.groups) {
      if (ResultOf(group) != result) continue;
      ++number;
      for (size_t line : group.there) rows.push_back({result, group.rule, line, {}, &group, number});
      for (size_t line : group.here) {
        if (group.here.size() != 1 || group.there.size() != 1)
          rows.push_back({result, group.rule, {}, {}, &group, number});
        rows.back().here = line;
      }
    }
  };
  add_pairs("differing", books.result.differing);
  for (size_t line : books.result.missing_here) rows.push_back({"missing_here", "", line});
  for (size_t line : books.result.missing_there) rows.push_back({"missing_there", "", {}, line});
  for (size_t line : books.in_transit) rows.push_back({"in_transit", "", {}, line});
  for (const std::string_view result : {"suggested", "proposed", "decided", "matched"}) add_groups(result);
  add_pairs("matched", books.result.matched);
  for (size_t line : books.dropped) rows.push_back({"dropped", "", line});
  return rows;
}

audit::Documents RenderReconciliation(const ReconciledBooks& books) {
  return {{"application/json", RenderReconciliationJson(books)},
          {"text/csv", RenderCsv(books)},
          {"text/html", ReconciliationPage(books)}};
}

}  // namespace paxledger
