#include <map>

#include "absl/strings/str_cat.h"
#include "audit/export/names.h"
#include "base/json/json_fields.h"
#include "base/json/json_time.h"
#include "base/text/csv.h"
#include "base/text/decimal.h"
#include "services/jobs/reconciliation_job.h"

namespace paxledger {

namespace {

using Kind = audit::LineGroup::Kind;
constexpr int64_t kDayUs = int64_t{86'400} * 1'000'000;

std::string Date(int64_t day) { return audit::DateOf(day * kDayUs); }

void AddMoney(JsonFields& to, const audit::MoneyLine& line) {
  to.TextOrNull("reference", line.reference).Text("date", Date(line.day));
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

std::string RenderJson(const ReconciledBooks& books) {
  const audit::Reconciliation& result = books.result;
  const auto there = [&](size_t number, std::string* one) { AppendThere(one, books, number); };
  const auto here = [&](size_t number, std::string* one) { AppendHere(one, books, number); };
  const auto pair = [&](const audit::LinePair& lines, std::string* one) {
    JsonFields to(one);
    to.Text("by", ByName(lines.by))
        .TextIfAny("rule", lines.rule)
        .TextIfAny("difference", DifferenceText(books, {.here = {lines.here}, .there = {lines.there}}));
    AppendThere(to.Value("there"), books, lines.there);
    AppendHere(to.Value("here"), books, lines.here);
  };
  const auto group = [&](const audit::LineGroup* lines, std::string* one) {
    JsonFields to(one);
    to.Text("rule", lines->rule).List("there", lines->there, there).List("here", lines->here, here);
    to.TextIfAny("difference", DifferenceText(books, *lines));
    if (lines->kind == Kind::kDecided)
      AddTime(to.Text("who", lines->who).Text("why", lines->why), "decided_at", lines->at_us);
  };
  const audit::Worksheet& sheet = books.sheet;
  std::map<Kind, std::vector<const audit::LineGroup*>> groups;
  for (const audit::LineGroup& one : sheet.groups) groups[one.kind].push_back(&one);
  std::string out;
  {
    JsonFields to(&out);
    to.Text("ledger", books.request.account.ledger).TextOrNull("account", books.request.account.id);
    to.TextOrNull("asset", books.request.asset);
    to.Text("first_day", Date(books.first_day)).Text("last_day", Date(books.last_day));
    JsonFields(to.Value("counts"))
        .Number("matched", result.matched.size() + groups[Kind::kMatched].size())
        .Number("differing", result.differing.size())
        .Number("missing_here", result.missing_here.size())
        .Number("missing_there", result.missing_there.size())
        .Number("proposed", groups[Kind::kProposed].size())
        .Number("decided", groups[Kind::kDecided].size());
    to.TextIfAny("id", books.request.dry_run ? "" : books.request.id)
        .TextIfAny("follows", sheet.follows)
        .Flag("explained", books.explained());
    to.TextIfAny("opening_balance", sheet.opening)
        .TextIfAny("closing_balance", sheet.closing)
        .TextList("findings", sheet.findings);
    if (books.request.dry_run) to.Flag("dry_run", true);
    if (sheet.state.exists) to.Text("as_of", Date(sheet.state.until_day));
    if (sheet.state.transit_days > 0) to.List("in_transit", books.in_transit, here);
    if (!books.balance_items.empty()) to.List("balance_items", books.balance_items, there);
    if (!books.proof.empty()) {
      JsonFields proof(to.Value("proof"));
      proof.Text("date", Date(sheet.state.proof_day));
      for (const audit::ProofTerm& term : books.proof)
        proof.Text(term.name, audit::BalanceText(sheet, term.amount));
    }
    to.TextList("reading", sheet.reading).Text("mapping", sheet.mapping).TextList("skipped", sheet.skipped);
    to.List("proposed", groups[Kind::kProposed], group)
        .List("decided", groups[Kind::kDecided], group)
        .List("groups", groups[Kind::kMatched], group);
    to.List("differing", result.differing, pair).List("missing_here", result.missing_here, there);
    to.List("missing_there", result.missing_there, here).List("matched", result.matched, pair);
  }
  return out;
}

/// `,reference,date,amount`: three empty fields where there is no line.
void AppendCsvMoney(std::string* out, const audit::MoneyLine* line, uint32_t scale) {
  if (line == nullptr) {
    out->append(",,,");
    return;
  }
  out->push_back(',');
  AppendCsvField(out, line->reference);
  absl::StrAppend(out, ",", Date(line->day), ",", line->flow == audit::Flow::kDebit ? "-" : "",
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
    if (row.rule == "tolerance") by = row.rule;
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
  return out;
}

}  // namespace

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
      status = !group.settled() ? "open" : group.rule == "explain" ? "explained" : "matched";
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
      rows.push_back({result, pair.rule.empty() ? ByName(pair.by) : pair.rule, pair.there, pair.here});
  };
  const auto add_groups = [&](std::string_view result, Kind kind) {
    size_t number = 0;
    for (const audit::LineGroup& group : books.sheet.groups) {
      if (group.kind != kind) continue;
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
  add_groups("proposed", Kind::kProposed);
  add_groups("decided", Kind::kDecided);
  add_groups("matched", Kind::kMatched);
  add_pairs("matched", books.result.matched);
  return rows;
}

audit::Documents RenderReconciliation(const ReconciledBooks& books) {
  return {{"application/json", RenderJson(books)},
          {"text/csv", RenderCsv(books)},
          {"text/html", ReconciliationPage(books)}};
}

}  // namespace paxledger
