#include "ops/ledgerctl/cluster/capacity.h"

#include <algorithm>
#include <cmath>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/limits.h"
#include "replication/core/limits.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

constexpr double kYearS = 31'557'600;
constexpr double kDayS = 86'400;
constexpr double kTb = 1e12;
constexpr double kGib = 1 << 30;
constexpr double kCpuUsed = 0.6;
constexpr double kDiskUsed = 0.7;
constexpr double kFilterBytes = 2.5;  // of an id
// Of the cache memory, which is three quarters of a machine that does nothing else (cluster/memory_shares.h).
constexpr double kAccountsShare = 0.75 * 3 / 8;
constexpr double kFiltersShare = 0.75 / 8;
// From docs/reference/benchmarks.md, "Tenants".
constexpr double kLedgerMemoryBytes = 44'000;  // on every node
constexpr double kKeyMemoryBytes = 3'000;
constexpr double kWebhookMemoryBytes = 12'000;
constexpr double kStreamMemoryBytes = 105'000;  // on the node that serves it
constexpr double kOpenHoldDiskBytes = 720;
constexpr double kMemoryGibMin = 2;
constexpr double kShardsPerNode = 12;
constexpr double kShardsMin = 96;  // the default of `ledgerd setup`

// Counts of the protocol (docs/internals/costs.md). tests/sim/scale_test.py compares the results with the simulator.
constexpr double kConvoySize = limits::kBegunPerTurn;  // transfers of a batch that share their messages
constexpr double kBatchedEntries = 0.002;              // per transfer
constexpr double kWatchMessages = 4;                   // the watch, its first response, the vote and its end
constexpr double kQuestionMessages = 2;
constexpr double kSingleWatchBytes = 420;
constexpr double kBatchedWatchBytes = 80;
constexpr double kSingleForwardBytes = 140;
constexpr double kBatchedForwardBytes = 78;
constexpr double kReadBytesPerPeer = 124;
constexpr double kQuestionBytes = 250;
// From each node to each other node.
constexpr double kHeartbeatS = limits::kHeartbeatUs / 2e6;  // a heartbeat follows this much silence
constexpr double kStandbyHeartbeatsPerSecond = 1e6 / limits::kHeartbeatUs;  // on the other connection
constexpr double kNoticesPerSecond = 2;  // each lists all shards of its sender
constexpr double kEmptyFrameBytes = 46;
constexpr double kNoticeBytesPerShard = 28;

uint64_t Whole(double number) { return static_cast<uint64_t>(std::clamp(std::ceil(number), 1.0, 1e15)); }

/// A cluster of a certain size, whose clients use all nodes equally.
struct Layout {
  Layout(const Demand& demand, const ClusterShape& shape, double per_data_centre)
      : data_centres(demand.data_centres),
        nodes(per_data_centre),
        shards(shape.shards > 0 ? shape.shards
                                : std::clamp<double>(std::max(kShardsPerNode * nodes, shape.busy_shards),
                                                     kShardsMin, limits::kShardsMax)),
        busy_shards(shape.busy_shards > 0 ? shape.busy_shards : shards) {}

  double all_nodes() const { return data_centres * nodes; }
  double peers() const { return all_nodes() - 1; }
  /// The busiest node's part of its data centre's load. Shards are not divided, so it can exceed 1 / nodes.
  double share() const { return std::ceil(busy_shards / nodes) / busy_shards; }
  /// The part of the requests that arrives at a node without the shard.
  double remote() const { return 1 - 1 / nodes; }

  double data_centres;
  double nodes;  // in each data centre
  double shards;
  double busy_shards;
};

/// What one data centre stores of the whole demand.
struct Storage {
  double transfers;
  double disk_tb;
  double memory_gib;
};

Storage StorageOf(const Demand& demand, const UnitCosts& costs) {
  const double kept = demand.transfers * demand.years * kYearS;
  const double local =
      demand.archive ? std::min(kept, demand.transfers * demand.keep_local_days * kDayS) : kept;
  const double history_bytes = local * costs.disk_bytes + (kept - local) * costs.archived_disk_bytes +
                               kept * demand.indexed_percent / 100 * costs.index_bytes;
  const double disk_bytes =
      history_bytes + demand.accounts * costs.account_bytes + demand.open_holds * kOpenHoldDiskBytes;
  const double memory_bytes =
      std::max(demand.accounts * costs.account_bytes / kAccountsShare, kept * kFilterBytes / kFiltersShare);
  return {kept, disk_bytes / kDiskUsed / kTb, memory_bytes / kGib};
}

/// The sum of a cost over one second of the average load.
double PerSecond(const Demand& demand, double single, double batched, double read) {
  return demand.transfers * std::lerp(single, batched, demand.batched_percent / 100) + demand.reads * read;
}

/// What remote requests add in one data centre, per second, while `serving` data centres take requests.
double HopUs(const Demand& demand, const UnitCosts& costs, const Layout& layout, double serving) {
  return PerSecond(demand, costs.single_hop_us, costs.batched_hop_us, costs.single_hop_us) * layout.remote() /
         serving;
}

