#include "ops/ledgerctl/cluster/capacity.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "replication/core/limits.h"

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
constexpr double kKeyMemoryBytes = 2'200;
constexpr double kWebhookMemoryBytes = 13'000;
constexpr double kStreamMemoryBytes = 93'000;  // on the node that serves it
constexpr double kOpenHoldDiskBytes = 656;
constexpr double kMemoryGibMin = 2;
constexpr uint64_t kShardsPerNode = 12;

uint64_t Whole(double number) { return static_cast<uint64_t>(std::clamp(std::ceil(number), 1.0, 1e15)); }

}  // namespace

Capacity PlanCapacity(const Demand& demand, const UnitCosts& costs, const Offer& offer) {
  const double batched = demand.batched_percent / 100;
  const double indexed = demand.indexed_percent / 100;
  const double kept = demand.transfers * demand.years * kYearS;
  // A data centre does a third of the measured work, and its part of what a lost one did.
  const double its_part = demand.data_centres / (demand.data_centres - 1) / 3;
  const double transfer_us =
      its_part * std::lerp(costs.single_cpu_us, costs.batched_cpu_us, batched) + indexed * costs.index_cpu_us;
  const double cpu_us =
      demand.peak * (demand.transfers * transfer_us + demand.reads * its_part * costs.single_cpu_us);
  const double node_us = offer.cores * kCpuUsed * 1e6;
  const double local =
      demand.archive ? std::min(kept, demand.transfers * demand.keep_local_days * kDayS) : kept;
  const double history_bytes = local * costs.disk_bytes + (kept - local) * costs.archived_disk_bytes +
                               kept * indexed * costs.index_bytes;
  const double disk_tb =
      (history_bytes + demand.accounts * costs.account_bytes + demand.open_holds * kOpenHoldDiskBytes) /
      kDiskUsed / kTb;
  const double memory_gib =
      std::max(demand.accounts * costs.account_bytes / kAccountsShare, kept * kFilterBytes / kFiltersShare) /
      kGib;
  const auto [needed, bound_by] =
      std::max<std::pair<double, std::string_view>>({{cpu_us / node_us, "CPU"},
                                                     {disk_tb / offer.disk_tb, "disk"},
                                                     {memory_gib / offer.memory_gib, "memory"}});

  Capacity plan;
  plan.bound_by = bound_by;
  // One place in each data centre stays free, for the node that replaces another.
  plan.clusters = Whole(needed / (std::floor(limits::kNodesMax / demand.data_centres) - 1));
  plan.nodes_per_data_centre = Whole(needed / static_cast<double>(plan.clusters));
  const auto per_data_centre = static_cast<double>(plan.clusters * plan.nodes_per_data_centre);
  plan.nodes = Whole(per_data_centre * demand.data_centres);
  plan.shards = kShardsPerNode * plan.nodes_per_data_centre;
  plan.disk_tb_per_node = disk_tb / per_data_centre;
  const double tenant_bytes = demand.ledgers * kLedgerMemoryBytes +
                              std::max(0.0, demand.api_keys - demand.ledgers) * kKeyMemoryBytes +
                              std::max(0.0, demand.webhooks - demand.ledgers) * kWebhookMemoryBytes;
  // Clients may prefer one data centre.
  const double stream_bytes = demand.event_streams * kStreamMemoryBytes / per_data_centre;
  plan.memory_gib_per_node = std::max(memory_gib / per_data_centre, kMemoryGibMin) +
                             (tenant_bytes / static_cast<double>(plan.clusters) + stream_bytes) / kGib;
  plan.backup_tb = kept * costs.backup_bytes / kTb;
  plan.archive_tb = demand.archive ? kept * costs.archive_bytes / kTb : 0;
  // An entry goes to each other replica, and each vote too: batches are mostly entries, single transfers mostly votes.
  const double others = (demand.data_centres - 1) / 2;
  plan.wire_bytes_per_second =
      demand.transfers * others *
      std::lerp(costs.single_wire_bytes * demand.data_centres / 3, costs.batched_wire_bytes, batched);
  plan.ledger_transfers_max = demand.transfers / needed;
  plan.ledger_accounts_max = demand.accounts / needed;
  plan.price =
      static_cast<double>(plan.nodes) * (offer.node_price + plan.disk_tb_per_node * offer.disk_tb_price) +
      (plan.backup_tb + plan.archive_tb) * offer.backup_tb_price +
      plan.wire_bytes_per_second * kYearS / 12 / kTb * offer.wire_tb_price;
  return plan;
}

}  // namespace paxledger
