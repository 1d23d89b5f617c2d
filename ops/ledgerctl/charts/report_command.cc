#include <span>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "absl/strings/str_split.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/filters.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/listing.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl report";
constexpr char kHelp[] = R"(Show financial reports.

Usage: ledgerctl report COMMAND [flags]

The reports need a chart of accounts. A DATE is a business day of the ledger. See docs/guides/month-end.md.
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the request was rejected, or the ledger has no chart
  2  the command line is wrong
  4  no node could process the request
)";

std::vector<Flag> FinancialReportFlags() {
  return WithConnectionFlags({
      {"on", "DATE", "", "the day at whose end the balances are taken (default: today)"},
      {"from-date", "DATE", "", "the first day (default: the beginning)"},
      {"until-date", "DATE", "", "the last day (default: today)"},
      {"format", "FORMAT", "", "csv or html (default: a table)"},
      {"in", "CODE/SCALE", "", "translate the report into this asset, such as USD/2"},
      {"rates", "ASSET=RATE,...", "", "the closing rate of every other asset, such as EUR/2=1.0850"},
      {"average-rates", "ASSET=RATE,...", "", "the rates for revenue and expenses (default: --rates)"},
      {"historical-rates", "ASSET=RATE,...", "", "the rates for equity and earlier years (default: --rates)"},
      {"overdue", "", "", "only the accounts whose time is up"},
      {"max", "N", "100", "show at most this many; 0 shows all"},
      kAllFlag,
  });
}

struct ReportHeading {
  const char* field;
  const char* label;
  const char* type = "";  // of the classes below it
  bool hides_zero = false;
};
constexpr ReportHeading kUnclassifiedHeading = {"unclassified", "Accounts without a class", "", true};
constexpr ReportHeading kBalanceSheetHeadings[] = {{"assets", "Assets", "asset"},
                                                   {"liabilities", "Liabilities", "liability"},
                                                   {"equity", "Equity", "equity"},
                                                   {"retained_earnings", "  Retained earnings"},
                                                   {"earlier_years", "    Earlier years"},
                                                   {"this_year", "    This year"},
                                                   {"translation_difference", "  Translation difference"},
                                                   kUnclassifiedHeading,
                                                   {"other_ledgers", "Owed to other ledgers", "", true}};
constexpr ReportHeading kIncomeStatementHeadings[] = {{"revenue", "Revenue", "revenue"},
                                                      {"expenses", "Expenses", "expense"},
                                                      {"net_income", "Net income"},
                                                      {"translation_difference", "Translation difference"},
                                                      kUnclassifiedHeading};

void PrintReportOfAsset(const boost::json::object& row, std::span<const ReportHeading> headings) {
  const std::string asset = JsonText(row, "asset");
  const std::vector<boost::json::object> classes = JsonObjects(row, "classes");
  TextTable table({asset, "accounts", "amount"});
  for (const ReportHeading& heading : headings) {
    if (!row.contains(heading.field) || (heading.hides_zero && JsonText(row, heading.field) == "0")) continue;
    table.Add({heading.label, "", JsonMoney(row, heading.field, asset)});
    for (const boost::json::object& one : classes) {
      if (JsonText(one, "type") == heading.type)
        table.Add({"  " + JsonText(one, one.contains("name") ? "name" : "match"), JsonText(one, "match"),
                   JsonMoney(one, "amount", asset)});
    }
  }
  Say("\n");
  WriteTable(table);
}

/// The API repeats a parameter for each asset, as in `rate=EUR/2:1.0850`.
std::string RatesQuery(const Arguments& arguments) {
  std::string query;
  for (const auto& [flag, parameter] :
       {std::pair("rates", "rate"), std::pair("average-rates", "average_rate"),
        std::pair("historical-rates", "historical_rate")}) {
    if (!arguments.Given(flag)) continue;
    for (const absl::string_view rate : absl::StrSplit(arguments.Get(flag), ','))
      absl::StrAppend(&query, "&", parameter, "=", UrlEncode(absl::StrReplaceAll(rate, {{"=", ":"}})));
  }
  return query;
}

