#include <fstream>
#include <string>

#include "absl/strings/str_cat.h"
#include "ops/ledgerctl/audit/report_path.h"
#include "ops/ledgerctl/cli/await_job.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl audit report";
constexpr char kHelp[] = R"(Run an audit on a server and store its report.

Usage: ledgerctl audit report [flags]

The server audits what was added since its last report. The command waits and prints the verdict.
The report stays available at /v1/audit/reports/{id}. See docs/guides/audit.md.

Examples:
  ledgerctl audit report --html audit.html
  ledgerctl --ledger shop audit report --only-ledger
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  the audit passed
  1  the audit could not run, or a file could not be written
  2  the command line is wrong
  3  the audit is incomplete, or did not finish in time
  4  no node could process the request
  5  the audit found a problem
)";

std::vector<Flag> ReportFlags() {
  return WithConnectionFlags({{"html", "FILE", "", "write the report to this file as HTML"},
                              {"csv", "FILE", "", "write the report to this file as CSV"},
                              kOnlyLedgerFlag,
                              {"full", "", "", "replay the whole journal, and check all of every index"},
                              {"wait", "DURATION", "10m", "how long to wait for the report"}});
}

/// One node makes the report and has it.
struct Desk {
  Client& client;
  size_t endpoint;
  std::string reports;  // their path

  absl::StatusOr<std::string> Get(std::string_view id, std::string accept) {
    const ClientAnswer answer = client.Call(
        {.target = absl::StrCat(reports, "/", ToAbsl(id)), .accept = std::move(accept), .only = endpoint});
    if (absl::Status status = AnswerStatus(answer); !status.ok()) return status;
    return answer.body;
  }
};

absl::Status Save(Desk& desk, const std::string& id, const std::string& accept, const std::string& path) {
  if (path.empty()) return absl::OkStatus();
  const absl::StatusOr<std::string> body = desk.Get(id, accept);
  if (!body.ok()) return body.status();
  std::ofstream file(path, std::ios::binary | std::ios::trunc);
  file << *body;
  file.close();
  return file.good() ? absl::OkStatus() : absl::AbortedError(absl::StrCat(path, ": cannot be written"));
}

void Print(const std::string& id, const boost::json::object& report) {
  for (const boost::json::value& value : JsonArray(report, "findings")) {
    if (!value.is_object()) continue;
    const boost::json::object& finding = value.get_object();
    Say("finding: %s (shard %d, entry %d): expected %s, found %s\n", JsonText(finding, "text"),
        JsonInteger(finding, "shard"), JsonInteger(finding, "index"), JsonText(finding, "expected"),
        JsonText(finding, "found"));
  }
  for (const boost::json::value& what : JsonArray(report, "not_checked")) {
    if (what.is_string()) Say("not checked: %s\n", std::string(what.get_string()));
  }
  if (report.contains("incremental")) Say("replay: incremental\n");
  if (report.contains("builds_on")) Say("builds on: %s\n", JsonText(report, "builds_on"));
  Say("report: %s\nverdict: %s\n", id, JsonText(report, "verdict"));
}

ExitCode CodeOf(const std::string& verdict) {
  if (verdict == "pass") return ExitCode::kOk;
  return verdict == "fail" ? ExitCode::kDifference : ExitCode::kUnfinished;
}

ExitCode Run(const Arguments& arguments) {
  if (arguments.Given("full") && arguments.Given("only-ledger"))
    return ReportUsage(kName, absl::InvalidArgumentError("--full is only for a report of the whole cluster"));
  const absl::StatusOr<absl::Duration> wait = arguments.GetDuration("wait");
  if (!wait.ok()) return ReportUsage(kName, wait.status());
  absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kName, client.status());
  const ClientAnswer begun = CallAtLiveEndpoint(
      **client, {.method = HttpMethod::kPost,
                 .target = arguments.Given("full") ? "/v1/audit/full-reports" : AuditReportsPath(arguments),
                 .body = "{}",
                 .repeat = Repeat::kNever});
  if (absl::Status status = AnswerStatus(begun); !status.ok()) return ReportFailure(kName, status);
  const absl::StatusOr<boost::json::object> job = ParseJsonObject(begun.body);
  if (!job.ok()) return ReportFailure(kName, job.status());
  Desk desk{**client, begun.endpoint, AuditReportsPath(arguments)};
  const RunningJob running{absl::StrCat(desk.reports, "/", JsonText(*job, "id")), begun.endpoint, "entries"};
  const absl::StatusOr<boost::json::object> ended = AwaitJob(**client, running, absl::Now() + *wait);
  if (!ended.ok()) return ReportFailure(kName, ended.status());
  if (!IsDone(*ended)) {
    ReportFailure(kName,
                  absl::DeadlineExceededError(absl::StrCat("the audit is still running: ", running.path)));
    return ExitCode::kUnfinished;
  }
  const std::string id = JsonText(JsonObject(*ended, "result"), "report");
  const absl::StatusOr<std::string> body = desk.Get(id, "application/json");
  if (!body.ok()) return ReportFailure(kName, body.status());
  const absl::StatusOr<boost::json::object> report = ParseJsonObject(*body);
  if (!report.ok()) return ReportFailure(kName, report.status());
  for (const auto& [flag, type] : {std::pair("html", "text/html"), std::pair("csv", "text/csv")}) {
    const absl::Status saved = Save(desk, id, type, arguments.Get(flag));
    if (!saved.ok()) return ReportFailure(kName, saved);
  }
  if (arguments.Given("json")) {
    WriteJson(*body);
  } else {
    Print(id, *report);
  }
  return CodeOf(JsonText(*report, "verdict"));
}

}  // namespace

CliCommand AuditReportCommand() { return {kName, kHelp, ReportFlags(), kExitCodes, {{"", kEveryFlag, Run}}}; }

}  // namespace paxledger
