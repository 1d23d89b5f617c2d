// A financial report as JSON, CSV and HTML.
#include <initializer_list>
#include <span>
#include <string>
#include <utility>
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
    JsonFields fields(item);
    fields.Text("type", AccountTypeName(line->type)).Text("match", line->of->match);
    fields.TextIfAny("name", line->is_overdrawn ? line->of->overdrawn_as : line->of->name);
    if (line->is_overdrawn) fields.Flag("overdrawn", true);
    fields.Text("amount", SignedText(line->amount));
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
      if (line.is_split) continue;
      table.Add({"&emsp;" + audit::Html(line.label), line.of == nullptr ? "" : audit::Code(line.of->match),
                 HtmlAmount(line.amount, of.asset)});
    }
  }
  table.AppendTo(out);
  out->append("</section>\n");
}

struct NamedRate {
  std::string_view key;
  std::string_view label;
  ExchangeRate AssetRates::* member;
};

/// The kinds of rate that the report uses.
std::span<const NamedRate> RatesOf(const FinancialReport& report) {
  static constexpr NamedRate kRates[] = {{"rate", "closing rate", &AssetRates::closing},
                                         {"average_rate", "average rate", &AssetRates::average},
                                         {"historical_rate", "historical rate", &AssetRates::historical}};
  return {kRates, report.kind == ReportKind::kBalanceSheet ? size_t{3} : size_t{2}};
}

/// Empty unless the report leaves closing entries out.
std::string_view OmittedCode(const FinancialReport& report) {
  if (report.kind != ReportKind::kIncomeStatement) return {};
  return report.chart.fiscal_year().closing_code;
}

void AddJsonRates(JsonFields& to, const FinancialReport& report) {
  to.Text("in", report.translation->asset);
  to.List("rates", report.translation->rates, [&report](const auto& of_asset, std::string* out) {
    JsonFields item(out);
    item.Text("asset", of_asset.first);
    for (const NamedRate& rate : RatesOf(report)) item.Text(rate.key, (of_asset.second.*rate.member).text());
  });
}

/// Appends the columns that all rows share, then `fields`, then `amount`.
void AppendCsvRow(const FinancialReport& report, std::initializer_list<std::string_view> fields,
                  std::string_view amount, std::string* csv) {
  AppendCsvField(csv, report.ledger);
  absl::StrAppend(csv, ",", report.from.has_value() ? DateText(*report.from) : "", ",",
                  DateText(report.through), report.is_final ? ",true," : ",false,");
  for (const std::string_view field : fields) {
    AppendCsvField(csv, field);
    csv->push_back(',');
  }
  csv->append(amount).push_back('\n');
}

void AppendCsvOfAsset(const FinancialReport& report, const ReportOfAsset& of, std::string* csv) {
  const auto add = [&](const ReportSection& section, std::string_view kind, const ReportLine& line) {
    const std::string_view match = line.of == nullptr ? std::string_view() : line.of->match;
    const std::string size = WithDecimalPoint(SizeOf(line.amount).Text(), AssetScale(of.asset).value_or(0));
    AppendCsvRow(report, {of.asset, section.key, kind, match, line.label},
                 IsNegative(line.amount) ? "-" + size : size, csv);
  };
  for (const ReportSection& section : of.sections) {
    for (const ReportLine& line : section.lines) {
      const std::string_view of_class = line.is_overdrawn ? "overdrawn" : "class";
      if (!line.is_split) add(section, line.of == nullptr ? line.key : of_class, line);
    }
    add(section, "total", {nullptr, {}, section.label, section.total});
  }
}

void AppendCsvRates(const FinancialReport& report, std::string* csv) {
  for (const auto& [asset, rates] : report.translation->rates) {
    const std::string unit = absl::StrCat(report.translation->asset, " per ", asset);
    for (const NamedRate& rate : RatesOf(report))
      AppendCsvRow(report, {asset, "rates", rate.key, "", unit}, (rates.*rate.member).text(), csv);
  }
}

void AppendHtmlRates(const FinancialReport& report, std::string* out) {
  if (report.translation->rates.empty()) return;
  const std::string title = "Rates in " + report.translation->asset;
  std::vector<audit::ColumnHead> head = {{"asset"}};
  for (const NamedRate& rate : RatesOf(report)) head.push_back({std::string(rate.label), true});
  audit::Section(title, "", out);
  audit::HtmlTable table(title, std::move(head));
  for (const auto& [asset, rates] : report.translation->rates) {
    std::vector<std::string> cells = {audit::Code(asset)};
    for (const NamedRate& rate : RatesOf(report)) cells.push_back(audit::Html((rates.*rate.member).text()));
    table.Add(std::move(cells));
  }
  table.AppendTo(out);
  out->append("</section>\n");
}

std::string HtmlNotes(const FinancialReport& report) {
  std::string notes;
  if (report.year_from.has_value())
    absl::StrAppend(&notes, " The fiscal year began on ", DateText(*report.year_from), ".");
  if (const std::string_view code = OmittedCode(report); !code.empty())
    absl::StrAppend(&notes, " Closing entries (code ", audit::Code(code), ") are left out.");
  if (report.translation.has_value())
    absl::StrAppend(&notes, " Translated into ", audit::Code(report.translation->asset), ".");
  return notes;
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
    if (report.year_from.has_value()) AddDate(to, "year_from", report.year_from);
    to.TextIfAny("closing_code", OmittedCode(report));
    if (report.translation.has_value()) AddJsonRates(to, report);
    to.List("data", report.assets, AppendReportOfAsset);
  }
  return json;
}

std::string FinancialReportCsv(const FinancialReport& report) {
  std::string csv = "ledger,from_date,until_date,final,asset,section,line,match,name,amount\n";
  for (const ReportOfAsset& of : report.assets) AppendCsvOfAsset(report, of, &csv);
  if (report.translation.has_value()) AppendCsvRates(report, &csv);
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
      HtmlNotes(report), "</p>\n");
  for (const ReportOfAsset& of : report.assets) AppendHtmlOfAsset(of, &html);
  if (report.assets.empty()) html.append("<p>Nothing was posted on these days.</p>\n");
  if (report.translation.has_value()) AppendHtmlRates(report, &html);
  if (report.at.value > 1)
    absl::StrAppend(&html, "<footer>Includes what was booked by ", audit::Moment(report.at.value),
                    " UTC.</footer>");
  return html + "</main></body></html>\n";
}

}  // namespace paxledger
