#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "backup/format/age.h"
#include "backup/snapshots/chunks.h"
#include "backup/snapshots/verify_state.h"
#include "object_store/object_store.h"

/// Reads objects that were verified earlier again, a bounded share in each run, to find later damage.
namespace paxledger::backup {

struct RereadOptions {
  std::string cluster_id;
  std::vector<Identity> identities;
  uint64_t bytes_max = 0;  // a call ends with the range or chunk that reaches this size
};

/// Reads the slices of the next ranges, and checks that they still lead to the journal chains that were verified.
/// When a pass has ended, it starts one over the first `ranges`. Returns the size of the entries.
/// Errors: as of `FeedJournal`. The next call then reads the same ranges.
[[nodiscard]] absl::StatusOr<uint64_t> RereadSlices(ObjectStore& store, const RereadOptions& options,
                                                    size_t ranges, VerifyProgress* progress);

struct RereadChunksResult {
  uint64_t bytes = 0;
  std::vector<std::string> damaged;  // a message for each object
};

/// Checks the manifest of the last snapshot, and its next chunks. If any of these is damaged, it also checks that
/// all chunks exist. It changes `progress` so that the next snapshot replaces what is missing or damaged.
/// Errors: those of the store; kPermissionDenied  a chunk was written for other keys
[[nodiscard]] absl::StatusOr<RereadChunksResult> RereadSnapshot(const StoreOpener& open,
                                                                const RereadOptions& options,
                                                                VerifyProgress* progress);

}  // namespace paxledger::backup
