#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/json/json_fields.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/cluster/doctor_checks.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl doctor";
constexpr char kHelp[] = R"(Find mistakes in the set-up of a running cluster, and name the fix for each.

Usage: ledgerctl doctor [flags]

This checks the backup, the mirror of personal-data keys, certificates and CAs, the permissions of secret files, the signing secret,
disks, clocks, tzdata and the trace collector. It changes nothing. It needs the scope metrics:read, and the endpoints of all nodes.
After a node starts, it waits up to 10 s for the first report of a backup writer.

Examples:
  ledgerctl doctor
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  nothing was found
  1  the request was rejected
  2  the command line is wrong
  4  no node could process the request
  5  something needs to be fixed, or a node could not be checked
)";

ClientAnswer CallEndpoint(Client& client, size_t endpoint, const char* target) {
  return client.Call({.target = target, .timeout = absl::Seconds(8), .only = endpoint});
}

/// Waits for a node that has just started, so that its backup is called neither missing nor present too early.
ClientAnswer ReadSettledMetrics(Client& client, size_t endpoint) {
  constexpr int kWaitsMax = 15;
  for (int waits = 0;; ++waits) {
    ClientAnswer metrics = CallEndpoint(client, endpoint, "/metrics");
    if (waits == kWaitsMax || !AnswerStatus(metrics).ok() ||
        !doctor::AwaitsFirstBackupReport(doctor::ParseMetrics("", metrics.body)))
      return metrics;
    client.After(absl::Seconds(1), [&] { client.Stop(); });
    client.Run();
  }
}

void PrintFindings(const Arguments& arguments, const std::vector<doctor::Finding>& findings, size_t nodes) {
  if (arguments.Given("json")) {
    std::string out;
    JsonFields(&out)
        .Number("nodes_checked", nodes)
        .List("findings", findings, [](const doctor::Finding& one, std::string* to) {
          JsonFields(to)
              .Text("check", one.check)
              .TextOrNull("node", one.node)
              .Text("problem", one.problem)
              .Text("fix", one.fix);
        });
    WriteJson(out);
    return;
  }
  for (const doctor::Finding& one : findings)
    Say("%s: %s\n  fix: %s\n", one.node.empty() ? "cluster" : one.node, one.problem, one.fix);
  Say("nodes checked: %d, problems found: %d\n", nodes, findings.size());
}

ExitCode RunDoctor(const Arguments& arguments) {
  absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kName, client.status());
  std::vector<doctor::NodeMetrics> nodes;
  std::set<std::string> members;
  std::set<std::string> checked;
  absl::Status failure;
  for (size_t i = 0; i < (*client)->endpoints(); ++i) {
    const absl::StatusOr<boost::json::object> listed = ReadObject(CallEndpoint(**client, i, "/v1/doors"));
    const ClientAnswer metrics = listed.ok() ? ReadSettledMetrics(**client, i) : ClientAnswer();
    if (const absl::Status read = listed.ok() ? AnswerStatus(metrics) : listed.status(); !read.ok()) {
      if (!absl::IsPermissionDenied(failure)) failure = read;
      continue;
    }
    for (const boost::json::object& member : JsonObjects(*listed, "data"))
      members.insert(JsonText(member, "node"));
    const std::string node = JsonText(*listed, "node");
    if (checked.insert(node).second) nodes.push_back(doctor::ParseMetrics(node, metrics.body));
  }
  if (nodes.empty()) return ReportFailure(kName, failure);
  std::vector<doctor::Finding> findings = doctor::Diagnose(nodes);
  for (const std::string& member : members) {
    if (checked.contains(member)) continue;
    findings.push_back({"node_not_checked", member,
                        failure.ok() ? "the node is not among the endpoints"
                                     : absl::StrCat("the node was not checked: ", failure.message()),
                        "make sure that it runs, and that --endpoints lists it"});
  }
  PrintFindings(arguments, findings, nodes.size());
  return findings.empty() ? ExitCode::kOk : ExitCode::kDifference;
}

}  // namespace

CliCommand DoctorCommand() {
  return {kName, kHelp, WithConnectionFlags({}), kExitCodes, {{"", kEveryFlag, RunDoctor}}};
}

}  // namespace paxledger
