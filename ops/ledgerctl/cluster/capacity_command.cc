#include <boost/json.hpp>
#include <cmath>
#include <set>
#include <string>
#include <vector>

#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "base/limits.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/cluster/capacity.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl capacity";
constexpr char kHelp[] = R"(Estimate the nodes, disks, memory and cost for a load.

Usage: ledgerctl capacity --transfers N [flags]

The estimate is for the end of the period that --years sets. The command works offline.
The default costs of a transfer were measured on a small machine. Measure your own with compare, growth, indexes, archive and scale in ops/bench.
The default prices are placeholders: give your own, all in one currency. See docs/operating/sizing.md.

Examples:
  ledgerctl capacity --transfers 500 --years 7
  ledgerctl capacity --transfers 500 --archive --keep-local-days 90
  ledgerctl capacity --transfers 5000 --years 1 --nodes-per-machine 4
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  2  the command line is wrong
)";

struct Input {
  std::string_view flag;
  double* value;
  double least;
  double most;
  std::string_view help;
  bool is_whole = false;
};

std::vector<Input> InputsOf(Demand& demand, UnitCosts& costs, Offer& offer, ClusterShape& shape) {
  return {
      {"transfers", &demand.transfers, 0.001, 1e10, "average transfers per second"},
      {"reads", &demand.reads, 0, 1e10, "average reads per second"},
      {"peak", &demand.peak, 1, 1000, "the load of the busiest second, as a multiple of the average"},
      {"batched", &demand.batched_percent, 0, 100, "the percentage of transfers that arrive in batches"},
      {"indexed", &demand.indexed_percent, 0, 100,
       "the percentage of transfers in ledgers with a time zone and search"},
      {"accounts", &demand.accounts, 1, 1e12, "the number of accounts in all ledgers"},
      {"ledgers", &demand.ledgers, 0, 1e7, "the number of tenants with their own ledger, key and webhook"},
      {"api-keys", &demand.api_keys, 0, 1e8, "the number of API keys, if there are more than ledgers"},
      {"webhooks", &demand.webhooks, 0, 1e8, "the number of webhooks, if there are more than ledgers"},
      {"event-streams", &demand.event_streams, 0, 1e8,
       "the number of event streams and long polls that are open at one time"},
      {"open-holds", &demand.open_holds, 0, 1e12, "the number of holds that are open at one time"},
      {"years", &demand.years, 0.001, 100, "the years of history to store"},
      {"data-centres", &demand.data_centres, 1, 7, "the number of data centres; each stores all data", true},
      {"nodes-per-dc", &shape.nodes_per_data_centre, 0, 128,
       "the nodes of a cluster in each data centre; 0 finds the fewest", true},
      {"nodes-per-machine", &shape.nodes_per_machine, 1, 16,
       "the nodes that share a machine; other flags still describe one node", true},
      {"shards", &shape.shards, 0, limits::kShardsMax, "the shards of a cluster; 0 suggests a number", true},
      {"busy-shards", &shape.busy_shards, 0, limits::kShardsMax,
       "the shards of a cluster that carry its load, if you have few busy ledgers; 0 means all", true},
      {"keep-local-days", &demand.keep_local_days, 0, 36500,
       "with --archive, the days for which history stays on the nodes"},
      {"cores", &offer.cores, 0.1, 4,
       "the cores that a node keeps busy; few, because its shards share one thread"},
      {"memory-gib", &offer.memory_gib, 2, 1e5, "the most memory of a node, in GiB"},
      {"disk-tb", &offer.disk_tb, 0.01, 1e4, "the most disk space of a node, in TB"},
      {"single-cpu-us", &costs.single_cpu_us, 1, 1e6,
       "CPU microseconds for a single transfer, summed over three nodes"},
      {"batched-cpu-us", &costs.batched_cpu_us, 1, 1e6, "CPU microseconds for a transfer in a batch"},
      {"single-loop-us", &costs.single_loop_us, 0, 1e6,
       "event-loop microseconds for a single transfer, on a node that hosts its shard"},
      {"batched-loop-us", &costs.batched_loop_us, 0, 1e6,
       "event-loop microseconds for a transfer in a batch"},
      {"single-hop-us", &costs.single_hop_us, 0, 1e6,
       "event-loop microseconds that a single transfer adds if it arrives at a node without its shard"},
      {"batched-hop-us", &costs.batched_hop_us, 0, 1e6, "the same for a transfer in a batch"},
      {"idle-loop-us", &costs.idle_loop_us, 0, 1e6,
       "event-loop microseconds per second of an idle node without peers"},
      {"frame-us", &costs.frame_us, 0, 1e6, "event-loop microseconds to send and receive one heartbeat"},
      {"disk-bytes", &costs.disk_bytes, 1, 1e6,
       "bytes per transfer on one node; references and metadata add to it"},
      {"archived-disk-bytes", &costs.archived_disk_bytes, 1, 1e6,
       "bytes per archived transfer that stay on one node"},
      {"index-cpu-us", &costs.index_cpu_us, 0, 1e6, "CPU microseconds to index a transfer on one node"},
      {"index-bytes", &costs.index_bytes, 0, 1e6,
       "bytes of indexes per transfer on one node, archived or not"},
      {"archive-bytes", &costs.archive_bytes, 0, 1e6, "bytes per transfer in the archive"},
      {"backup-bytes", &costs.backup_bytes, 0, 1e6, "bytes per transfer in the backup"},
      {"account-bytes", &costs.account_bytes, 1, 1e6, "bytes of memory per account"},
      {"node-price", &offer.node_price, 0, 1e9, "the monthly price of a node, without its disk"},
      {"disk-price", &offer.disk_tb_price, 0, 1e9, "the monthly price of a TB of disk"},
      {"backup-price", &offer.backup_tb_price, 0, 1e9, "the monthly price of a TB of backup or archive"},
      {"traffic-price", &offer.wire_tb_price, 0, 1e9, "the price of a TB of traffic between data centres"}};
}

