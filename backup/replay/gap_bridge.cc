#include "backup/replay/gap_bridge.h"

#include <algorithm>
#include <set>
#include <utility>

#include "backup/snapshots/catalog.h"
#include "backup/snapshots/download.h"
#include "base/durable_file.h"
#include "object_store/object_store.h"

namespace paxledger::backup {

absl::Status BridgeGap(const BackupSource& source, int64_t until_us, const Workspace& workspace,
                       BackupListing* listing) {
  if (!listing->has_hole()) return absl::OkStatus();
  const absl::StatusOr<std::vector<ListedSnapshot>> snapshots =
      ListSnapshots(*source.store, source.cluster_id);
  if (!snapshots.ok()) return snapshots.status();
  for (const ListedSnapshot& snapshot : *snapshots) {
    if (snapshot.entries <= JournalPosition{listing->whole, {}}.entries()) break;
    const absl::StatusOr<SnapshotManifest> manifest =
        FetchManifest(*source.store, snapshot.name, source.identities);
    if (absl::IsDataLoss(manifest.status())) continue;
    if (!manifest.ok()) return manifest.status();
    const auto is_too_late = [until_us](const Mark& mark) { return mark.clock_us > until_us; };
    if (!manifest->contents.archive_objects.empty() ||
        std::ranges::any_of(manifest->position.shards, is_too_late))
      continue;
    absl::StatusOr<BackupListing> after =
        ReadListingFrom(*source.store, source.cluster_id, manifest->position);
    if (absl::IsDataLoss(after.status())) continue;
    if (!after.ok()) return after.status();
    *listing = *std::move(after);
    if (absl::Status made = MakeFolder(workspace.data_dir(), 0700); !made.ok()) return made;
    std::set<Digest> damaged;
    return DownloadSnapshot([&source] { return OpenStore(source.url); }, *manifest, source.identities,
                            workspace.data_dir(), &damaged);
  }
  return absl::OkStatus();
}

}  // namespace paxledger::backup
