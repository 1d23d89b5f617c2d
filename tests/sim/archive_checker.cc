#include "tests/sim/archive_checker.h"

#include <algorithm>
#include <cstdint>
#include <memory>

#include "absl/strings/str_cat.h"

namespace paxledger::sim {
namespace {

absl::Status LoadSegment(SegmentCache& cache, ShardId shard, const SegmentRecord& segment) {
  for (size_t series = 0; series < kSeriesCount; ++series) {
    for (uint64_t from = 0;;) {
      const auto find = [&] { return cache.Find(shard, segment, static_cast<Series>(series), from); };
      cache.Prefetch(find().status());  // the index
      cache.Prefetch(find().status());  // the block
      const absl::StatusOr<std::shared_ptr<const HistoryBlock>> block = find();
      if (!block.ok()) return block.status();
      if (*block == nullptr) break;
      from = (*block)->rows.back().number + 1;
    }
  }
  return absl::OkStatus();
}

}  // namespace

bool IsArchiveSettled(SimCluster& cluster) {
  for (uint32_t machine = 1; cluster.plan().archive.on && machine <= cluster.size(); ++machine) {
    if (!cluster.counts(machine)) continue;
    // LoadArchivedHistory cannot wait for a block that is being fetched.
    const SimArchiveWorkers* workers = cluster.archive_workers(machine);
    if (workers != nullptr && !workers->idle()) return false;
    for (ShardId shard; shard.value < cluster.shards(); ++shard.value) {
      Node& node = *cluster.node(machine);
      if (node.Hosts(shard) && node.archiver().ReportOf(shard).due) return false;
    }
  }
  return true;
}

std::string LoadArchivedHistory(Node& node, SimArchiveWorkers& workers) {
  node.history().cache().set_capacity(SIZE_MAX);
  workers.set_immediate(true);
  for (const ShardId shard : node.replica().Hosted()) {
    const ArchiveCatalog& catalog = node.machine(shard).archive();
    const LogIndex pruned = std::max(catalog.pruned_through(), node.replica().Status(shard).pruned);
    for (const SegmentRecord& segment : catalog.segments()) {
      if (segment.through <= pruned && !LoadSegment(node.history().cache(), shard, segment).ok())
        return absl::StrCat("has pruned history that the archive does not have: entries up to ",
                            segment.through.value, " of shard ", shard.value);
    }
  }
  workers.set_immediate(false);
  return "";
}

std::string LoadArchivedHistory(SimCluster& cluster) {
  for (uint32_t machine = 1; cluster.plan().archive.on && machine <= cluster.size(); ++machine) {
    if (!cluster.counts(machine) || cluster.archive_workers(machine) == nullptr) continue;
    const std::string missing =
        LoadArchivedHistory(*cluster.node(machine), *cluster.archive_workers(machine));
    if (!missing.empty()) return absl::StrCat("machine ", machine, " ", missing);
  }
  return "";
}

}  // namespace paxledger::sim
