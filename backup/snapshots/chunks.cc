#include "backup/snapshots/chunks.h"

#include <zstd.h>

#include <algorithm>
#include <atomic>
#include <future>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "backup/format/journal_feed.h"
#include "base/check.h"

namespace paxledger::backup {
namespace {

// Enough to hide the latency of an object store. Each holds up to three copies of a chunk in memory.
constexpr size_t kTransferThreads = 8;
constexpr size_t kSampleBytes = 128 << 10;
constexpr int kZstdLevel = 1;

std::string Compress(std::string_view bytes) {
  std::string frame(ZSTD_compressBound(bytes.size()), '\0');
  const size_t size = ZSTD_compress(frame.data(), frame.size(), bytes.data(), bytes.size(), kZstdLevel);
  Check(ZSTD_isError(size) == 0, "the buffer fits any frame");
  frame.resize(size);
  return frame;
}

/// Many database files are compressed already, and decompressing slows a restore down.
bool IsWorthCompressing(std::string_view bytes) {
  const std::string_view sample = bytes.substr(0, kSampleBytes);
  return Compress(sample).size() < sample.size() / 4 * 3;
}

absl::StatusOr<std::string> GetIntact(ObjectStore& store, const std::string& name, const Digest& hash) {
  absl::StatusOr<std::string> object = GetWithRetries(store, name);
  if (absl::IsNotFound(object.status())) return absl::DataLossError(absl::StrCat(name, " is missing"));
  if (object.ok() && Sha256(*object) != hash) return absl::DataLossError(absl::StrCat(name, " is damaged"));
  return object;
}

}  // namespace

std::string ChunkFolder(const std::string& cluster_id) { return cluster_id + "/snapshots/chunks/"; }

std::string ChunkName(const std::string& cluster_id, const Digest& object) {
  return ChunkFolder(cluster_id) + object.hex();
}

std::string EncodeChunk(std::string_view bytes, std::span<const Recipient> recipients) {
  if (IsWorthCompressing(bytes)) {
    // A reader recognises a compressed chunk by its length.
    const std::string frame = Compress(bytes);
    if (frame.size() < bytes.size()) return Encrypt(frame, recipients);
  }
  return Encrypt(bytes, recipients);
}

absl::StatusOr<std::string> DecodeChunk(std::string_view object, const SnapshotChunk& chunk,
                                        std::span<const Identity> identities) {
  absl::StatusOr<std::string> bytes = Decrypt(object, identities);
  if (!bytes.ok()) return bytes;
  if (bytes->size() < chunk.bytes) {
    std::string plain(chunk.bytes, '\0');
    if (ZSTD_decompress(plain.data(), plain.size(), bytes->data(), bytes->size()) != plain.size())
      return absl::DataLossError("the chunk cannot be decompressed");
    *bytes = std::move(plain);
  }
  if (bytes->size() != chunk.bytes || Checksum64(*bytes) != chunk.checksum)
    return absl::DataLossError("the chunk does not match its checksum");
  return bytes;
}

absl::StatusOr<std::string> FetchChunk(ObjectStore& store, const std::string& cluster_id,
                                       const SnapshotChunk& chunk, std::span<const Identity> identities) {
  const std::string name = ChunkName(cluster_id, chunk.object);
  absl::StatusOr<std::string> object =
      ReadOriginal(store, name, [&] { return GetIntact(store, name, chunk.object); });
  if (!object.ok()) return object;
  absl::StatusOr<std::string> bytes = DecodeChunk(*object, chunk, identities);
  if (!bytes.ok())
    return absl::Status(bytes.status().code(), absl::StrCat(name, ": ", bytes.status().message()));
  return bytes;
}

absl::Status TransferInParallel(const StoreOpener& open, size_t count,
                                absl::FunctionRef<absl::Status(ObjectStore&, size_t)> transfer) {
  std::vector<std::unique_ptr<ObjectStore>> stores;
  while (stores.size() < std::min(count, kTransferThreads)) {
    absl::StatusOr<std::unique_ptr<ObjectStore>> store = open();
    if (!store.ok()) return store.status();
    stores.push_back(*std::move(store));
  }
  std::atomic<size_t> next{0};
  const auto work = [&](ObjectStore* store) {
    for (size_t number = next++; number < count; number = next++) {
      absl::Status status = transfer(*store, number);
      if (status.ok()) continue;
      next = count;
      return status;
    }
    return absl::OkStatus();
  };
  std::vector<std::future<absl::Status>> workers;
  for (const std::unique_ptr<ObjectStore>& store : stores)
    workers.push_back(std::async(std::launch::async, work, store.get()));
  absl::Status status;
  for (std::future<absl::Status>& worker : workers) status.Update(worker.get());
  return status;
}

}  // namespace paxledger::backup
