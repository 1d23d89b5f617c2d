// A reconciliation for people.
#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/strings/str_replace.h"
#include "audit/report/html.h"
#include "audit/report/style.h"
#include "base/text/decimal.h"
#include "files/cells/day.h"
#include "files/cells/text.h"
#include "services/jobs/reconciliation_job.h"

namespace paxledger {
namespace {

using audit::Html;
using files::Cat;

constexpr size_t kRowsShown = 2000;
constexpr std::string_view kStyle =
    "table{table-layout:fixed;min-width:940px}td{overflow-wrap:anywhere}"
    "th:first-child{width:19%}tr>:nth-child(4){width:27%;padding-left:20px}";
constexpr std::array<std::string_view, 3> kSections[] = {
    {"differing", "Differing",
     "The references match, but the amounts differ or the dates are too far apart."},
    {"missing_here", "Only on the statement", "The ledger has no transfer for these lines."},
    {"missing_there", "Only in the ledger",
     "The statement has no line for these transfers. They stay open until a later statement includes them."},
    {"in_transit", "In transit", "The bank has not booked these transfers yet, but they are not overdue."},
    {"suggested", "Fees to book",
     "A stored rule matches these items once the difference is booked as a fee."},
    {"proposed", "Proposed",
     "Only the amounts and dates match. A person must accept or reject each proposal."},
    {"decided", "Decided", "A person resolved these lines."},
    {"matched", "Matched", "The amounts match, and so do the references or a stored rule."},
    {"dropped", "Dropped", "These lines left the register with a file that was withdrawn or replaced."}};

void AddSide(const audit::MoneyLine* line, uint32_t scale, std::vector<std::string>* cells) {
  if (line == nullptr) return cells->resize(cells->size() + 3);
  const std::string& said =
      line->reference.empty() || line->reference == line->id ? line->text : line->reference;
  const std::string name = line->name.empty() ? line->id : "line " + line->name;
  cells->push_back(Cat(Html(said), said.empty() ? "" : "<br>", "<small>", Html(name),
                       line->carried ? ", carried over" : "", line->text_erased ? ", text erased" : "",
                       "</small>"));
  cells->push_back(files::DayText(line->day));
  cells->push_back(Cat(line->flow == audit::Flow::kDebit ? "−" : "", FormatDecimal(line->amount, scale)));
}

void AppendTexts(std::string_view title, const std::vector<std::string>& texts, std::string* out) {
  if (texts.empty()) return;
  *out += Cat("<section><h2>", title, "</h2>");
  for (const std::string& text : texts) *out += Cat("<p>", Html(text), "</p>");
  *out += "</section>\n";
}

void AppendProof(const ReconciledBooks& books, std::string* out) {
  if (books.proof.empty()) return;
  *out += Cat("<section><h2>Balances on ", files::DayText(books.sheet.state.proof_day),
              "</h2><dl class=\"facts\">");
  for (const audit::ProofTerm& term : books.proof) {
    if (term.amount != WideAmount() || term.name.ends_with("_balance"))
      *out +=
          Cat("<dt>", Html(term.label), "</dt><dd>", audit::BalanceText(books.sheet, term.amount), "</dd>");
  }
  *out += "</dl></section>\n";
}

void AppendSections(const ReconciledBooks& books, std::string* out) {
  const uint32_t scale = AssetScale(books.request.asset).value_or(0);
  const std::vector<ResultRow> rows = RowsOf(books);
  for (const auto& [result, title, lead] : kSections) {
    audit::HtmlTable table(
        std::string(title),
        {{"Statement"}, {"Day", true}, {"Amount", true}, {"Books"}, {"Day", true}, {"Amount", true}, {"By"}});
    size_t count = 0;
    for (const ResultRow& row : rows) {
      if (row.result != result || ++count > kRowsShown) continue;
      std::vector<std::string> cells;
      AddSide(row.there.has_value() ? &books.there.lines[*row.there] : nullptr, scale, &cells);
      AddSide(row.here.has_value() ? &books.here[*row.here] : nullptr, scale, &cells);
      cells.push_back(Cat(absl::StrReplaceAll(Html(row.rule), {{"_", " "}}),
                          row.group == nullptr ? "" : Cat(" #", row.number)));
      if (row.group != nullptr && result == "decided")
        cells.back() += Cat("<br><small>", Html(row.group->who), ": ", Html(row.group->why), "</small>");
      if (row.rule == "tolerance" || result == "suggested") {
        const audit::LineGroup pair{.here = {row.here.value_or(0)}, .there = {row.there.value_or(0)}};
        cells.back() += Cat("<br><small>differs by ",
                            DifferenceText(books, row.group == nullptr ? pair : *row.group), "</small>");
      }
      table.Add(std::move(cells));
    }
    if (table.empty()) continue;
    *out += Cat("<section><h2>", title, "</h2><p class=\"lead\">", lead,
                count > kRowsShown ? Cat(" Showing the first ", kRowsShown, " of ", count,
                                         ". The CSV export has all of them.")
                                   : "",
                "</p>");
    table.AppendTo(out);
    *out += "</section>\n";
  }
}

}  // namespace

std::string ReconciliationPage(const ReconciledBooks& books) {
  const audit::Worksheet& sheet = books.sheet;
  const std::string title = "Reconciliation of " + Html(books.request.account.id);
  std::string out = Cat(
      R"(<!doctype html><html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1"><title>)",
      title, "</title><style>", audit::kReportStyle, kStyle, "</style></head><body><main>\n");
  out += Cat("<div class=\"verdict ", books.explained() ? "pass" : "incomplete", "\"><span class=\"word\">",
             books.explained() ? "explained" : "open", "</span><div><h1>", title, "</h1><p>Ledger ",
             Html(books.request.account.ledger), ", ", Html(books.request.asset), ", ",
             files::DayText(books.first_day), " to ", files::DayText(books.last_day));
  if (!sheet.opening.empty() && !sheet.closing.empty())
    out += Cat(". The statement opens with ", sheet.opening, " and closes with ", sheet.closing);
  out += ".</p></div></div>\n";
  AppendTexts("Discrepancies", sheet.findings, &out);
  AppendTexts("Checks", files::DescribeChecks(books.checks), &out);
  AppendProof(books, &out);
  AppendSections(books, &out);
  AppendTexts("Rows that are not payments", sheet.skipped, &out);
  AppendTexts("How the file was read", sheet.reading, &out);
  return Cat(out, "<footer><p>", Html(books.request.id), "</p></footer></main></body></html>\n");
}

}  // namespace paxledger