/// Of all event loops of one data centre, per second. Every data centre applies every transfer, but only one serves a read.
double LoopUs(const Demand& demand, const UnitCosts& costs, const Layout& layout, double serving) {
  return PerSecond(demand, costs.single_loop_us, costs.batched_loop_us, costs.single_loop_us / serving) +
         HopUs(demand, costs, layout, serving);
}

/// Per second, from a node to one peer to which it also sends `messages` at random times.
double IdleFrames(double messages) {
  return std::exp(-(messages + kNoticesPerSecond) * kHeartbeatS) / kHeartbeatS + kStandbyHeartbeatsPerSecond +
         kNoticesPerSecond;
}

double IdleUs(const UnitCosts& costs, const Layout& layout, double messages_per_link = 0) {
  return costs.idle_loop_us + layout.peers() * IdleFrames(messages_per_link) * costs.frame_us;
}

/// How many clusters of this layout the demand needs, as a fraction, and the resource that decides it.
using Need = std::pair<double, std::string_view>;
Need NeedOf(const Demand& demand, const UnitCosts& costs, const Offer& offer, const Layout& layout) {
  const double serving = std::max(demand.data_centres - 1, 1.0);
  // A data centre does a third of the measured work, and its part of what a lost one did.
  const double its_part = demand.data_centres / serving / 3;
  const double cpu_us =
      its_part * PerSecond(demand, costs.single_cpu_us, costs.batched_cpu_us, costs.single_cpu_us) +
      demand.transfers * demand.indexed_percent / 100 * costs.index_cpu_us +
      HopUs(demand, costs, layout, serving);
  const auto busy = [&](double us, double cores) {
    return demand.peak * us / (cores * kCpuUsed * 1e6 - IdleUs(costs, layout));
  };
  const Storage storage = StorageOf(demand, costs);
  const auto [nodes, bound_by] = std::max<Need>({{busy(cpu_us, offer.cores), "CPU"},
                                                 {busy(LoopUs(demand, costs, layout, serving), 1), "CPU"},
                                                 {storage.disk_tb / offer.disk_tb, "disk"},
                                                 {storage.memory_gib / offer.memory_gib, "memory"}});
  return {nodes * layout.share(), bound_by};
}

/// Ascending. A layout whose idle work alone would overload its nodes is left out.
std::vector<Layout> PossibleLayouts(const Demand& demand, const UnitCosts& costs, const Offer& offer,
                                    const ClusterShape& shape) {
  std::vector<Layout> layouts;
  if (shape.nodes_per_data_centre > 0) {
    layouts.emplace_back(demand, shape, shape.nodes_per_data_centre);
  } else {
    // One place in each data centre stays free, for the node that replaces another.
    const auto most = static_cast<size_t>(limits::kNodesMax / demand.data_centres) - 1;
    const auto step = static_cast<size_t>(shape.nodes_per_machine);
    for (size_t nodes = step; nodes <= most; nodes += step)
      layouts.emplace_back(demand, shape, static_cast<double>(nodes));
  }
  std::erase_if(layouts, [&](const Layout& layout) {
    return IdleUs(costs, layout) >= std::min(offer.cores, 1.0) * kCpuUsed * 1e6;
  });
  return layouts;
}

/// It assumes that single transfers share no log entry and no frame, so a busy cluster can send less.
void AddTraffic(const Demand& demand, const UnitCosts& costs, const Layout& layout, Capacity& plan) {
  const double others = layout.data_centres - 1;
  const double links = static_cast<double>(plan.clusters) * layout.all_nodes() * layout.peers();
  const double forwarded = 1 - 1 / layout.all_nodes();  // it arrives at a node that is not the shard's owner

  // An entry goes to each other replica, and each replica sends its vote to each other one.
  const double entry_messages = others + layout.data_centres * others;
  const double request_messages = forwarded + layout.remote() * kWatchMessages;
  // Each convoy has its own command, watch and first response. The convoys of one entry share the votes and the end of their watches.
  const double half_watch = layout.remote() * kWatchMessages / 2;
  const double batched_messages =
      kBatchedEntries * (entry_messages + half_watch) + (forwarded + half_watch) / kConvoySize;
  const double messages = PerSecond(demand, entry_messages + request_messages, batched_messages,
                                    kQuestionMessages * (others + layout.remote()));
  const double messages_per_link = links > 0 ? messages / links : 0;
  plan.messages_per_transfer = (messages + links * kNoticesPerSecond) / demand.transfers;

  // Batches are mostly entries, single transfers mostly votes.
  plan.wire_bytes_per_second =
      others / 2 *
      PerSecond(demand, costs.single_wire_bytes * layout.data_centres / 3, costs.batched_wire_bytes, 0);
  const double replica_bytes = plan.wire_bytes_per_second + demand.reads * others * kReadBytesPerPeer;
  const double forward_bytes = PerSecond(demand, kSingleForwardBytes, kBatchedForwardBytes, 0);
  const double watch_bytes = PerSecond(demand, kSingleWatchBytes, kBatchedWatchBytes, kQuestionBytes);
  const double idle_bytes = links * (IdleFrames(messages_per_link) * kEmptyFrameBytes +
                                     kNoticesPerSecond * kNoticeBytesPerShard * layout.shards / layout.nodes);
  plan.peer_bytes_per_transfer =
      (replica_bytes + forward_bytes * forwarded + watch_bytes * layout.remote() + idle_bytes) /
      demand.transfers;
  const double distant_links = links > 0 ? others * layout.nodes / layout.peers() : 0;
  plan.traffic_bytes_per_second =
      replica_bytes + forward_bytes * others / layout.data_centres + idle_bytes * distant_links;

  plan.busiest_node_share = layout.share();
  plan.busiest_loop_us_per_transfer =
      (LoopUs(demand, costs, layout, layout.data_centres) * layout.share() +
       static_cast<double>(plan.clusters) * IdleUs(costs, layout, messages_per_link)) /
      demand.transfers;
}

