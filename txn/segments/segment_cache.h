#pragma once

#include <cstddef>
#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "base/metrics/metrics.h"
#include "txn/segments/archive_options.h"
#include "txn/segments/segment_format.h"
#include "txn/shard/archive/history_block.h"

namespace paxledger {

/// The indexes and blocks of the archive that a node has fetched. The least recently used are dropped.
/// A read that misses the cache fails with a status that says what it needs. Pass that status to `Load`, and repeat the read.
/// Threads: the event loop.
class SegmentCache : public SegmentSource {
 public:
  /// Borrows all but the options.
  SegmentCache(ArchiveOptions options, Executor& executor, Clock& clock, Metrics& metrics);

  absl::StatusOr<std::shared_ptr<const HistoryBlock>> Find(ShardId shard, const SegmentRecord& segment,
                                                           Series series, uint64_t from) override;

  static bool IsMiss(const absl::Status& status);
  /// Fetches what a miss needs next. It gives up a little before the deadline, so that the cause still reaches the client.
  /// While the store is silent, it begins the fetch and fails at once.
  /// Errors: kUnavailable  see ArchiveUnavailable
  Task<absl::Status> Load(absl::Status miss, Deadline deadline);
  /// Begins that without waiting. Any other status is ignored.
  void Prefetch(const absl::Status& miss);
  /// How many blocks a reader may fetch before it uses them.
  size_t blocks_ahead_max() const;
  /// Empties the cache on disk if nothing was read for `idle_us`.
  void FreeDisk(int64_t idle_us);
  void set_capacity(size_t bytes) { options_.cache_bytes = bytes; }
  /// Why `Load` failed last, if that was at most `age_us` ago. Otherwise OK.
  absl::Status RecentFailure(int64_t age_us) const;
  /// The segments that could not be fetched since the last call, by shard and last entry.
  std::set<std::pair<ShardId, LogIndex>> TakeFailedSegments() { return std::exchange(failed_segments_, {}); }

 private:
  static constexpr size_t kIndex = SIZE_MAX;
  using Key = std::pair<Digest, size_t>;  // the segment's name, and a block or kIndex
  struct Item {
    Key key;
    std::shared_ptr<const SegmentIndex> index;
    std::shared_ptr<const HistoryBlock> block;
    size_t bytes = 0;
  };
  struct Wanted {
    ShardId shard;
    SegmentRecord segment;
    size_t block = kIndex;
    Key key() const { return {segment.name, block}; }
  };
  using Waiter = Completion<absl::Status>;

  static absl::Status Miss(const Wanted& wanted);
  static std::optional<Wanted> WantedBy(const absl::Status& miss);
  static absl::StatusOr<Item> FetchItem(ObjectStore& store, const Wanted& wanted, const SegmentIndex* index,
                                        const ArchiveKeys& keys);
  /// Null: it is not here.
  const Item* Touch(const Key& key);
  Task<absl::Status> Await(Wanted wanted, int64_t until_us);
  bool IsStoreSilent() const;
  bool Has(const Key& key) const;
  void Begin(const Wanted& wanted, std::optional<Waiter> waiter);
  void ReadAhead(Wanted wanted);
  void OnFetched(const Wanted& wanted, absl::StatusOr<Item> item);

  ArchiveOptions options_;
  Executor& executor_;
  Clock& clock_;
  Metrics& metrics_;
  std::list<Item> items_;  // the most recently used first
  std::map<Key, std::list<Item>::iterator> by_key_;
  size_t bytes_ = 0;
  std::map<Key, std::vector<Waiter>> fetching_;
  std::optional<int64_t> unanswered_since_us_;  // when the first fetch after the store's last response began
  std::set<std::pair<ShardId, LogIndex>> failed_segments_;
  std::optional<int64_t> disk_used_at_us_;
  absl::Status failure_;
  int64_t failed_at_us_ = 0;
};

}  // namespace paxledger