void PrintRates(const boost::json::object& report) {
  TextTable table({"asset", "rate", "average rate", "historical rate"});
  for (const boost::json::object& one : JsonObjects(report, "rates"))
    table.Add({JsonText(one, "asset"), JsonText(one, "rate"), JsonText(one, "average_rate"),
               JsonText(one, "historical_rate")});
  table.DropEmptyColumns();
  Say("\nTranslated into %s at these rates:\n", JsonText(report, "in"));
  WriteTable(table);
}

ExitCode ShowFinancialReport(const Arguments& arguments, Client& client) {
  const std::string& kind = arguments.positional().front();
  ClientAnswer answer =
      client.Call({.target = WithQuery(LedgerPath(arguments) + "/reports/" + kind,
                                       QueryOf(arguments, {"on", "from-date", "until-date", "format", "in"}) +
                                           RatesQuery(arguments))});
  // The API's example of a missing rate is a query parameter.
  if (answer.http_status == 400 && answer.body.find("such as rate=") != std::string::npos)
    absl::StrReplaceAll({{"such as rate=", "such as --rates "}, {":1.25", "=1.25"}}, &answer.body);
  if (const absl::Status status = AnswerStatus(answer); !status.ok()) return ReportFailure(kName, status);
  if (arguments.Given("json")) {
    WriteJson(answer.body);
    return ExitCode::kOk;
  }
  if (arguments.Given("format")) {
    if (WriteDocument(answer.body) && FlushOutput()) return ExitCode::kOk;
    return ReportFailure(kName, absl::FailedPreconditionError("cannot write to standard output"));
  }
  const absl::StatusOr<boost::json::object> report = ParseJsonObject(answer.body);
  if (!report.ok()) return ReportFailure(kName, report.status());
  const bool is_sheet = kind == "balance-sheet";
  const std::string from = JsonText(*report, "from_date");
  const std::string days = is_sheet ? "on " + JsonText(*report, "on")
                                    : absl::StrCat(from.empty() ? "" : "from " + from + " ", "through ",
                                                   JsonText(*report, "until_date"));
  Say("%s of ledger %s %s (%s)\n", is_sheet ? "Balance sheet" : "Income statement",
      JsonText(*report, "ledger"), days, JsonTrue(*report, "final") ? "final" : "not final");
  if (JsonArray(*report, "data").empty()) Say("Nothing was posted on these days.\n");
  for (const boost::json::object& row : JsonObjects(*report, "data"))
    PrintReportOfAsset(
        row, is_sheet ? std::span<const ReportHeading>(kBalanceSheetHeadings) : kIncomeStatementHeadings);
  if (!JsonArray(*report, "rates").empty()) PrintRates(*report);
  return ExitCode::kOk;
}

ExitCode ShowUncleared(const Arguments& arguments, Client& client) {
  TextTable table({"account", "asset", "balance", "since", "hours", "overdue"});
  return ShowList(
      kName, arguments, client,
      {LedgerPath(arguments) + "/uncleared-accounts", arguments.Given("overdue") ? "&overdue=true" : ""},
      &table, [&](const boost::json::object& row, const auto&) {
        const std::string asset = JsonText(row, "asset");
        table.Add({JsonText(row, "account"), asset, JsonMoney(row, "balance", asset), JsonText(row, "since"),
                   Grouped(static_cast<uint64_t>(JsonInteger(row, "age_seconds") / 3600)),
                   JsonTrue(row, "overdue") ? "yes" : "no"});
      });
}

}  // namespace

CliCommand ReportCommand() {
  return {kName,
          kHelp,
          FinancialReportFlags(),
          kExitCodes,
          {
              {"balance-sheet",
               "on format in rates average-rates historical-rates",
               ShowFinancialReport,
               {Excludes("format", "json"), Needs("rates average-rates historical-rates", "in")}},
              {"income-statement",
               "from-date until-date format in rates average-rates",
               ShowFinancialReport,
               {Excludes("format", "json"), Needs("rates average-rates", "in")}},
              {"uncleared", "overdue max all", ShowUncleared, {kAllOrMax}},
          }};
}

}  // namespace paxledger
