#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "base/strong_id.h"
#include "txn/shard/id_store/id_block.h"
#include "txn/shard/id_store/id_run.h"

namespace paxledger {

/// The part of a checkpoint's head that says which rows belong to the id store. Rows beyond it are left over from an interrupted checkpoint.
struct IdStoreHead {
  uint64_t seed = 0;  // of the fingerprints
  uint64_t blocks = 0;
  uint64_t next_run = 0;
  uint64_t runs_checksum = 0;  // the sum of the checksums of all run descriptions
};

/// Builds the rows that one checkpoint adds to the id store: blocks and a run for the changed ids, and the result of at most one merge.
/// Threads: one at a time. It shares nothing with the store.
class IdStoreUpdate {
 public:
  struct NewRun {
    IdRun run;
    std::string filter;
  };

  IdStoreUpdate(ShardId shard, const IdStoreHead& head) : shard_(shard), head_(head) {}

  /// So many more calls of `Add` will follow.
  void Reserve(size_t ids);
  /// See IdBlockWriter::Add.
  void Add(std::string_view key, std::string_view now, std::string_view before);
  /// After the last `Add`: the packed rows for kHistory.
  std::string TakeBlocks();
  /// Replaces runs of one partition, whose packed pages are in `pages`. From `split_size` pointers on, they move to the partition's children.
  /// Errors: kDataLoss  a page is damaged or missing
  absl::Status Merge(std::span<const IdRun> runs, std::span<const std::string> pages, size_t split_size);
  /// Last: the packed rows for kTables.
  std::string TakeRuns();

  const IdStoreHead& head() const { return head_; }
  const std::vector<NewRun>& added() const { return added_; }
  const std::vector<IdRun>& removed() const { return removed_; }

 private:
  void EndBlock();
  void AddRun(IdPartition partition, std::span<const IdPointer> sorted);

  ShardId shard_;
  IdStoreHead head_;
  IdBlockWriter block_;
  std::vector<IdPointer> pointers_;
  std::string packed_blocks_;
  std::string packed_pages_;
  std::vector<NewRun> added_;
  std::vector<IdRun> removed_;
};

}  // namespace paxledger
