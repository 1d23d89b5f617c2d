#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/strong_id.h"
#include "replication/store/engine.h"
#include "txn/shard/id_store/id_store_update.h"
#include "txn/shard/id_store/run_filter.h"

namespace paxledger {

/// A shard's finished ids on disk, from format level 11. Their entries are in blocks that are written once. Runs of small pointers lead from a
/// fingerprint to its blocks, and only these runs are ever merged. Each run has a filter in memory, so a new id rarely causes a read.
/// Threads: the event loop.
/// Format:  docs/internals/formats.md#id-store
/// Source:  ADR 0043
class IdStore {
 public:
  IdStore(ShardId shard, Engine& engine, StateMemory* memory)
      : shard_(shard), engine_(engine), memory_(memory) {}

  /// Starts an empty store.
  void Create(uint64_t seed) { head_.seed = seed; }
  /// Loads the descriptions and filters of all runs. It reads no id.
  /// Errors: kDataLoss  one is damaged or missing
  [[nodiscard]] absl::Status Recover(const IdStoreHead& head);
  const IdStoreHead& head() const { return head_; }

  /// The newest entry of an id, encoded. Empty if it has none.
  /// Errors: kDataLoss  a page or block is damaged or missing
  absl::StatusOr<std::string> Find(std::string_view key) const;
  /// False: `Find` finds nothing.
  bool MayContain(std::string_view key) const;
  /// One of the two will be called soon.
  void Prefetch(std::string_view key) const;

  /// The runs of the partition that has the most, if it has at least `count`.
  std::vector<IdRun> RunsToMerge(size_t count) const;
  /// Switches to the rows of `update`, which must have been ingested. Adds to `batch` what makes the switch durable.
  void Commit(const IdStoreUpdate& update, EngineBatch* batch);

 private:
  struct LoadedRun {
    IdRun run;
    std::unique_ptr<RunFilter> filter;
  };
  using Partition = std::vector<LoadedRun>;

  void Load(const IdRun& run, std::string_view filter);
  const Partition& PartitionOf(uint64_t fingerprint, uint32_t depth) const;
  absl::StatusOr<std::string> ReadRequired(Table table, std::string_view key) const;
  /// These replace `newest` if they find a later entry of the id.
  absl::Status SearchRun(const IdRun& run, uint64_t fingerprint, std::string_view key,
                         std::string* newest) const;
  absl::Status SearchBlock(uint64_t block, std::string_view key, std::string* newest) const;

  ShardId shard_;
  Engine& engine_;
  StateMemory* memory_;
  IdStoreHead head_;
  std::vector<std::vector<Partition>> partitions_;  // by depth and prefix
};

}  // namespace paxledger
