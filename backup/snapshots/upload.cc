#include "backup/snapshots/upload.h"

#include <algorithm>
#include <atomic>
#include <utility>

#include "absl/strings/str_cat.h"
#include "backup/format/journal_feed.h"
#include "backup/snapshots/local_file.h"

namespace paxledger::backup {
namespace {

struct ChunkSource {
  const SnapshotFile* file;
  SnapshotChunk* chunk;
  uint64_t offset;
};

/// Returns the size of the object.
absl::StatusOr<uint64_t> UploadChunk(ObjectStore& store, const ChunkUpload& upload, const ChunkSource& source,
                                     const std::vector<Recipient>& recipients) {
  const std::string path = absl::StrCat(upload.data_dir, "/", source.file->name);
  const absl::StatusOr<std::string> bytes = ReadFileRange(path, source.offset, source.chunk->bytes);
  if (!bytes.ok()) return bytes.status();
  const uint64_t checksum = Checksum64(*bytes);
  if (source.chunk->checksum != 0 && source.chunk->checksum != checksum)
    return absl::InternalError(absl::StrCat(path, " has changed since it was first uploaded"));
  const std::string object = EncodeChunk(*bytes, recipients);
  const Digest hash = Sha256(object);
  if (absl::Status put = store.Put(ChunkName(upload.cluster_id, hash), object); !put.ok()) return put;
  source.chunk->checksum = checksum;
  source.chunk->object = hash;
  return object.size();
}

}  // namespace

absl::StatusOr<std::vector<Identity>> CurrentKeys(ObjectStore& store, const BackupListing& listing,
                                                  const std::vector<Identity>& identities) {
  const WriterView* newest = nullptr;
  for (const WriterView& writer : listing.writers) {
    if (writer.slices.empty()) continue;
    if (newest == nullptr || writer.newest.slice.made_at_us >= newest->newest.slice.made_at_us)
      newest = &writer;
  }
  if (identities.size() == 1 || newest == nullptr) return identities;
  // All slices of a writer have the same recipients.
  const SliceObject& last = newest->slices.back();
  const std::string name = SliceName(listing.cluster_id, newest->writer, last.first, last.last);
  const absl::StatusOr<std::string> object = GetWithRetries(store, name);
  if (!object.ok()) return object.status();
  const absl::StatusOr<std::vector<std::string_view>> slices = SplitObject(*object);
  if (!slices.ok()) return slices.status();
  std::vector<Identity> keys;
  for (const Identity& identity : identities) {
    if (!slices->empty() && OpenSlice(slices->back(), {&identity, 1}).ok()) keys.push_back(identity);
  }
  if (keys.empty()) return absl::PermissionDeniedError(absl::StrCat("none of the keys decrypts ", name));
  return keys;
}

absl::StatusOr<std::vector<SnapshotFile>> PlanSnapshotFiles(const std::string& data_dir,
                                                            const std::vector<SnapshotFile>& earlier) {
  const absl::StatusOr<std::vector<DataFile>> found = ListDataFiles(data_dir);
  if (!found.ok()) return found.status();
  std::vector<SnapshotFile> files;
  for (const DataFile& file : *found) {
    const auto known = std::ranges::lower_bound(earlier, file.name, {}, &SnapshotFile::name);
    if (IsImmutableFile(file.name) && known != earlier.end() && known->name == file.name) {
      if (known->bytes() != file.bytes)
        return absl::InternalError(
            absl::StrCat(data_dir, "/", file.name, " has changed since it was first uploaded"));
      files.push_back(*known);
      continue;
    }
    SnapshotFile& added = files.emplace_back(SnapshotFile{file.name, {}});
    for (uint64_t offset = 0; offset < file.bytes; offset += kChunkBytesMax)
      added.chunks.push_back({std::min(kChunkBytesMax, file.bytes - offset), 0, Digest{}});
  }
  return files;
}

absl::StatusOr<uint64_t> UploadChunks(const ChunkUpload& upload, std::vector<SnapshotFile>* files) {
  std::vector<ChunkSource> sources;
  for (SnapshotFile& file : *files) {
    uint64_t offset = 0;
    for (SnapshotChunk& chunk : file.chunks) {
      if (chunk.object.none()) sources.push_back({&file, &chunk, offset});
      offset += chunk.bytes;
    }
  }
  std::vector<Recipient> recipients;
  for (const Identity& key : upload.keys) recipients.push_back(key.recipient());
  std::atomic<uint64_t> uploaded{0};
  for (size_t first = 0; first < sources.size(); first += upload.chunks_per_batch) {
    const size_t count = std::min(upload.chunks_per_batch, sources.size() - first);
    absl::Status status = TransferInParallel(upload.open, count, [&](ObjectStore& store, size_t number) {
      const absl::StatusOr<uint64_t> bytes = UploadChunk(store, upload, sources[first + number], recipients);
      uploaded += bytes.value_or(0);
      return bytes.status();
    });
    status.Update(upload.save());
    if (!status.ok()) return status;
  }
  return uploaded.load();
}

}  // namespace paxledger::backup
