#include <algorithm>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_replace.h"
#include "base/bytes.h"
#include "base/json/json_fields.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/node_status.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl status";
constexpr char kHelp[] = R"(Show the health of each endpoint.

Usage: ledgerctl status [flags]

For each node you see whether it is ready, whether it has a quorum, how many peers it reaches and how many journal entries it lags.
You also see its transactions without a known outcome (in doubt), its disk usage and its clock offset.
With --ledgers, you also see each node's 20 busiest ledgers of the last minute. That needs the scope cluster:read.
See docs/operating/monitoring.md.

Examples:
  ledgerctl status
  ledgerctl status --ledgers
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  all nodes are ready
  2  the command line is wrong
  3  some nodes are not ready
  4  no node responds
)";

/// Whether `/readyz` says 200, per endpoint.
std::vector<bool> ReadReady(Client& client) {
  constexpr int kUnknownParameter = 400;  // of an older release, which always checks all shards
  std::vector<int> statuses(client.endpoints(), kUnknownParameter);
  std::vector<bool> ready(client.endpoints());
  for (const char* target : {"/readyz?all_shards", "/readyz"}) {
    size_t missing = 0;
    for (size_t i = 0; i < client.endpoints(); ++i) {
      if (statuses[i] != kUnknownParameter) continue;
      ++missing;
      client.Send({.target = target, .timeout = absl::Seconds(8), .only = i},
                  [&, i](const ClientAnswer& answer) {
                    statuses[i] = answer.http_status;
                    ready[i] = answer.failure.ok() && answer.http_status == 200;
                    if (--missing == 0) client.Stop();
                  });
    }
    while (missing > 0) client.Run();
  }
  return ready;
}

/// Entries that another data centre has applied, or this one knows of, and this one has not applied.
uint64_t Lag(const NodeStatus& node, const std::vector<NodeStatus>& all) {
  uint64_t lag = 0;
  for (const NodeStatus::Shard& shard : node.shards) {
    if (!shard.hosted) continue;
    uint64_t highest = shard.applied;
    for (const NodeStatus& other : all) {
      if (shard.shard < other.shards.size()) highest = std::max(highest, other.shards[shard.shard].applied);
    }
    lag += highest - shard.applied;
  }
  return lag;
}

std::string YesNo(const bool yes) { return yes ? "yes" : "NO"; }

void PrintTable(const std::vector<NodeStatus>& nodes, const std::vector<bool>& ready) {
  TextTable table({"data centre", "endpoint", "ready", "quorum", "peers reached", "applied", "lag",
                   "in doubt", "disk MiB", "clock offset", "disk"});
  for (size_t i = 0; i < nodes.size(); ++i) {
    const NodeStatus& node = nodes[i];
    if (!node.failure.ok()) {
      table.Add({"?", node.endpoint, YesNo(ready[i]), "?", "?", "?", "?", "?", "?", "?", "?"});
      continue;
    }
    table.Add({node.data_centre, node.endpoint, YesNo(ready[i]), YesNo(node.has_quorum),
               absl::StrCat(node.peers_up), Grouped(node.applied_total()), Grouped(Lag(node, nodes)),
               Grouped(node.in_doubt_total()), Grouped((node.disk_bytes + (1 << 20) - 1) >> 20),
               absl::StrFormat("%+.3f ms", static_cast<double>(node.clock_offset_us) / 1000),
               absl::StrReplaceAll(node.disk_standing.empty() ? "?" : node.disk_standing, {{"_", " "}})});
  }
  WriteTable(table);
  for (size_t i = 0; i < nodes.size(); ++i) {
    const NodeStatus& node = nodes[i];
    if (node.disk_waits_for.empty()) continue;
    const std::string others = absl::StrJoin(node.disk_waits_for, ", ");
    // One that is ready was answered; then a node was lost before all that was open could be decided.
    Say("%s: its disk %s; %s until it gets a response from %s.%s\n", node.data_centre,
        node.disk_standing == "set_back" ? "is an older copy" : "may be an older copy",
        ready[i] ? "some payments cannot be confirmed" : "it does not vote on payments", others,
        node.disk_standing == "set_back"
            ? ""
            : absl::StrCat(" If ", others,
                           " is permanently lost, read docs/operating/failures.md, then run: ledgerctl "
                           "cluster trust-disk ",
                           node.data_centre));
  }
  for (const NodeStatus& node : nodes) {
    if (node.failure.ok()) continue;
    Say("%s: %s\n", node.endpoint, node.failure.message());
  }
}

