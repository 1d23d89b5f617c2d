#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "backup/format/age.h"
#include "backup/snapshots/manifest.h"
#include "object_store/object_store.h"

/// Finds the snapshots of a backup. All functions also return the errors of the store.
/// Format:  docs/internals/backup-snapshots.md
namespace paxledger::backup {

/// What the name of a manifest says. It is not authenticated.
struct ListedSnapshot {
  std::string name;
  uint64_t entries = 0;
  int64_t created_at_us = 0;
};

struct Snapshot {
  std::string name;
  SnapshotManifest manifest;
};

std::string ManifestName(const SnapshotManifest& manifest);

/// Newest first.
[[nodiscard]] absl::StatusOr<std::vector<ListedSnapshot>> ListSnapshots(ObjectStore& store,
                                                                        const std::string& cluster_id);

/// Errors: as of `DecryptManifest`; a manifest that is missing, or is stored under another name, is kDataLoss
[[nodiscard]] absl::StatusOr<SnapshotManifest> FetchManifest(ObjectStore& store, const std::string& name,
                                                             const std::vector<Identity>& identities);

/// Returns the reason why a snapshot must not be used, or OK.
using SnapshotFilter = std::function<absl::Status(const Snapshot&)>;

struct SnapshotQuery {
  std::string cluster_id;
  std::vector<Mark> cut;  // only `index` and `chain` are used
  std::string before;     // if not empty, only snapshots that are older than the one with this name
  SnapshotFilter filter;  // optional
};

/// The newest snapshot that no shard has beyond the cut, and that the filter accepts. It logs each snapshot that
/// it skips because of damage or the filter. Only replaying the remaining entries proves that the chains match.
[[nodiscard]] absl::StatusOr<std::optional<Snapshot>> ChooseSnapshot(ObjectStore& store,
                                                                     const std::vector<Identity>& identities,
                                                                     const SnapshotQuery& query);

/// The position of the newest readable snapshot that was created by `at_us`, or the beginning if there is none.
[[nodiscard]] absl::StatusOr<JournalPosition> LastVerifiedPosition(ObjectStore& store,
                                                                   const std::string& cluster_id,
                                                                   const std::vector<Identity>& identities,
                                                                   int64_t at_us);

}  // namespace paxledger::backup
