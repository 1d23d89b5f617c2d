#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "backup/format/age.h"
#include "backup/format/listing.h"
#include "base/bytes.h"
#include "base/digest.h"

/// The description of a snapshot: the files of a closed database that holds all shards at one journal position.
/// Format:  docs/internals/backup-snapshots.md
namespace paxledger::backup {

inline constexpr uint64_t kChunkBytesMax = 8 << 20;

/// A part of a file, stored as one object.
struct SnapshotChunk {
  uint64_t bytes = 0;     // in the file
  uint64_t checksum = 0;  // XXH3-64 of those bytes; 0 before the first upload
  Digest object;          // SHA-256 of the stored object, and its name; none if it has to be uploaded
  friend bool operator==(const SnapshotChunk&, const SnapshotChunk&) = default;
};

struct SnapshotFile {
  std::string name;  // relative to the data directory: "FORMAT", or "db/" and a file name
  std::vector<SnapshotChunk> chunks;

  uint64_t bytes() const;
  friend bool operator==(const SnapshotFile&, const SnapshotFile&) = default;
};

struct SnapshotContents {
  std::vector<Digest> states;  // the state digest of each shard
  /// Objects of the history archive that hold history which the snapshot lacks.
  std::vector<std::string> archive_objects;
  friend bool operator==(const SnapshotContents&, const SnapshotContents&) = default;
};

struct SnapshotManifest {
  std::string cluster_id;
  int64_t created_at_us = 0;
  JournalPosition position;
  SnapshotContents contents;
  std::vector<SnapshotFile> files;
  friend bool operator==(const SnapshotManifest&, const SnapshotManifest&) = default;
};

std::string EncodeManifest(const SnapshotManifest& manifest);
/// Errors: kDataLoss  it is malformed, or names a file outside a data directory
[[nodiscard]] absl::StatusOr<SnapshotManifest> DecodeManifest(std::string_view bytes);

/// The stored object. It is encrypted for each of `keys` and authenticated with it, so someone who has only the
/// public key cannot forge it.
std::string EncryptManifest(const SnapshotManifest& manifest, std::span<const Identity> keys);
/// Errors: kPermissionDenied  it was written for other keys
///         kDataLoss          it is damaged, forged, or of a later format
[[nodiscard]] absl::StatusOr<SnapshotManifest> DecryptManifest(std::string_view object,
                                                               std::span<const Identity> identities);

// Parts of the encoding. The readers report malformed input through `in`.
void WritePosition(ByteWriter& out, const JournalPosition& position);
JournalPosition ReadPosition(ByteReader& in);
void WriteSnapshotFiles(ByteWriter& out, const std::vector<SnapshotFile>& files);
std::vector<SnapshotFile> ReadSnapshotFiles(ByteReader& in);

}  // namespace paxledger::backup
