#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "base/text/decimal.h"
#include "base/text/fields.h"
#include "clients/cpp/src/upload_time.h"
#include "ops/ledgerctl/charts/chart_file.h"
#include "ops/ledgerctl/charts/chart_templates.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/filters.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/read_file.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/cli/words/approval_words.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl chart";
constexpr char kHelp[] = R"(Manage a ledger's chart of accounts.

Usage: ledgerctl chart COMMAND [flags]

A chart gives each account a type, by a pattern over its id. See docs/guides/chart-of-accounts.md.
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the chart was rejected or not found, or the file could not be read
  2  the command line is wrong
  3  the outcome is not known: run the command again
  4  no node could process the request
)";

std::vector<Flag> ChartFlags() {
  return WithConnectionFlags({
      {"asset", "ASSET", "USD/2", "the asset that the classes require"},
      {"chart-version", "N", "", "show this earlier version"},
      {"if-version", "N", "",
       "change the chart only if this is its current version; 0: only if there is none"},
      {"dry-run", "", "", "check the file, and list the accounts that would have no class"},
  });
}

ExitCode PrintTemplate(const Arguments& arguments) {
  const std::string_view name =
      arguments.positional().size() > 1 ? arguments.positional()[1] : ChartTemplates().front().name;
  const auto chosen = std::ranges::find(ChartTemplates(), name, &ChartTemplate::name);
  if (chosen == ChartTemplates().end())
    return ReportUsage(kName, absl::InvalidArgumentError("KIND must be wallet, marketplace or cards"));
  if (!IsAsset(arguments.Get("asset")))
    return ReportUsage(kName, absl::InvalidArgumentError("--asset must be an asset, such as EUR/2"));
  const bool written = WriteDocument(absl::StrCat(
      "# A chart of accounts. Edit it, and then run: ledgerctl chart set FILE\n"
      "# In a pattern, * matches one segment of an id, and a final ** any number of segments.\n"
      "strict: false  # true rejects new accounts that have no class\n"
      "year_starts: \"01-01\"  # the month and day on which your fiscal year starts\n"
      "closing_code: closing  # the income statement leaves out transfers with this code\nclasses:",
      absl::StrReplaceAll(ToAbsl(chosen->classes), {{"$ASSET", arguments.Get("asset")}})));
  return written && FlushOutput()
             ? ExitCode::kOk
             : ReportFailure(kName, absl::FailedPreconditionError("cannot write to standard output"));
}

/// A string in JSON is also one in YAML.
void PrintChartAsYaml(const boost::json::object& chart) {
  const boost::json::array& classes = JsonArray(chart, "classes");
  Say("# Version %d of the chart of accounts of ledger %s, set at %s.\nstrict: %s\n",
      JsonInteger(chart, "version"), JsonText(chart, "ledger"), JsonText(chart, "created_at"),
      JsonTrue(chart, "strict") ? "true" : "false");
  for (const char* name : {"year_starts", "closing_code"}) {
    if (chart.contains(name)) Say("%s: %s\n", name, ExactJsonText(chart.at(name)));
  }
  Say("classes:%s\n", classes.empty() ? " []" : "");
  for (const boost::json::object& one : JsonObjects(chart, "classes")) {
    for (const auto& field : one) {
      Say("  %s %s:", &field == one.begin() ? "-" : " ", std::string(field.key()));
      if (!field.value().is_object()) {
        Say(" %s\n", ExactJsonText(field.value()));
        continue;
      }
      Say("\n");
      for (const auto& inner : field.value().get_object())
        Say("      %s: %s\n", std::string(inner.key()), ExactJsonText(inner.value()));
    }
  }
}

ExitCode ShowChart(const Arguments& arguments, Client& client) {
  const std::string query =
      arguments.Given("chart-version") ? "&version=" + UrlEncode(arguments.Get("chart-version")) : "";
  const ClientAnswer answer = client.Call({.target = WithQuery(LedgerPath(arguments) + "/chart", query)});
  const absl::StatusOr<boost::json::object> chart = ReadObject(answer);
  if (!chart.ok()) return ReportFailure(kName, chart.status());
  if (arguments.Given("json")) {
    WriteJson(answer.body);
  } else {
    PrintChartAsYaml(*chart);
  }
  return ExitCode::kOk;
}

