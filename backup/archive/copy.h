#pragma once

#include "backup/archive/segment_list.h"
#include "backup/format/history_archive.h"

namespace paxledger::backup {

/// Makes sure that `to` has an intact copy of the segment's object. Returns false if it already had one.
/// Errors: those of the stores; kDataLoss  the original is damaged
[[nodiscard]] absl::StatusOr<bool> CopySegment(const HistoryArchive& from, ObjectStore& to,
                                               const ClusterSegment& segment);

}  // namespace paxledger::backup
