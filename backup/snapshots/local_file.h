#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"

/// The files of a closed data directory.
/// Threads: any.
/// Errors:  kResourceExhausted  no space
///          kInternal           the file system refused
namespace paxledger::backup {

struct DataFile {
  std::string name;  // relative to the data directory
  uint64_t bytes = 0;
};

/// The files that a copy of the database needs, sorted by name.
[[nodiscard]] absl::StatusOr<std::vector<DataFile>> ListDataFiles(const std::string& data_dir);
/// True for files that RocksDB never changes, and whose names it never reuses.
bool IsImmutableFile(std::string_view name);
/// Creates the folder `to` with the database of `from`. Immutable files become hard links.
[[nodiscard]] absl::Status CloneDataFiles(const std::string& from, const std::string& to);

[[nodiscard]] absl::StatusOr<std::string> ReadFileRange(const std::string& path, uint64_t offset,
                                                        uint64_t bytes);
/// Creates the file if it is missing. The bytes are durable after `SyncFile`.
[[nodiscard]] absl::Status WriteFileRange(const std::string& path, uint64_t offset, std::string_view bytes);
/// Creates the file if it is missing.
[[nodiscard]] absl::Status SyncFile(const std::string& path);

}  // namespace paxledger::backup
