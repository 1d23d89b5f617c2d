#include <unistd.h>

#include <algorithm>
#include <boost/json.hpp>
#include <string>

#include "absl/strings/str_cat.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/node_status.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl audit watch";
constexpr char kHelp[] = R"(Compare the replicas in all data centres continuously.

Usage: ledgerctl audit watch [flags]

This shows how far each data centre lags, and whether its accounts match the others. With --json, each check prints one line.

Examples:
  ledgerctl audit watch --every 10s
  ledgerctl audit watch --times 1 --json
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  all replicas match
  2  the command line is wrong
  4  no node could process the request
  5  the accounts differ between replicas
)";

std::vector<Flag> WatchFlags() {
  return WithConnectionFlags({{"every", "DURATION", "2s", "the time between checks"},
                              {"times", "N", "0", "stop after this many checks; 0 runs until interrupted"}});
}

/// Of one node: how many of its shards differ from others'.
size_t Differing(const NodeStatus& node) {
  return static_cast<size_t>(
      std::count_if(node.shards.begin(), node.shards.end(),
                    [](const NodeStatus::Shard& shard) { return !shard.divergence.empty(); }));
}

uint64_t Behind(const NodeStatus& node) {
  uint64_t entries = 0;
  for (const NodeStatus::Shard& shard : node.shards)
    entries += shard.highest_seen > shard.applied ? shard.highest_seen - shard.applied : 0;
  return entries;
}

boost::json::object JsonOf(const NodeStatus& node) {
  if (!node.failure.ok()) return {{"endpoint", node.endpoint}, {"failure", ToStd(node.failure.message())}};
  return {{"endpoint", node.endpoint},         {"data_centre", node.data_centre},
          {"applied", node.applied_total()},   {"behind", Behind(node)},
          {"in_doubt", node.in_doubt_total()}, {"shards_differing", Differing(node)}};
}

ExitCode Show(const Arguments& arguments, const std::vector<NodeStatus>& nodes) {
  TextTable table({"data centre", "shards", "entries applied", "behind by", "in doubt", "accounts"});
  std::vector<std::string> differences;
  size_t answered = 0;
  for (const NodeStatus& node : nodes) {
    if (!node.failure.ok()) {
      table.Add({node.endpoint, "-", "-", "-", "-", std::string(node.failure.message())});
      continue;
    }
    ++answered;
    const size_t differing = Differing(node);
    const auto hosted = std::count_if(node.shards.begin(), node.shards.end(),
                                      [](const NodeStatus::Shard& shard) { return shard.hosted; });
    table.Add({node.data_centre, absl::StrCat(hosted), Grouped(node.applied_total()), Grouped(Behind(node)),
               Grouped(node.in_doubt_total()),
               differing == 0 ? "equal" : absl::StrCat(differing, " DIFFER")});
    for (const NodeStatus::Shard& shard : node.shards) {
      if (!shard.divergence.empty())
        differences.push_back(
            absl::StrCat(node.data_centre, ", shard ", shard.shard, ": ", shard.divergence));
    }
  }
  if (arguments.Given("json")) {
    boost::json::array each;
    for (const NodeStatus& node : nodes) each.emplace_back(JsonOf(node));
    WriteJson(boost::json::serialize(
        boost::json::object{{"data_centres", each},
                            {"differences", boost::json::array(differences.begin(), differences.end())}}));
  } else {
    WriteTable(table);
    for (const std::string& difference : differences) Say("%s\n", difference);
  }
  FlushOutput();
  if (answered == 0) return ExitCode::kUnreachable;
  return differences.empty() ? ExitCode::kOk : ExitCode::kDifference;
}

ExitCode WatchAudit(const Arguments& arguments) {
  const absl::StatusOr<absl::Duration> every = arguments.GetDuration("every");
  if (!every.ok()) return ReportUsage(kName, every.status());
  const absl::StatusOr<uint64_t> times = arguments.GetNumber("times", 0, UINT32_MAX);
  if (!times.ok()) return ReportUsage(kName, times.status());
  absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kName, client.status());
  const bool terminal = isatty(STDOUT_FILENO) == 1 && !arguments.Given("json");
  for (uint64_t look = 1;; ++look) {
    const std::vector<NodeStatus> nodes = ReadNodeStatuses(**client, {});
    if (terminal) ClearScreen();
    const ExitCode code = Show(arguments, nodes);
    if (look == *times) return code;
    (*client)->After(*every, [&] { (*client)->Stop(); });
    (*client)->Run();
  }
}

}  // namespace

CliCommand AuditWatchCommand() {
  return {kName, kHelp, WatchFlags(), kExitCodes, {{"", kEveryFlag, WatchAudit}}};
}

}  // namespace paxledger
