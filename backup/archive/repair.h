#pragma once

#include <vector>

#include "backup/archive/segment_list.h"
#include "backup/format/history_archive.h"
#include "backup/format/listing.h"
#include "backup/replay/source.h"

namespace paxledger::backup {

// Both functions work on the segments that have an `error`. They clear it, or replace it with the reason why the repair failed.

/// Has a replica that still has the history write a new object.
/// Errors: kPermissionDenied  the API key lacks the scope
[[nodiscard]] absl::Status RepairFromReplicas(Client& client, std::vector<ClusterSegment>* segments);

struct RepairSource {
  const BackupSource& backup;
  const BackupListing& listing;
  const Workspace& workspace;
};

/// Replays the segments' shards, and uploads their objects again. `segments` are all that the cluster uses.
/// Errors: those of Replayer and of `AnswerStatus`
[[nodiscard]] absl::Status RepairFromBackup(Client& client, const RepairSource& source,
                                            const HistoryArchive& archive,
                                            std::vector<ClusterSegment>* segments);

}  // namespace paxledger::backup
