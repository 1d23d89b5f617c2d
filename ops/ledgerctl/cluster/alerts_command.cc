#include <string>
#include <utility>

#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl alerts";
constexpr char kHelp[] = R"(List the open alerts of each endpoint.

Usage: ledgerctl alerts [flags]

This also lists transactions whose outcome is not known yet. For what to do about each alert, see docs/operating/runbook.md.

Examples:
  ledgerctl alerts
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  the alerts were listed
  1  the request was rejected
  2  the command line is wrong
  4  no node could process the request
)";

ExitCode Run(const Arguments& arguments) {
  absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kName, client.status());
  TextTable table({"node", "alert", "state", "since (UTC)", "summary"});
  boost::json::array nodes;
  absl::Status failure;
  size_t rows = 0;
  for (size_t i = 0; i < (*client)->endpoints(); ++i) {
    const auto read = [&](const char* target) {
      return ReadObject((*client)->Call({.target = target, .timeout = absl::Seconds(3), .only = i}));
    };
    absl::StatusOr<boost::json::object> told = read("/v1/alerts");
    if (!told.ok()) {
      failure = told.status();
      Complain("%s\n", failure.message());
      continue;
    }
    const std::string node = JsonText(*told, "node");
    for (const boost::json::object& alert : JsonObjects(*told, "data")) {
      ++rows;
      table.Add({node, JsonText(alert, "name"), JsonText(alert, "state"),
                 JsonText(alert, "since").substr(0, 19), JsonText(alert, "summary")});
    }
    // A key that may not read the books still sees the alerts.
    if (const absl::StatusOr<boost::json::object> doubts = read("/v1/audit/in-doubt"); doubts.ok()) {
      (*told)["in_doubt"] = JsonArray(*doubts, "data");
    } else {
      Complain("%s: transactions in doubt are not listed: %s\n", node, doubts.status().message());
    }
    for (const boost::json::object& doubt : JsonObjects(*told, "in_doubt")) {
      ++rows;
      table.Add({node, "", "in doubt", JsonText(doubt, "due_at").substr(0, 19),
                 JsonText(doubt, "ledger") + " " + JsonText(doubt, "id")});
    }
    nodes.emplace_back(*std::move(told));
  }
  if (nodes.empty()) return ReportFailure(kName, failure);
  if (arguments.Given("json")) {
    WriteJson(ExactJsonText(nodes));
  } else if (rows > 0) {
    WriteTable(table);
  } else {
    Say("no open alerts on the %d nodes that responded\n", nodes.size());
  }
  return ExitCode::kOk;
}

}  // namespace

CliCommand AlertsCommand() {
  return {kName, kHelp, WithConnectionFlags({}), kExitCodes, {{"", kEveryFlag, Run}}};
}

}  // namespace paxledger
