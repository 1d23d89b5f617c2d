#include "backup/snapshots/download.h"

#include <chrono>
#include <mutex>

#include "absl/strings/str_cat.h"
#include "backup/snapshots/local_file.h"
#include "base/durable_file.h"
#include "base/log.h"

namespace paxledger::backup {
namespace {

constexpr std::chrono::seconds kLogEvery{5};

struct ChunkTarget {
  const SnapshotFile* file;
  const SnapshotChunk* chunk;
  uint64_t offset;
};

}  // namespace

absl::Status DownloadSnapshot(const StoreOpener& open, const SnapshotManifest& manifest,
                              const std::vector<Identity>& identities, const std::string& data_dir,
                              std::set<Digest>* damaged) {
  if (absl::Status made = MakeFolder(data_dir + "/db", 0750); !made.ok()) return made;
  std::vector<ChunkTarget> targets;
  uint64_t total_bytes = 0;
  for (const SnapshotFile& file : manifest.files) {
    uint64_t offset = 0;
    for (const SnapshotChunk& chunk : file.chunks) {
      targets.push_back({&file, &chunk, offset});
      offset += chunk.bytes;
    }
    total_bytes += offset;
  }
  std::mutex mutex;  // guards `damaged` and the next two
  uint64_t done_bytes = 0;
  auto logged_at = std::chrono::steady_clock::now();
  absl::Status status = TransferInParallel(open, targets.size(), [&](ObjectStore& store, size_t number) {
    const ChunkTarget& target = targets[number];
    const absl::StatusOr<std::string> bytes =
        FetchChunk(store, manifest.cluster_id, *target.chunk, identities);
    absl::Status written =
        bytes.ok() ? WriteFileRange(absl::StrCat(data_dir, "/", target.file->name), target.offset, *bytes)
                   : bytes.status();
    const std::lock_guard lock(mutex);
    if (absl::IsDataLoss(written)) damaged->insert(target.chunk->object);
    done_bytes += target.chunk->bytes;
    if (const auto now = std::chrono::steady_clock::now(); now - logged_at >= kLogEvery) {
      logged_at = now;
      Log(LogLevel::kInfo, "restore", "downloading the snapshot")
          .With("mib", done_bytes >> 20)
          .With("of", total_bytes >> 20);
    }
    return written;
  });
  for (const SnapshotFile& file : manifest.files) {
    if (status.ok()) status = SyncFile(absl::StrCat(data_dir, "/", file.name));
  }
  if (status.ok()) status = SyncFolder(data_dir + "/db");
  return status.ok() ? SyncFolder(data_dir) : status;
}

absl::Status CheckAvoids(const SnapshotManifest& manifest, const std::set<Digest>& damaged) {
  for (const SnapshotFile& file : manifest.files) {
    for (const SnapshotChunk& chunk : file.chunks) {
      if (damaged.contains(chunk.object))
        return absl::DataLossError(
            absl::StrCat(ChunkName(manifest.cluster_id, chunk.object), " is missing or damaged"));
    }
  }
  return absl::OkStatus();
}

}  // namespace paxledger::backup