void AddStorage(const Demand& demand, const UnitCosts& costs, const Layout& layout, Capacity& plan) {
  const Storage storage = StorageOf(demand, costs);
  const auto clusters = static_cast<double>(plan.clusters);
  plan.disk_tb_per_node = storage.disk_tb * layout.share() / clusters;
  const double tenant_bytes = demand.ledgers * kLedgerMemoryBytes +
                              std::max(0.0, demand.api_keys - demand.ledgers) * kKeyMemoryBytes +
                              std::max(0.0, demand.webhooks - demand.ledgers) * kWebhookMemoryBytes;
  // Clients may prefer one data centre.
  const double stream_bytes = demand.event_streams * kStreamMemoryBytes / layout.nodes;
  plan.memory_gib_per_node = std::max(storage.memory_gib * layout.share() / clusters, kMemoryGibMin) +
                             (tenant_bytes + stream_bytes) / clusters / kGib;
  plan.backup_tb = storage.transfers * costs.backup_bytes / kTb;
  plan.archive_tb = demand.archive ? storage.transfers * costs.archive_bytes / kTb : 0;
}

}  // namespace

absl::Status CheckShape(const Demand& demand, const UnitCosts& costs, const Offer& offer,
                        const ClusterShape& shape) {
  if (demand.data_centres == 2)
    return absl::InvalidArgumentError(
        "--data-centres must be 3 to 7, or 1 for a test cluster without replication");
  if (const double nodes = demand.data_centres * shape.nodes_per_data_centre; nodes > limits::kNodesMax) {
    return absl::InvalidArgumentError(absl::StrCat("--nodes-per-dc gives ", nodes,
                                                   " nodes, but a cluster has at most ", limits::kNodesMax,
                                                   ". Omit it to plan several clusters"));
  }
  if (shape.shards > 0 && shape.busy_shards > shape.shards)
    return absl::InvalidArgumentError("--busy-shards must not exceed --shards");
  if (PossibleLayouts(demand, costs, offer, shape).empty()) {
    return absl::InvalidArgumentError(
        "idle traffic alone would overload these nodes: raise --cores, or lower --nodes-per-dc or "
        "--nodes-per-machine");
  }
  return absl::OkStatus();
}

Capacity PlanCapacity(const Demand& demand, const UnitCosts& costs, const Offer& offer,
                      const ClusterShape& shape) {
  const std::vector<Layout> layouts = PossibleLayouts(demand, costs, offer, shape);
  const auto clusters_of = [&](const Layout& one) { return Whole(NeedOf(demand, costs, offer, one).first); };
  // The fewest clusters, and then the fewest nodes.
  const Layout& layout = *std::ranges::min_element(layouts, {}, clusters_of);

  Capacity plan;
  plan.bound_by = NeedOf(demand, costs, offer, layout).second;
  plan.clusters = clusters_of(layout);
  plan.nodes_per_data_centre = Whole(layout.nodes);
  const double data_centres = static_cast<double>(plan.clusters) * demand.data_centres;
  plan.nodes = Whole(data_centres * layout.nodes);
  plan.machines = Whole(data_centres * std::ceil(layout.nodes / shape.nodes_per_machine));
  plan.shards = Whole(layout.shards);
  AddStorage(demand, costs, layout, plan);
  AddTraffic(demand, costs, layout, plan);
  const double one_node = NeedOf(demand, costs, offer, Layout(demand, shape, 1)).first;
  plan.ledger_transfers_max = demand.transfers / one_node;
  plan.ledger_accounts_max = demand.accounts / one_node;
  plan.price =
      static_cast<double>(plan.nodes) * (offer.node_price + plan.disk_tb_per_node * offer.disk_tb_price) +
      (plan.backup_tb + plan.archive_tb) * offer.backup_tb_price +
      plan.traffic_bytes_per_second * kYearS / 12 / kTb * offer.wire_tb_price;
  return plan;
}

}  // namespace paxledger
