#include "backup/snapshots/expiry.h"

#include <set>

#include "backup/snapshots/catalog.h"
#include "backup/snapshots/chunks.h"
#include "base/status/cause.h"

namespace paxledger::backup {

// A chunk that no manifest names may belong to an upload in progress, so it stays.
absl::StatusOr<ExpiredSnapshots> ExpireSnapshots(ObjectStore& store, const std::string& cluster_id,
                                                 const std::vector<Identity>& identities, uint64_t keep) {
  const absl::StatusOr<std::vector<ListedSnapshot>> snapshots = ListSnapshots(store, cluster_id);
  if (!snapshots.ok()) return snapshots.status();
  ExpiredSnapshots expired;
  std::set<Digest> seen;  // kept, or already deleted
  for (const ListedSnapshot& listed : *snapshots) {
    const absl::StatusOr<SnapshotManifest> manifest = FetchManifest(store, listed.name, identities);
    if (!manifest.ok() && !absl::IsDataLoss(manifest.status()))
      return WithContext(listed.name, manifest.status());
    for (const SnapshotFile& file : manifest.ok() ? manifest->files : std::vector<SnapshotFile>()) {
      for (const SnapshotChunk& chunk : file.chunks) {
        if (!seen.insert(chunk.object).second || keep > 0) continue;
        if (absl::Status removed = store.Remove(ChunkName(cluster_id, chunk.object)); !removed.ok())
          return removed;
        ++expired.chunks;
      }
    }
    if (keep > 0) {
      keep -= manifest.ok() ? 1 : 0;
      continue;
    }
    // Last, so that an interrupted run still finds the remaining chunks.
    if (absl::Status removed = store.Remove(listed.name); !removed.ok()) return removed;
    ++expired.snapshots;
  }
  return expired;
}

}  // namespace paxledger::backup
