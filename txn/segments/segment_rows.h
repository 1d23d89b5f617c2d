#pragma once

#include <array>
#include <string>
#include <vector>

#include "txn/segments/segment_format.h"

namespace paxledger {

/// Every key of history ends in its row's number.
inline uint64_t NumberOfKey(std::string_view key) {
  return ReadBigEndian64(key.substr(key.size() - sizeof(uint64_t)));
}

/// The rows as the engine has them.
struct CollectedHistory {
  ShardId shard;
  SegmentRecord previous;
  /// Has `after`, `through`, `transfers` and `events_from`.
  SegmentRecord segment;
  std::array<std::vector<std::string>, kSeriesCount> pages;
};

/// Checks the rows, and converts them. It sets `chain` and `until` of the segment.
/// Threads: any.
/// Errors: kDataLoss  a row is damaged or missing
absl::StatusOr<SegmentRows> AssembleRows(CollectedHistory* history);

/// Whether the journal of `rows` is complete, and leads from the chain of `previous` to that of `segment`.
/// Threads: any.
bool ContinuesChain(const SegmentRows& rows, const SegmentRecord& previous, const SegmentRecord& segment);

}  // namespace paxledger
