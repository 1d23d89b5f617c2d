#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "backup/format/age.h"
#include "backup/format/listing.h"
#include "backup/snapshots/chunks.h"
#include "backup/snapshots/manifest.h"

namespace paxledger::backup {

/// The keys for a new snapshot: those of `identities` that decrypt the newest slice. So a snapshot follows a
/// key rotation, and is never readable with a key that the backup has stopped using.
/// Errors: those of the store; kPermissionDenied  there is no such key
[[nodiscard]] absl::StatusOr<std::vector<Identity>> CurrentKeys(ObjectStore& store,
                                                                const BackupListing& listing,
                                                                const std::vector<Identity>& identities);

/// Describes the closed database in `data_dir`. Immutable files keep the chunks that they have in `earlier`,
/// which must describe an earlier state of the same database.
/// Errors: as of local_file.h
[[nodiscard]] absl::StatusOr<std::vector<SnapshotFile>> PlanSnapshotFiles(
    const std::string& data_dir, const std::vector<SnapshotFile>& earlier);

struct ChunkUpload {
  StoreOpener open;
  std::string cluster_id;
  std::string data_dir;
  std::vector<Identity> keys;
  /// Called after each batch of uploads, so that an interrupted upload can continue.
  std::function<absl::Status()> save;
  size_t chunks_per_batch = 128;
};

/// Uploads the chunks of `files` that have no object, and records their objects. Returns the uploaded bytes.
/// Errors: those of the store, of `save` and of local_file.h
///         kInternal  also if a local file has changed since its first upload
[[nodiscard]] absl::StatusOr<uint64_t> UploadChunks(const ChunkUpload& upload,
                                                    std::vector<SnapshotFile>* files);

}  // namespace paxledger::backup
