#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "backup/format/age.h"
#include "backup/snapshots/manifest.h"
#include "object_store/object_store.h"

/// The objects that hold the files of snapshots.
/// Format:  docs/internals/backup-snapshots.md
namespace paxledger::backup {

/// Opens another connection to the same store. A `Store` serves only one thread.
using StoreOpener = std::function<absl::StatusOr<std::unique_ptr<ObjectStore>>()>;

std::string ChunkFolder(const std::string& cluster_id);
std::string ChunkName(const std::string& cluster_id, const Digest& object);

/// Compresses `bytes` if that saves enough, and encrypts them. Each call returns a different object.
std::string EncodeChunk(std::string_view bytes, std::span<const Recipient> recipients);
/// Errors: kPermissionDenied  it was written for other keys
///         kDataLoss          it does not hold the bytes that `chunk` describes
[[nodiscard]] absl::StatusOr<std::string> DecodeChunk(std::string_view object, const SnapshotChunk& chunk,
                                                      std::span<const Identity> identities);

/// Downloads, checks and decodes a chunk.
/// Errors: those of the store and of `DecodeChunk`; a missing object is kDataLoss
[[nodiscard]] absl::StatusOr<std::string> FetchChunk(ObjectStore& store, const std::string& cluster_id,
                                                     const SnapshotChunk& chunk,
                                                     std::span<const Identity> identities);

/// Calls `transfer` for each number below `count`, on several threads with a store each. It stops at the first
/// error, and returns it.
[[nodiscard]] absl::Status TransferInParallel(const StoreOpener& open, size_t count,
                                              absl::FunctionRef<absl::Status(ObjectStore&, size_t)> transfer);

}  // namespace paxledger::backup
