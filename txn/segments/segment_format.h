#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "base/digest.h"
#include "txn/segments/archive_options.h"
#include "txn/segments/archive_workers.h"
#include "txn/shard/archive/archive_command.h"
#include "txn/shard/archive/history_block.h"

/// The objects of the archive: an index, followed by compressed and encrypted blocks.
/// Threads: any.
/// Format:  docs/internals/archive.md#objects
namespace paxledger {

/// All rows of a segment, by series, as AppendHistoryRow writes them.
using SegmentRows = std::array<std::string, kSeriesCount>;

inline std::string& RowsOf(SegmentRows& rows, Series series) { return rows[static_cast<size_t>(series)]; }
inline const std::string& RowsOf(const SegmentRows& rows, Series series) {
  return rows[static_cast<size_t>(series)];
}

std::string SegmentFolder(const std::string& cluster_id, ShardId shard);
std::string SegmentObjectName(ShardId shard, const SegmentRecord& segment);

struct SegmentEncoding {
  std::string_view key;
  size_t block_bytes = 0;
  /// The same rows always give the same object, so that a repeated upload leaves nothing behind. Another attempt gives another name.
  uint64_t attempt = 0;
};

/// Returns the object, and sets `bytes`, `index_bytes` and `name` of the record. The rows must be well formed.
std::string EncodeSegment(const SegmentRows& rows, const SegmentEncoding& encoding, SegmentRecord* segment);

struct SegmentIndex {
  struct Block {
    Series series = Series::kJournal;
    uint64_t last = 0;    // the number of its last row
    uint64_t offset = 0;  // in the object
    uint64_t stored_bytes = 0;
    uint64_t plain_bytes = 0;
    std::string tag;
  };
  Digest key;
  std::vector<Block> blocks;  // by series and number

  /// The block with the first row of the series from `from` on.
  std::optional<size_t> Find(Series series, uint64_t from) const;
};

/// Errors: kDataLoss          the bytes are not the index that the record names
///         kPermissionDenied  none of `keys` encrypted the segment
absl::StatusOr<SegmentIndex> DecodeSegmentIndex(std::string_view bytes, const SegmentRecord& segment,
                                                const ArchiveKeys& keys);
/// Errors: kDataLoss  the bytes are not that block
absl::StatusOr<std::shared_ptr<const HistoryBlock>> DecodeSegmentBlock(const SegmentIndex& index,
                                                                       size_t block, std::string stored);
/// Errors: as above
absl::StatusOr<SegmentRows> DecodeSegment(const std::string& object, const SegmentRecord& segment,
                                          const ArchiveKeys& keys);

/// Fetches a whole object and checks every byte.
/// Errors: as above, and those of the store
absl::StatusOr<SegmentRows> FetchSegment(ObjectStore& store, ShardId shard, const SegmentRecord& segment,
                                         const ArchiveKeys& keys);

/// The same without a record. The name has the hash that covers the object.
absl::StatusOr<SegmentRows> FetchNamedSegment(ObjectStore& store, const std::string& name,
                                              const ArchiveKeys& keys);

/// Reads the text of a key file: 64 hexadecimal digits on each line. Empty lines and lines that begin with # are ignored.
/// Errors: kInvalidArgument  it has no key, or another line
absl::StatusOr<ArchiveKeys> ParseArchiveKeys(std::string_view text);

}  // namespace paxledger