/// A node that is down has its failure already. Returns the first failure of any other node.
absl::Status AddBusiestLedgers(Client& client, std::vector<NodeStatus>* nodes) {
  absl::Status failure;
  std::vector<NodeStatus> statuses = ReadClusterStatuses(client);
  for (size_t i = 0; i < nodes->size(); ++i) {
    if ((*nodes)[i].failure.ok()) failure.Update(statuses[i].failure);
    (*nodes)[i].busiest_ledgers = std::move(statuses[i].busiest_ledgers);
  }
  return failure;
}

void PrintBusiestLedgers(const std::vector<NodeStatus>& nodes) {
  TextTable table({"data centre", "endpoint", "ledger", "requests in the last minute", "rejected"});
  for (const NodeStatus& node : nodes) {
    if (!node.busiest_ledgers.has_value()) continue;
    for (const NodeStatus::LedgerLoad& load : *node.busiest_ledgers)
      table.Add(
          {node.data_centre, node.endpoint, load.ledger, Grouped(load.requests), Grouped(load.rejected)});
  }
  Say("\n");
  WriteTable(table);
}

void PrintJson(const std::vector<NodeStatus>& nodes, const std::vector<bool>& ready) {
  size_t next = 0;
  std::string out;
  JsonFields(&out).List("data_centres", nodes, [&](const NodeStatus& node, std::string* one) {
    JsonFields to(one);
    to.Text("endpoint", node.endpoint).Flag("ready", ready[next++]);
    if (!node.failure.ok()) {
      to.Text("failure", ToStd(node.failure.message()));
      return;
    }
    to.Text("data_centre", node.data_centre)
        .Flag("quorum", node.has_quorum)
        .Number("peers_up", node.peers_up);
    to.Number("applied", node.applied_total()).Number("lag", Lag(node, nodes));
    to.Number("in_doubt", node.in_doubt_total()).Number("disk_bytes", node.disk_bytes);
    to.Number("clock_offset_us", node.clock_offset_us).TextIfAny("disk_standing", node.disk_standing);
    if (!node.busiest_ledgers.has_value()) return;
    to.List("busiest_ledgers", *node.busiest_ledgers,
            [](const NodeStatus::LedgerLoad& load, std::string* item) {
              JsonFields(item)
                  .Text("ledger", load.ledger)
                  .Number("requests", load.requests)
                  .Number("rejected", load.rejected);
            });
  });
  WriteJson(out);
}

ExitCode ShowStatus(const Arguments& arguments) {
  absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kName, client.status());
  const std::vector<bool> ready = ReadReady(**client);
  std::vector<NodeStatus> nodes = ReadNodeHealth(**client);
  const bool with_ledgers = arguments.Given("ledgers");
  const absl::Status ledgers_read = with_ledgers ? AddBusiestLedgers(**client, &nodes) : absl::OkStatus();
  if (arguments.Given("json")) {
    PrintJson(nodes, ready);
  } else {
    PrintTable(nodes, ready);
    if (with_ledgers) PrintBusiestLedgers(nodes);
  }
  if (!ledgers_read.ok()) return ReportFailure(kName, ledgers_read);
  const auto answers = [](const NodeStatus& node) { return !absl::IsUnavailable(node.failure); };
  if (std::none_of(nodes.begin(), nodes.end(), answers)) return ExitCode::kUnreachable;
  const bool all_ready = std::find(ready.begin(), ready.end(), false) == ready.end();
  return all_ready ? ExitCode::kOk : ExitCode::kUnfinished;
}

}  // namespace

CliCommand StatusCommand() {
  return {kName,
          kHelp,
          WithConnectionFlags({{"ledgers", "", "", "also list the busiest ledgers of each node"}}),
          kExitCodes,
          {{"", kEveryFlag, ShowStatus}}};
}

}  // namespace paxledger
