#include "backup/snapshots/reread.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "absl/strings/str_cat.h"
#include "backup/format/journal_feed.h"
#include "backup/snapshots/catalog.h"

namespace paxledger::backup {
namespace {

/// The feed itself checks the chains.
class DiscardingSink : public JournalSink {
 public:
  absl::Status Take(const CopiedEntry& /*entry*/) override { return absl::OkStatus(); }
};

absl::Status RereadRange(ObjectStore& store, const RereadOptions& options, const JournalPosition& from,
                         const JournalPosition& until) {
  const auto read = [&](const JournalPosition* listed_until) {
    const absl::StatusOr<BackupListing> listing =
        ReadListingFrom(store, options.cluster_id, from, listed_until);
    if (!listing.ok()) return listing.status();
    DiscardingSink sink;
    return FeedJournalFrom(store, *listing, options.identities, from, until.shards, sink);
  };
  // A writer that copied the range again after damage may have it in much later slices.
  absl::Status status = read(&until);
  return absl::IsDataLoss(status) ? read(nullptr) : status;
}

/// Sorted by object.
std::vector<SnapshotChunk*> UploadedChunks(std::vector<SnapshotFile>& files) {
  std::vector<SnapshotChunk*> chunks;
  for (SnapshotFile& file : files) {
    for (SnapshotChunk& chunk : file.chunks) {
      if (!chunk.object.none()) chunks.push_back(&chunk);
    }
  }
  std::ranges::sort(chunks, {}, &SnapshotChunk::object);
  return chunks;
}

absl::Status CheckManifest(ObjectStore& store, const RereadOptions& options, VerifyProgress* progress,
                           RereadChunksResult* result) {
  if (progress->snapshot.empty()) return absl::OkStatus();
  // Listed first, so that a store with versions reads the first one.
  if (const auto found = store.Find({progress->snapshot}); !found.ok()) return found.status();
  absl::Status status = FetchManifest(store, progress->snapshot, options.identities).status();
  if (!absl::IsDataLoss(status)) return status;
  result->damaged.push_back(absl::StrCat(std::exchange(progress->snapshot, ""), ": ", status.message()));
  return absl::OkStatus();
}

absl::Status ForgetMissingChunks(ObjectStore& store, const RereadOptions& options, VerifyProgress* progress,
                                 RereadChunksResult* result) {
  if (progress->files.empty()) return absl::OkStatus();
  const absl::StatusOr<FolderListing> listed = store.ListFolder(ChunkFolder(options.cluster_id), kAllObjects);
  if (!listed.ok()) return listed.status();
  size_t missing = 0;
  for (SnapshotChunk* chunk : UploadedChunks(progress->files)) {
    const std::string name = ChunkName(options.cluster_id, chunk->object);
    if (std::ranges::binary_search(listed->objects, name, {}, &StoredObject::name)) continue;
    chunk->object = Digest{};
    ++missing;
  }
  if (missing > 0)
    result->damaged.push_back(
        absl::StrCat(missing, " objects are missing from ", ChunkFolder(options.cluster_id)));
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<uint64_t> RereadSlices(ObjectStore& store, const RereadOptions& options, size_t ranges,
                                      VerifyProgress* progress) {
  // A pass has a fixed end. Otherwise it would never return to the oldest slices of a fast-growing backup.
  if (progress->next_range == progress->pass_end) {
    progress->next_range = 0;
    progress->pass_end = std::min(ranges, progress->ranges.size());
  }
  const uint64_t first = progress->next_range;
  uint64_t end = first;
  uint64_t bytes = 0;
  for (; end < progress->pass_end && bytes < options.bytes_max; ++end) bytes += progress->ranges[end].bytes;
  if (end == first) return bytes;
  const JournalPosition from = first == 0 ? JournalPosition{} : progress->ranges[first - 1].end;
  if (absl::Status read = RereadRange(store, options, from, progress->ranges[end - 1].end); !read.ok())
    return read;
  progress->next_range = end;
  return bytes;
}

absl::StatusOr<RereadChunksResult> RereadSnapshot(const StoreOpener& open, const RereadOptions& options,
                                                  VerifyProgress* progress) {
  RereadChunksResult result;
  const absl::StatusOr<std::unique_ptr<ObjectStore>> opened = open();
  if (!opened.ok()) return opened.status();
  if (absl::Status checked = CheckManifest(**opened, options, progress, &result); !checked.ok())
    return checked;
  const bool has_manifest = !progress->snapshot.empty();
  if (!has_manifest) {
    if (absl::Status listed = ForgetMissingChunks(**opened, options, progress, &result); !listed.ok())
      return listed;
  }

  std::vector<SnapshotChunk*> chunks = UploadedChunks(progress->files);
  std::ranges::rotate(chunks,
                      std::ranges::upper_bound(chunks, progress->last_chunk, {}, &SnapshotChunk::object));
  size_t count = 0;
  for (; count < chunks.size() && result.bytes < options.bytes_max; ++count)
    result.bytes += chunks[count]->bytes;
  std::vector<absl::Status> statuses(count);
  absl::Status read = TransferInParallel(open, count, [&](ObjectStore& store, size_t number) {
    statuses[number] = FetchChunk(store, options.cluster_id, *chunks[number], options.identities).status();
    return absl::IsDataLoss(statuses[number]) ? absl::OkStatus() : statuses[number];
  });
  if (!read.ok()) return read;
  for (size_t number = 0; number < count; ++number) {
    progress->last_chunk = chunks[number]->object;
    if (statuses[number].ok()) continue;
    result.damaged.emplace_back(statuses[number].message());
    chunks[number]->object = Digest{};
    progress->snapshot.clear();
  }
  // Whatever removed one chunk has probably removed others, and the new manifest must not name them.
  if (has_manifest && progress->snapshot.empty()) {
    if (absl::Status listed = ForgetMissingChunks(**opened, options, progress, &result); !listed.ok())
      return listed;
  }
  return result;
}

}  // namespace paxledger::backup
