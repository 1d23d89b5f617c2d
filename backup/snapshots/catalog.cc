#include "backup/snapshots/catalog.h"

#include <algorithm>
#include <utility>

#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_split.h"
#include "absl/time/time.h"
#include "base/log.h"

namespace paxledger::backup {
namespace {

constexpr char kNameTimeFormat[] = "%E4Y%m%dT%H%M%E6SZ";

bool IsUnusableManifest(const absl::Status& status) {
  return absl::IsDataLoss(status) || absl::IsPermissionDenied(status);
}

absl::Status CheckChains(const std::vector<Mark>& shards, const std::vector<Mark>& cut) {
  const bool matches = std::ranges::equal(shards, cut, [](const Mark& mark, const Mark& end) {
    return mark.index != end.index || mark.chain == end.chain;
  });
  return matches ? absl::OkStatus() : absl::DataLossError("its journal differs from that of the backup");
}

bool IsBeyond(const std::vector<Mark>& shards, const std::vector<Mark>& cut) {
  return !std::ranges::equal(shards, cut,
                             [](const Mark& mark, const Mark& end) { return mark.index <= end.index; });
}

}  // namespace

std::string ManifestName(const SnapshotManifest& manifest) {
  return absl::StrFormat(
      "%s/snapshots/%020d-%s", manifest.cluster_id, manifest.position.entries(),
      absl::FormatTime(kNameTimeFormat, absl::FromUnixMicros(manifest.created_at_us), absl::UTCTimeZone()));
}

absl::StatusOr<std::vector<ListedSnapshot>> ListSnapshots(ObjectStore& store, const std::string& cluster_id) {
  const std::string folder = cluster_id + "/snapshots/";
  const absl::StatusOr<FolderListing> listing = store.ListFolder(folder, kAllObjects);
  if (!listing.ok()) return listing.status();
  std::vector<ListedSnapshot> snapshots;
  for (const StoredObject& object : listing->objects) {
    const std::vector<std::string> parts = absl::StrSplit(object.name.substr(folder.size()), '-');
    uint64_t entries = 0;
    absl::Time created;
    if (parts.size() == 2 && absl::SimpleAtoi(parts[0], &entries) &&
        absl::ParseTime(kNameTimeFormat, parts[1], &created, nullptr))
      snapshots.push_back({object.name, entries, absl::ToUnixMicros(created)});
  }
  std::ranges::reverse(snapshots);
  return snapshots;
}

absl::StatusOr<SnapshotManifest> FetchManifest(ObjectStore& store, const std::string& name,
                                               const std::vector<Identity>& identities) {
  const absl::StatusOr<std::string> object = store.Get(name);
  if (absl::IsNotFound(object.status())) return absl::DataLossError("the snapshot's manifest is missing");
  if (!object.ok()) return object.status();
  absl::StatusOr<SnapshotManifest> manifest = DecryptManifest(*object, identities);
  if (manifest.ok() && ManifestName(*manifest) != name)
    return absl::DataLossError("the manifest belongs to another snapshot");
  return manifest;
}

absl::StatusOr<std::optional<Snapshot>> ChooseSnapshot(ObjectStore& store,
                                                       const std::vector<Identity>& identities,
                                                       const SnapshotQuery& query) {
  const absl::StatusOr<std::vector<ListedSnapshot>> snapshots = ListSnapshots(store, query.cluster_id);
  if (!snapshots.ok()) return snapshots.status();
  const uint64_t entries = JournalPosition{query.cut, {}}.entries();
  for (const ListedSnapshot& listed : *snapshots) {
    if (listed.entries > entries || (!query.before.empty() && listed.name >= query.before)) continue;
    absl::StatusOr<SnapshotManifest> manifest = FetchManifest(store, listed.name, identities);
    absl::Status usable = manifest.status();
    if (!usable.ok() && !IsUnusableManifest(usable)) return usable;
    if (usable.ok()) {
      Snapshot snapshot{listed.name, *std::move(manifest)};
      if (IsBeyond(snapshot.manifest.position.shards, query.cut)) continue;
      usable = CheckChains(snapshot.manifest.position.shards, query.cut);
      if (usable.ok() && query.filter != nullptr) usable = query.filter(snapshot);
      if (usable.ok()) return std::optional<Snapshot>(std::move(snapshot));
    }
    Log(LogLevel::kWarn, "restore", "skipping a snapshot")
        .With("snapshot", listed.name)
        .With("reason", ToStd(usable.message()));
  }
  return std::optional<Snapshot>();
}

absl::StatusOr<JournalPosition> LastVerifiedPosition(ObjectStore& store, const std::string& cluster_id,
                                                     const std::vector<Identity>& identities, int64_t at_us) {
  const absl::StatusOr<std::vector<ListedSnapshot>> snapshots = ListSnapshots(store, cluster_id);
  if (!snapshots.ok()) return snapshots.status();
  for (const ListedSnapshot& listed : *snapshots) {
    if (listed.created_at_us > at_us) continue;
    absl::StatusOr<SnapshotManifest> manifest = FetchManifest(store, listed.name, identities);
    if (manifest.ok()) return std::move(manifest->position);
    if (!IsUnusableManifest(manifest.status())) return manifest.status();
  }
  return JournalPosition{};
}

}  // namespace paxledger::backup
