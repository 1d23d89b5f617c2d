#pragma once

#include <string>
#include <vector>

#include "backup/format/age.h"
#include "object_store/object_store.h"

namespace paxledger::backup {

struct ExpiredSnapshots {
  uint64_t snapshots = 0;
  uint64_t chunks = 0;
};

/// Deletes all snapshots but the newest `keep` readable ones, with the chunks that only they use. It is safe to repeat.
/// Errors: those of the store; kPermissionDenied also if a snapshot was written for other keys
[[nodiscard]] absl::StatusOr<ExpiredSnapshots> ExpireSnapshots(ObjectStore& store,
                                                               const std::string& cluster_id,
                                                               const std::vector<Identity>& identities,
                                                               uint64_t keep);

}  // namespace paxledger::backup
