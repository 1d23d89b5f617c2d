#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "replication/store/engine.h"
#include "txn/shard/archive/archive_command.h"
#include "txn/shard/archive/history_block.h"

namespace paxledger {

/// The segments that a shard's log has recorded, and the way to their rows. The segments are replicated state, and are in the state digest.
/// How much of their history this replica has pruned is its own business, so applying an entry must not depend on it.
/// Owns:    its rows in kState. Borrows the digest and the source.
/// Threads: the event loop.
/// Format:  docs/internals/archive.md#rows-on-a-node
class ArchiveCatalog {
 public:
  struct Segment : SegmentRecord {
    LogIndex recorded_at;
  };

  /// `source` may be null. Pruned history is then unavailable.
  ArchiveCatalog(ShardId shard, MultisetDigest& digest, SegmentSource* source)
      : shard_(shard), digest_(digest), source_(source) {}

  /// Applies a command of the entry at `index`. It has no effect unless it continues the last segment or replaces an earlier one.
  void Record(const SegmentRecord& segment, LogIndex index);

  /// Contiguous from the first entry.
  std::span<const Segment> segments() const { return segments_; }
  /// Those that have entries after `index`.
  std::span<const Segment> SegmentsAfter(LogIndex index) const;
  /// The segment that ends at `through`. All zeros if there is none.
  SegmentRecord EndingAt(LogIndex through) const;
  LogIndex archived_through() const { return segments_.empty() ? LogIndex{} : segments_.back().through; }
  uint64_t archived_bytes() const { return bytes_; }

  /// The entry rows, leaf tiles and events up to this entry are read from the archive.
  LogIndex pruned_through() const { return pruned_through_; }
  uint64_t pruned_tiles() const { return pruned_tiles_; }
  /// The pruned segments lack some events of earlier entries.
  LogIndex events_from() const { return events_from_; }
  /// Reads turn to the archive at once, and after a restart once `batch` is durable. `through` ends a segment whose record is in a durable
  /// checkpoint. It deletes no row.
  void Prune(LogIndex through, EngineBatch* batch);

  /// The archived row with that number. nullopt: the entry made none.
  /// Errors: as SegmentSource::Find
  absl::StatusOr<std::optional<std::string>> Find(Series series, uint64_t number) const;
  /// The block with the first row from `from` on, of a series that is numbered by entry. Null: no pruned segment has such a row.
  absl::StatusOr<std::shared_ptr<const HistoryBlock>> Seek(Series series, LogIndex from) const;

  void AppendRows(EngineBatch* batch);
  /// Errors: kDataLoss  a row is damaged or missing
  [[nodiscard]] absl::Status Recover(Engine& engine);
  /// Adds a segment's row to a state digest.
  static void AddRow(std::string_view value, MultisetDigest* digest);

 private:
  absl::StatusOr<std::shared_ptr<const HistoryBlock>> BlockOf(const Segment& segment, Series series,
                                                              uint64_t from) const;
  void SetPruned(LogIndex through);

  ShardId shard_;
  MultisetDigest& digest_;
  SegmentSource* source_;
  std::vector<Segment> segments_;
  std::set<size_t> changed_;  // since the last checkpoint
  uint64_t bytes_ = 0;
  LogIndex pruned_through_;
  uint64_t pruned_tiles_ = 0;
  LogIndex events_from_;
};

}  // namespace paxledger