/// False: the response names no field of the chart.
bool ComplainOfChartFields(const std::string& path, const ChartFile& file, const ClientAnswer& answer) {
  std::vector<boost::json::object> errors =
      JsonObjects(ParseJsonObject(answer.body).value_or(boost::json::object()), "errors");
  std::erase_if(errors, [](const boost::json::object& error) { return !error.contains("pointer"); });
  for (const boost::json::object& error : errors) {
    const std::string pointer = JsonText(error, "pointer");
    const std::string field = pointer.substr(pointer.rfind('/') + 1);
    Complain("%s: %s, line %d: %s %s\n", kName, path, file.LineOf(pointer),
             ParseUint64(field).has_value() ? "a class" : field,
             JsonText(error, "code") == "unknown_field" ? "is not a field at this place of a chart"
                                                        : JsonText(error, "reason"));
  }
  return !errors.empty();
}

void PrintDryRunOfChart(const boost::json::object& chart) {
  const boost::json::array& ids = JsonArray(chart, "accounts_without_class");
  Say("dry run: the chart is valid; nothing was changed\naccounts without a class: %s%d\n",
      JsonTrue(chart, "more_accounts_without_class") ? "more than " : "", ids.size());
  for (const boost::json::value& id : ids) {
    if (id.is_string()) Say("  %s\n", std::string(id.get_string()));
  }
  SayIfApprovalNeeded(chart);
}

ExitCode SetChart(const Arguments& arguments, Client& client) {
  ClientRequest request{
      .method = HttpMethod::kPut,
      .target = LedgerPath(arguments) + (arguments.Given("dry-run") ? "/chart?dry_run=true" : "/chart"),
      .timeout = absl::Minutes(2),
      .server_deadline = absl::Seconds(arguments.Given("dry-run") ? 60 : 5)};
  if (arguments.Given("if-version")) {
    const absl::StatusOr<uint64_t> version = arguments.GetNumber("if-version", 0, INT64_MAX);
    if (!version.ok()) return ReportUsage(kName, version.status());
    request.if_match = absl::StrCat("\"", *version, "\"");
  }
  const std::string& path = arguments.positional()[1];
  const absl::StatusOr<std::string> bytes = ReadFile(path);
  if (!bytes.ok()) return ReportFailure(kName, bytes.status());
  const absl::StatusOr<ChartFile> file = ParseChartFile(*bytes);
  if (!file.ok())
    return ReportFailure(kName,
                         absl::FailedPreconditionError(absl::StrCat(path, ", ", file.status().message())));
  request.body = file->json;
  request.timeout += UploadTime(request.body.size());
  const ClientAnswer answer = client.Call(std::move(request));
  if (answer.failure.ok() && ComplainOfChartFields(path, *file, answer)) return ExitCode::kRefused;
  const absl::StatusOr<boost::json::object> chart = ReadObject(answer);
  if (!chart.ok()) return ReportFailure(kName, chart.status());
  if (arguments.Given("json")) {
    WriteJson(answer.body);
  } else if (arguments.Given("dry-run")) {
    PrintDryRunOfChart(*chart);
  } else {
    Say("ledger %s has version %d of its chart; classes: %d\n", JsonText(*chart, "ledger"),
        JsonInteger(*chart, "version"), JsonArray(*chart, "classes").size());
  }
  return ExitCode::kOk;
}

}  // namespace

CliCommand ChartCliCommand() {
  return {kName,
          kHelp,
          ChartFlags(),
          kExitCodes,
          {
              {"init [KIND]", "asset", PrintTemplate, {}, "json"},
              {"set FILE", "dry-run if-version", SetChart},
              {"get", "chart-version", ShowChart},
          }};
}

}  // namespace paxledger
