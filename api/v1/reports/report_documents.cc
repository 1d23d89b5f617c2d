// A financial report as JSON, CSV and HTML.
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/v1/reports/financial_report.h"
#include "api/v1/responses/render.h"
#include "api/v1/responses/render_charts.h"
#include "api/v1/responses/render_extras.h"
#include "audit/report/html.h"
#include "audit/report/page_words.h"
#include "audit/report/style.h"
#include "base/json/json_fields.h"
#include "base/text/csv.h"
#include "base/text/decimal.h"

namespace paxledger {
namespace {

WideAmount SizeOf(const WideAmount& amount) { return IsNegative(amount) ? WideAmount{} - amount : amount; }

void AppendReportOfAsset(const ReportOfAsset& of, std::string* out) {
  JsonFields to(out);
  to.Text("asset", of.asset);
  std::vector<const ReportLine*> classes;
  for (const ReportSection& section : of.sections) {
    to.Text(section.key, SignedText(section.total));
    for (const ReportLine& line : section.lines) {
      if (line.of != nullptr) {
        classes.push_back(&line);
      } else {
        to.Text(line.key, SignedText(line.amount));
      }
    }
  }
  to.List("classes", classes, [](const ReportLine* line, std::string* item) {
    JsonFields(item)
        .Text("type", AccountTypeName(line->of->type))
        .Text("match", line->of->match)
        .TextIfAny("name", line->of->name)
        .Text("amount", SignedText(line->amount));
  });
}

std::string HtmlAmount(const WideAmount& amount, std::string_view asset) {
  return (IsNegative(amount) ? "&minus;" : "") + audit::Money(SizeOf(amount), asset);
}

void AppendHtmlOfAsset(const ReportOfAsset& of, std::string* out) {
  audit::Section(of.asset, "", out);
  audit::HtmlTable table(of.asset, {{"line"}, {"accounts"}, {"amount", true}});
  for (const ReportSection& section : of.sections) {
    if (section.is_unusual && section.total == WideAmount{}) continue;
    table.Add({"<strong>" + audit::Html(section.label) + "</strong>", "",
               "<strong>" + HtmlAmount(section.total, of.asset) + "</strong>"});
    for (const ReportLine& line : section.lines) {
      table.Add({"&emsp;" + audit::Html(line.label), line.of == nullptr ? "" : audit::Code(line.of->match),
                 HtmlAmount(line.amount, of.asset)});
    }
  }
  table.AppendTo(out);
  out->append("</section>\n");
}

}  // namespace

std::string FinancialReportJson(const FinancialReport& report) {
  std::string json;
  {
    JsonFields to(&json);
    to.Text("ledger", report.ledger);
    if (report.kind == ReportKind::kIncomeStatement)
      to.TextOrNull("from_date", report.from.has_value() ? DateText(*report.from) : "");
    AddDate(to, report.kind == ReportKind::kBalanceSheet ? "on" : "until_date", report.through);
    AddTime(to, "at", report.at.value);
    to.Flag("final", report.is_final).Number("chart_version", report.chart_version);
    to.List("data", report.assets, AppendReportOfAsset);
  }
  return json;
}

std::string FinancialReportCsv(const FinancialReport& report) {
  std::string csv = "ledger,from_date,until_date,final,asset,section,line,match,name,amount\n";
  const std::string from = report.from.has_value() ? DateText(*report.from) : "";
  const std::string through = DateText(report.through);
  for (const ReportOfAsset& of : report.assets) {
    const auto add = [&](const ReportSection& section, std::string_view kind, const ReportLine& line) {
      for (const std::string_view field : std::initializer_list<std::string_view>{
               report.ledger, from, through, report.is_final ? "true" : "false", of.asset, section.key, kind,
               line.of == nullptr ? std::string_view() : line.of->match, line.label}) {
        AppendCsvField(&csv, field);
        csv.push_back(',');
      }
      absl::StrAppend(&csv, IsNegative(line.amount) ? "-" : "",
                      WithDecimalPoint(SizeOf(line.amount).Text(), AssetScale(of.asset).value_or(0)), "\n");
    };
    for (const ReportSection& section : of.sections) {
      for (const ReportLine& line : section.lines)
        add(section, line.of == nullptr ? line.key : "class", line);
      add(section, "total", {nullptr, {}, section.label, section.total});
    }
  }
  return csv;
}

std::string FinancialReportHtml(const FinancialReport& report) {
  const std::string through = DateText(report.through);
  const std::string title =
      report.kind == ReportKind::kBalanceSheet
          ? "Balance sheet on " + through
          : absl::StrCat("Income statement", report.from.has_value() ? " from " + DateText(*report.from) : "",
                         " through ", through);
  std::string html = absl::StrCat(
      "<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">"
      "<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\"><title>",
      title, "</title><style>", ToAbsl(audit::kReportStyle), "</style></head><body><main>\n<h1>", title,
      "</h1><p class=\"lead\">Ledger ", audit::Code(report.ledger), ", by version ", report.chart_version,
      " of its chart of accounts. ",
      report.is_final ? "Final: these days are closed." : "Not final: not all of these days are closed.",
      "</p>\n");
  for (const ReportOfAsset& of : report.assets) AppendHtmlOfAsset(of, &html);
  if (report.assets.empty()) html.append("<p>Nothing was posted on these days.</p>\n");
  if (report.at.value > 1)
    absl::StrAppend(&html, "<footer>Includes what was booked by ", audit::Moment(report.at.value),
                    " UTC.</footer>");
  return html + "</main></body></html>\n";
}

}  // namespace paxledger
