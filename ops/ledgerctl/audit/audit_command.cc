#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/time/clock.h"
#include "base/json/json_fields.h"
#include "ops/ledgerctl/audit/audit_quick.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl audit";
constexpr absl::Duration kRoundPause = absl::Milliseconds(300);
constexpr char kHelp[] = R"(Check, export and reconcile the ledger.

Usage: ledgerctl audit COMMAND [flags]

See docs/guides/audit.md.
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  the audit passed
  2  the command line is wrong
  3  the audit is incomplete: not everything could be compared
  4  no node could process the request
  5  a difference was found
)";

std::vector<Flag> AuditFlags() {
  return WithConnectionFlags({{"wait", "DURATION", "20s",
                               "how long to wait for transfers that are still being booked or replicated"}});
}

std::string_view Verdict(const AuditFindings& findings) {
  if (!findings.differences.empty()) return "fail";
  return findings.open.empty() ? "pass" : "incomplete";
}

void PrintJson(const AuditFindings& findings, const std::vector<NodeStatus>& nodes) {
  std::map<std::string, uint64_t> applied;  // by data centre, over its nodes
  for (const NodeStatus& node : nodes) {
    if (node.failure.ok()) applied[node.data_centre] += node.applied_total();
  }
  std::string out;
  {
    JsonFields to(&out);
    to.Text("verdict", Verdict(findings)).Flag("books_balanced", findings.books_balanced);
    to.Flag("clearing_settled", findings.pairs_settled).Number("data_centres", findings.data_centres);
    to.Number("shards", findings.shards).Number("digests_compared", findings.digests_compared);
    to.Number("in_doubt", findings.in_doubt).TextList("differences", findings.differences);
    to.TextList("open", findings.open).TextList("unreachable", findings.unreachable);
    JsonFields entries(to.Value("applied"));
    for (const auto& [data_centre, count] : applied) entries.Number(data_centre, count);
  }
  WriteJson(out);
}

void PrintList(const char* title, const std::vector<std::string>& texts) {
  for (const std::string& text : texts) Say("%s: %s\n", title, text);
}

void PrintTable(const AuditFindings& findings, const std::vector<NodeStatus>& nodes) {
  TextTable table({"data centre", "shards", "entries applied", "in doubt"});
  for (const NodeStatus& node : nodes) {
    if (!node.failure.ok()) continue;
    const auto hosted = std::count_if(node.shards.begin(), node.shards.end(),
                                      [](const NodeStatus::Shard& shard) { return shard.hosted; });
    table.Add({node.data_centre, absl::StrCat(hosted), Grouped(node.applied_total()),
               Grouped(node.in_doubt_total())});
  }
  WriteTable(table);
  Say("\n");
  PrintList("unreachable", findings.unreachable);
  PrintList("open", findings.open);
  PrintList("difference", findings.differences);
  Say("debits equal credits: %s\n", findings.books_balanced ? "yes" : "NO");
  Say("transfers between shards booked on both sides: %s\n",
      findings.pairs_settled ? "yes" : "not yet, or not at all");
  Say("replica comparisons: %d (%d shards in %d data centres)\n", findings.digests_compared, findings.shards,
      findings.data_centres);
  Say("verdict: %s\n", Verdict(findings));
}

struct Round {
  std::vector<NodeStatus> nodes;
  AuditFindings findings;
};

Round AskOnce(Client& client, const std::vector<NodeStatus>& before) {
  const std::vector<uint64_t> indexes = LowestApplied(ReadNodeStatuses(client, {}));
  Round round;
  round.nodes = ReadNodeStatuses(client, indexes);
  round.findings = JudgeStatuses(round.nodes, before);
  return round;
}

ExitCode RunQuickAudit(const Arguments& arguments) {
  const absl::StatusOr<absl::Duration> wait = arguments.GetDuration("wait");
  if (!wait.ok()) return ReportUsage(kName, wait.status());
  absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 2);
  if (!client.ok()) return ReportUsage(kName, client.status());
  const absl::Time until = absl::Now() + *wait;
  Round round = AskOnce(**client, {});
  while (!round.findings.open.empty() && round.findings.differences.empty() && absl::Now() < until) {
    (*client)->After(kRoundPause, [&] { (*client)->Stop(); });
    (*client)->Run();
    round = AskOnce(**client, round.nodes);
  }
  if (round.findings.data_centres == 0) {
    const std::vector<std::string>& why = round.findings.unreachable;
    return ReportFailure(kName, absl::UnavailableError(why.empty() ? "no data centre responds" : why[0]));
  }
  if (arguments.Given("json")) {
    PrintJson(round.findings, round.nodes);
  } else {
    PrintTable(round.findings, round.nodes);
  }
  if (!round.findings.differences.empty()) return ExitCode::kDifference;
  return round.findings.open.empty() ? ExitCode::kOk : ExitCode::kUnfinished;
}

}  // namespace

CliCommand AuditCommand() {
  return {kName, kHelp, AuditFlags(), kExitCodes, {{"quick", "wait", RunQuickAudit}}};
}

}  // namespace paxledger