std::string Rounded(double number) {
  return number < 100 || number > 1e18 ? absl::StrFormat("%.2f", number)
                                       : Grouped(static_cast<uint64_t>(std::llround(number)));
}

void Write(const Capacity& plan, const Arguments& arguments) {
  if (arguments.Given("json")) {
    return WriteJson(boost::json::serialize(
        boost::json::object{{"clusters", plan.clusters},
                            {"nodes_per_data_centre", plan.nodes_per_data_centre},
                            {"nodes", plan.nodes},
                            {"machines", plan.machines},
                            {"shards", plan.shards},
                            {"bound_by", plan.bound_by},
                            {"disk_tb_per_node", plan.disk_tb_per_node},
                            {"memory_gib_per_node", plan.memory_gib_per_node},
                            {"backup_tb", plan.backup_tb},
                            {"archive_tb", plan.archive_tb},
                            {"traffic_bytes_per_second", plan.traffic_bytes_per_second},
                            {"busiest_node_share", plan.busiest_node_share},
                            {"busiest_loop_us_per_transfer", plan.busiest_loop_us_per_transfer},
                            {"messages_per_transfer", plan.messages_per_transfer},
                            {"peer_bytes_per_transfer", plan.peer_bytes_per_transfer},
                            {"ledger_transfers_max", plan.ledger_transfers_max},
                            {"ledger_accounts_max", plan.ledger_accounts_max},
                            {"price_per_month", plan.price}}));
  }
  TextTable table({"what", "needed"});
  table.Add({"clusters", Grouped(plan.clusters)});
  table.Add({"nodes per data centre and cluster", Grouped(plan.nodes_per_data_centre)});
  table.Add({absl::StrCat("total nodes (", ToAbsl(plan.bound_by), " runs out first)"), Grouped(plan.nodes)});
  if (plan.machines != plan.nodes) table.Add({"total machines", Grouped(plan.machines)});
  table.Add({"shards per cluster", Grouped(plan.shards)});
  table.Add({"disk per node, TB", Rounded(plan.disk_tb_per_node)});
  table.Add({"memory per node, GiB", Rounded(plan.memory_gib_per_node)});
  table.Add({"backup, TB", Rounded(plan.backup_tb)});
  if (plan.archive_tb > 0) table.Add({"archive, TB", Rounded(plan.archive_tb)});
  table.Add({"traffic between data centres, Mbit/s", Rounded(plan.traffic_bytes_per_second * 8 / 1e6)});
  if (plan.nodes_per_data_centre > 1) {
    table.Add({"busiest node, % of a data centre's load", Rounded(100 * plan.busiest_node_share)});
    table.Add({"messages between nodes per transfer", Rounded(plan.messages_per_transfer)});
  }
  table.Add({"price per month", Rounded(plan.price)});
  WriteTable(table);
  if (plan.nodes_per_data_centre > 1)
    Say("\nDivide this load among several ledgers. A ledger with placement `together` must fit on one node, "
        "which handles an average of %s transfers per second and %s accounts.\n",
        Rounded(plan.ledger_transfers_max), Rounded(plan.ledger_accounts_max));
}

ExitCode Run(const Arguments& arguments) {
  Demand demand;
  UnitCosts costs;
  Offer offer;
  ClusterShape shape;
  const auto wrong = [](const std::string& why) {
    return ReportUsage(kName, absl::InvalidArgumentError(why));
  };
  if (!arguments.Given("transfers"))
    return wrong("--transfers is required: the average transfers per second");
  for (const Input& input : InputsOf(demand, costs, offer, shape)) {
    const bool fits = absl::SimpleAtod(arguments.Get(input.flag), input.value) &&
                      *input.value >= input.least && *input.value <= input.most;
    if (!fits) {
      return wrong(absl::StrCat("--", ToAbsl(input.flag), " must be a number from ", input.least, " to ",
                                input.most, ", without thousands separators"));
    }
    if (input.is_whole && *input.value != std::floor(*input.value))
      return wrong(absl::StrCat("--", ToAbsl(input.flag), " must be a whole number"));
  }
  demand.archive = arguments.Given("archive");
  if (arguments.Given("keep-local-days") && !demand.archive)
    return wrong("--keep-local-days needs --archive");
  if (const absl::Status valid = CheckShape(demand, costs, offer, shape); !valid.ok())
    return ReportUsage(kName, valid);
  Write(PlanCapacity(demand, costs, offer, shape), arguments);
  return ExitCode::kOk;
}

}  // namespace

CliCommand CapacityCommand() {
  static std::set<std::string> defaults;  // the flags point to these
  Demand demand;
  UnitCosts costs;
  Offer offer;
  ClusterShape shape;
  std::vector<Flag> flags;
  for (const Input& input : InputsOf(demand, costs, offer, shape))
    flags.push_back(
        {input.flag, "N", *defaults.insert(absl::StrFormat("%.0f", *input.value)).first, input.help});
  flags.insert(flags.end(), {{"archive", "", "", "plan with an archive, to which old history moves"},
                             {"json", "", "", "print JSON instead of text"},
                             {"help", "", "", "show the help of a command"}});
  return {kName, kHelp, flags, kExitCodes, {{"", kEveryFlag, Run}}};
}

}  // namespace paxledger
