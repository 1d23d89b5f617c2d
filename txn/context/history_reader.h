#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "replication/driver/archived_journal.h"
#include "txn/segments/segment_cache.h"
#include "txn/shard/tables/statement_scan.h"

namespace paxledger {

class NodeContext;

/// Reads a shard's history, whether it is on this node or in the archive.
/// Owns:    the cache. Borrows the context.
/// Threads: the event loop.
class HistoryReader : public ArchivedJournal {
 public:
  explicit HistoryReader(NodeContext& node);

  /// Calls `read`, which uses the shard's machine and returns a StatusOr. While that fails for want of an archived block, it fetches the block
  /// and calls `read` again. It does not suspend if nothing has to be fetched.
  /// Errors: those of `read`
  ///         kUnavailable  the archive cannot be read, or the shard's state was replaced meanwhile
  template <class Function>
  Task<std::invoke_result_t<Function&>> Read(ShardId shard, Deadline deadline, Function read) {
    for (;;) {
      std::invoke_result_t<Function&> result = read();
      if (result.ok() || !SegmentCache::IsMiss(result.status())) co_return result;
      const absl::Status loaded = co_await Load(shard, result.status(), deadline);
      if (!loaded.ok()) co_return loaded;
    }
  }
  /// See ShardMachine::ReadEntryRow.
  Task<absl::StatusOr<std::string>> ReadEntryRow(ShardId shard, LogIndex index, Deadline deadline);
  /// See ShardMachine::StepStatement. `scan` must outlive the task.
  Task<absl::StatusOr<StatementScan::Progress>> StepStatement(ShardId shard, StatementScan* scan,
                                                              size_t lines_max, Deadline deadline);
  /// Fetches the first of these journal entries or entry rows that are archived, all at once. Failures are left to the reads that follow.
  Task<void> FetchAhead(ShardId shard, Series series, std::vector<LogIndex> entries, Deadline deadline);
  /// Call this when a transaction stayed blocked. It fails if a shard on this node cannot vote on the encoded Prepare, because it still has to
  /// read earlier spending from the archive.
  /// Errors: kUnavailable  see ArchiveUnavailable
  absl::Status CheckCanVote(std::span<const ShardId> shards, std::string_view prepare);
  SegmentCache& cache() { return cache_; }

  // ArchivedJournal
  absl::StatusOr<SharedBytes> ReadEntry(ShardId shard, LogIndex index) override;
  void FetchEntry(ShardId shard, LogIndex index, Deadline deadline,
                  absl::AnyInvocable<void(absl::StatusOr<SharedBytes>)> done) override;

 private:
  Task<absl::Status> Load(ShardId shard, absl::Status miss, Deadline deadline);
  Task<absl::Status> FetchRow(ShardId shard, Series series, LogIndex index, Deadline deadline);
  Task<void> DeliverEntry(ShardId shard, LogIndex index, Deadline deadline,
                          absl::AnyInvocable<void(absl::StatusOr<SharedBytes>)> done);

  NodeContext& node_;
  SegmentCache cache_;
};

}  // namespace paxledger
