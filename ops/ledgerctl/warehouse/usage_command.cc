#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/time/civil_time.h"
#include "absl/time/clock.h"
#include "base/text/csv.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/progress.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/warehouse/https_source.h"
#include "warehouse/usage/usage_meter.h"

namespace paxledger {
namespace {

constexpr std::string_view kUsageName = "ledgerctl usage";
constexpr char kUsageHelp[] = R"(Count what each ledger used on each day, for billing.

Usage: ledgerctl usage --from DATE --until DATE --state DIR [flags]

This prints a row for each ledger and UTC day: transactions, legs, declines, new accounts and journal bytes. Retries do not count.
The first run reads all journals. A later run with the same --state reads only what is new, also after an interruption.
It needs a key with the role auditor and access to all ledgers. See docs/reference/usage.md.

Examples:
  ledgerctl usage --from 2026-03-01 --until 2026-03-31 --state usage-state
  ledgerctl usage --from 2026-03-01 --until 2026-03-31 --state usage-state --ledger shop --format csv
)";
constexpr char kUsageExitCodes[] = R"(
Exit codes:
  0  success
  1  the cluster rejected a request, or the state folder cannot be used
  2  the command line is wrong
  3  with --complete, a day is not complete yet
  4  the cluster is unavailable: run the command again
)";

struct UsageColumn {
  std::string_view name;
  std::string_view title;
  int64_t warehouse::Usage::* count;
};
constexpr std::array<UsageColumn, 5> kUsageColumns{
    {{"transactions", "transactions", &warehouse::Usage::transactions},
     {"legs", "legs", &warehouse::Usage::legs},
     {"declines", "declines", &warehouse::Usage::declines},
     {"new_accounts", "new accounts", &warehouse::Usage::new_accounts},
     {"journal_bytes", "journal bytes", &warehouse::Usage::journal_bytes}}};

struct UsageReport {
  Date from;
  Date until;
  Date first_incomplete{};
  std::vector<warehouse::UsageRow> rows{};

  bool IsComplete(Date day) const { return day < first_incomplete; }
};

absl::StatusOr<Date> ReadDayFlag(const Arguments& arguments, const char* flag) {
  if (!arguments.Given(flag)) return absl::InvalidArgumentError(absl::StrCat("--", flag, " is needed"));
  const std::string& text = arguments.Get(flag);
  absl::CivilDay day;
  if (absl::ParseCivilTime(text, &day) && day.year() >= 1970 && day.year() <= 9999) {
    const Date date{static_cast<int32_t>(day - absl::CivilDay(1970, 1, 1))};
    if (DateText(date) == text) return date;
  }
  return absl::InvalidArgumentError(
      absl::StrCat("--", flag, " must be a date such as 2026-03-31, not \"", text, "\""));
}

absl::Status CountUsage(const Arguments& arguments, Client& client, UsageReport* report) {
  warehouse::HttpsSource source(client, "");
  // First, so that a wrong key or address leaves no empty folder behind.
  if (const auto cluster = source.ReadCluster(); !cluster.ok()) return cluster.status();
  const absl::StatusOr<std::unique_ptr<warehouse::UsageStore>> store =
      warehouse::OpenUsageFolder(arguments.Get("state"));
  if (!store.ok()) return store.status();
  Progress progress("counting", 0, {"journal entries", ""});
  const auto show = [&progress](uint64_t read, uint64_t total) {
    progress.set_total(total);
    progress.Show({.done = read});
  };
  const auto pause = [&client](absl::Duration time) {
    client.After(time, [&client] { client.Stop(); });
    client.Run();
  };
  warehouse::UsageMeter meter(source, **store, {.on_progress = show, .pause = pause});
  const absl::StatusOr<warehouse::UsageMeter::Beginning> beginning = meter.Start();
  if (!beginning.ok()) return beginning.status();
  if (*beginning == warehouse::UsageMeter::Beginning::kRestored)
    Complain(
        "The cluster was restored to an earlier time, so everything is counted again. Past days can have "
        "lower figures now.\n");
  const absl::StatusOr<Date> first_incomplete = meter.CatchUp(LogTime{absl::ToUnixMicros(absl::Now())});
  if (!first_incomplete.ok()) return first_incomplete.status();
  report->first_incomplete = std::max(*first_incomplete, report->from);
  absl::StatusOr<std::vector<warehouse::UsageRow>> rows = meter.ReadRows(report->from, report->until);
  if (!rows.ok()) return rows.status();
  report->rows = *std::move(rows);
  if (arguments.Given("ledger"))
    std::erase_if(report->rows,
                  [&](const warehouse::UsageRow& row) { return row.ledger != arguments.Get("ledger"); });
  return absl::OkStatus();
}

