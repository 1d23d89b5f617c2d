#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "ops/backup/age.h"
#include "ops/backup/archive.h"
#include "ops/backup/slice.h"
#include "ops/backup/stores/store.h"

namespace paxledger::backup {

/// Where the books of a restored cluster begin: by shard, the last entry that they have.
struct Cut {
  std::vector<Mark> shards;
  int64_t at_us = 0;          // nothing that was confirmed until then is missing
  uint64_t entries_left = 0;  // archived, and behind the cut
};

/// The state at a moment: of each shard all entries with times up to it. That is consistent as it is: what a Finish ends has all its votes, for no
/// Prepare that it rests on has a later time (transactions.md rule 9).
/// Errors: those of the store; kPermissionDenied  written for other keys; kDataLoss  damaged
///         kFailedPrecondition  the archive does not go so far, or misses something; the message says until when it is whole
[[nodiscard]] absl::StatusOr<Cut> CutAt(Store& store, const ArchiveView& archive,
                                        const std::vector<Identity>& identities, int64_t at_us);

/// As much as is archived: all but what rests on entries that are not.
/// Errors: as of `CutAt`
[[nodiscard]] absl::StatusOr<Cut> NewestCut(Store& store, const ArchiveView& archive,
                                            const std::vector<Identity>& identities);

struct ArchiveCut {
  ArchiveView archive;
  Cut cut;
};

/// Reads the archive and finds `CutAt`, or `NewestCut` if there is no `at_us`. It lists the slices from the
/// position `verified` on, and all of them only if those are not enough.
/// Errors: as of `ReadArchive` and `CutAt`
[[nodiscard]] absl::StatusOr<ArchiveCut> FindCutFrom(Store& store, const std::string& cluster_id,
                                                     const std::vector<Identity>& identities,
                                                     const JournalPosition& verified,
                                                     std::optional<int64_t> at_us);

/// A moment as people type it, with its time zone, in microseconds since the Unix epoch.
/// Errors: kInvalidArgument  it is none
[[nodiscard]] absl::StatusOr<int64_t> ReadMoment(const std::string& text);

/// Until when any moment can be restored; 0: there is none.
int64_t RestorableUntil(const ArchiveView& archive);

}  // namespace paxledger::backup
