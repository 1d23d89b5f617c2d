#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "backup/format/age.h"
#include "backup/format/listing.h"
#include "backup/format/slice.h"
#include "object_store/object_store.h"

namespace paxledger::backup {

/// Where the books of a restored cluster begin: by shard, the last entry that they have.
struct Cut {
  std::vector<Mark> shards;
  int64_t at_us = 0;          // nothing that was confirmed until then is missing
  uint64_t entries_left = 0;  // backed up, and behind the cut
};

/// The state at a moment: of each shard all entries with times up to it. That is consistent as it is: what a Finish ends has all its votes, for no
/// Prepare that it rests on has a later time (transactions.md rule 9). The time moves back, by at most 2 s, if it divides a change of a
/// ledger's rules or the close of a period.
/// Errors: those of the store; kPermissionDenied  written for other keys; kDataLoss  damaged
///         kFailedPrecondition  the backup does not go so far, or misses something; the message says until when it is whole
[[nodiscard]] absl::StatusOr<Cut> CutAt(ObjectStore& store, const BackupListing& listing,
                                        const std::vector<Identity>& identities, int64_t at_us);

/// As much as is backed up: all but what rests on entries that are not.
/// Errors: as of `CutAt`
[[nodiscard]] absl::StatusOr<Cut> NewestCut(ObjectStore& store, const BackupListing& listing,
                                            const std::vector<Identity>& identities);

struct ListedCut {
  BackupListing listing;
  Cut cut;
};

/// Reads the backup and finds `CutAt`, or `NewestCut` if there is no `at_us`. It lists the slices from the
/// position `verified` on, and all of them only if those are not enough.
/// Errors: as of `ReadListing` and `CutAt`
[[nodiscard]] absl::StatusOr<ListedCut> FindCutFrom(ObjectStore& store, const std::string& cluster_id,
                                                    const std::vector<Identity>& identities,
                                                    const JournalPosition& verified,
                                                    std::optional<int64_t> at_us);

/// What --at asks for.
struct RecoveryTarget {
  std::optional<int64_t> at_us;  // none: as much as there is
  bool up_to_gap = false;        // what comes after a gap may be left out
};

/// `text`: a time, "gap", or empty.
/// Errors: kInvalidArgument  it is something else
[[nodiscard]] absl::StatusOr<RecoveryTarget> ParseRecoveryTarget(const std::string& text);

/// `FindCutFrom` for a restore. A damaged slice that it meets counts as a gap.
/// Errors: as above; kFailedPrecondition also if the target asks for everything, and the backup has a gap
[[nodiscard]] absl::StatusOr<ListedCut> ChooseRecoveryPoint(ObjectStore& store, const std::string& cluster_id,
                                                            const std::vector<Identity>& identities,
                                                            const JournalPosition& verified,
                                                            const RecoveryTarget& target);

/// If `error` is about a damaged slice, this adds the last time that can be restored without it, and the next step.
absl::Status ExplainDamagedSlice(ObjectStore& store, const std::string& cluster_id,
                                 const JournalPosition& from, const absl::Status& error);

/// Until when any moment can be restored; 0: there is none.
int64_t RestorableUntil(const BackupListing& listing);

}  // namespace paxledger::backup
