#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "base/bytes.h"
#include "base/status/cause.h"
#include "txn/shard/archive/archive_command.h"

namespace paxledger {

/// The kinds of history in a segment. Leaf tiles are numbered as in the transfer tree, and the others by their log index.
enum class Series : uint8_t { kJournal = 0, kEntryRows = 1, kLeafTiles = 2, kEvents = 3 };
inline constexpr size_t kSeriesCount = 4;
/// A leaf tile has 2 to the power of this many transfers.
inline constexpr uint32_t kLeafTileBits = 8;

struct HistoryRow {
  uint64_t number = 0;
  std::string_view value;

  friend bool operator==(const HistoryRow&, const HistoryRow&) = default;
};

inline void AppendHistoryRow(std::string* out, const HistoryRow& row) {
  ByteWriter writer(out);
  writer.Varint(row.number);
  writer.Bytes(row.value);
}

/// The rows point into `bytes`.
/// Errors: kDataLoss  they are malformed, or their numbers do not ascend
inline absl::StatusOr<std::vector<HistoryRow>> ParseHistoryRows(std::string_view bytes) {
  std::vector<HistoryRow> rows;
  for (ByteReader in(bytes); in.remaining() > 0;) {
    const HistoryRow row{in.Varint(), in.Bytes()};
    if (!in.ok() || (!rows.empty() && row.number <= rows.back().number))
      return absl::DataLossError("a block of archived rows is malformed");
    rows.push_back(row);
  }
  return rows;
}

/// Consecutive rows of one series, as they are fetched and cached. It never changes.
struct HistoryBlock {
  std::string bytes;
  std::vector<HistoryRow> rows;  // they point into `bytes`

  std::vector<HistoryRow>::const_iterator From(uint64_t number) const {
    return std::ranges::lower_bound(rows, number, {}, &HistoryRow::number);
  }
};

/// The blocks of the archive that are in memory.
/// Threads: the event loop.
class SegmentSource {
 public:
  virtual ~SegmentSource() = default;
  /// The block with the first row of the series whose number is at least `from`. Null: the segment has no such row. Never waits.
  /// Errors: kUnavailable  the block has to be fetched first (see SegmentCache::Load)
  virtual absl::StatusOr<std::shared_ptr<const HistoryBlock>> Find(ShardId shard,
                                                                   const SegmentRecord& segment,
                                                                   Series series, uint64_t from) = 0;
};

/// Nodes of format level 12 send and recognise the cause only as this text.
inline constexpr std::string_view kArchiveUnavailableText = "archived history is unavailable: ";
/// The status of a read that needs the archive and cannot get it. It is never kNotFound, because the data exists.
inline absl::Status ArchiveUnavailable(std::string_view cause) {
  return WithCause(absl::UnavailableError(std::string(kArchiveUnavailableText).append(cause)),
                   Cause::kArchiveUnavailable);
}
inline bool IsArchiveUnavailable(const absl::Status& status) {
  return CauseOf(status) == Cause::kArchiveUnavailable;
}

}  // namespace paxledger