void WriteUsageJson(const UsageReport& report) {
  boost::json::array data;
  for (const warehouse::UsageRow& row : report.rows) {
    boost::json::object item{{"day", DateText(row.day)}, {"ledger", row.ledger}, {"sandbox", row.sandbox}};
    for (const UsageColumn& column : kUsageColumns) item[column.name] = row.usage.*column.count;
    item["complete"] = report.IsComplete(row.day);
    data.emplace_back(std::move(item));
  }
  boost::json::object document{
      {"from", DateText(report.from)}, {"until", DateText(report.until)}, {"incomplete_from", nullptr}};
  if (!report.IsComplete(report.until)) document["incomplete_from"] = DateText(report.first_incomplete);
  document["data"] = std::move(data);
  WriteJson(boost::json::serialize(document));
}

void WriteUsageCsv(const UsageReport& report) {
  std::string text = "day,ledger,sandbox";
  for (const UsageColumn& column : kUsageColumns) text.append(",").append(column.name);
  text += ",complete\n";
  for (const warehouse::UsageRow& row : report.rows) {
    absl::StrAppend(&text, DateText(row.day), ",");
    AppendCsvField(&text, row.ledger);
    text += row.sandbox ? ",true" : ",false";
    for (const UsageColumn& column : kUsageColumns) absl::StrAppend(&text, ",", row.usage.*column.count);
    text += report.IsComplete(row.day) ? ",true\n" : ",false\n";
  }
  WriteDocument(text);
}

void WriteUsageTables(const UsageReport& report) {
  if (report.rows.empty()) Say("no usage from %s until %s\n", DateText(report.from), DateText(report.until));
  bool is_first = true;
  for (const bool sandbox : {false, true}) {
    if (std::ranges::count(report.rows, sandbox, &warehouse::UsageRow::sandbox) == 0) continue;
    std::vector<std::string> header{"day", sandbox ? "sandbox" : "ledger"};
    for (const UsageColumn& column : kUsageColumns) header.emplace_back(column.title);
    header.emplace_back("complete");
    TextTable table(std::move(header));
    for (const warehouse::UsageRow& row : report.rows) {
      if (row.sandbox != sandbox) continue;
      std::vector<std::string> cells{DateText(row.day), row.ledger};
      for (const UsageColumn& column : kUsageColumns)
        cells.push_back(Grouped(static_cast<uint64_t>(row.usage.*column.count)));
      cells.emplace_back(report.IsComplete(row.day) ? "yes" : "no");
      table.Add(std::move(cells));
    }
    if (!std::exchange(is_first, false)) Say("\n");
    WriteTable(table);
  }
}

ExitCode RunUsage(const Arguments& arguments) {
  const auto wrong = [](absl::string_view why) {
    return ReportUsage(kUsageName, absl::InvalidArgumentError(why));
  };
  const absl::StatusOr<Date> from = ReadDayFlag(arguments, "from");
  if (!from.ok()) return ReportUsage(kUsageName, from.status());
  const absl::StatusOr<Date> until = ReadDayFlag(arguments, "until");
  if (!until.ok()) return ReportUsage(kUsageName, until.status());
  if (*until < *from) return wrong("--until is before --from");
  if (arguments.Get("state").empty()) return wrong("--state is needed");
  const std::string& format = arguments.Get("format");
  if (format != "table" && format != "csv" && format != "json")
    return wrong("--format must be table, csv or json");
  const absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kUsageName, client.status());

  UsageReport report{*from, *until};
  if (const absl::Status counted = CountUsage(arguments, **client, &report); !counted.ok())
    return ReportFailure(kUsageName, counted);
  const bool is_complete = report.IsComplete(report.until);
  if (is_complete || !arguments.Given("complete")) {
    const bool as_json = arguments.Given("json") || format == "json";
    (as_json ? WriteUsageJson : format == "csv" ? WriteUsageCsv : WriteUsageTables)(report);
  }
  if (!FlushOutput())
    return ReportFailure(kUsageName, absl::FailedPreconditionError("the output could not be written"));
  if (is_complete) return ExitCode::kOk;
  Complain("%s and later days are not complete yet, so their figures can still change.\n",
           DateText(report.first_incomplete));
  return arguments.Given("complete") ? ExitCode::kUnfinished : ExitCode::kOk;
}

}  // namespace

CliCommand UsageCommand() {
  std::vector<Flag> flags = WithConnectionFlags(
      {{"from", "DATE", "", "the first day, in UTC (required)"},
       {"until", "DATE", "", "the last day, in UTC (required)"},
       {"state", "DIR", "", "the folder that keeps the counts and the position (required)"},
       {"format", "FORMAT", "table", "table, csv or json"},
       {"complete", "", "", "print no rows, and exit with 3, unless all days are complete"}});
  *std::ranges::find(flags, "ledger", &Flag::name) = {"ledger", "NAME", "",
                                                      "show only this ledger (default: all)"};
  return {kUsageName,
          kUsageHelp,
          std::move(flags),
          kUsageExitCodes,
          {{"", kEveryFlag, RunUsage, {Excludes("format", "json")}}}};
}

}  // namespace paxledger
