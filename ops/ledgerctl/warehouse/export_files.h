#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "ops/backup/stores/store.h"

/// The names and the compression of an export's files, for its writer and its verifier.
namespace paxledger::warehouse {

/// As `backup::OpenStore`. It also takes a relative path, and reads the current version of each S3 object, as other programs do.
[[nodiscard]] absl::StatusOr<std::unique_ptr<backup::Store>> OpenExportStore(std::string_view url);
/// Empty if `url` is not a folder.
std::string FolderOfUrl(std::string_view url);

std::string ManifestName(uint64_t window);
/// The highest number of a manifest; 0 if there is none.
[[nodiscard]] absl::StatusOr<uint64_t> LastManifestNumber(backup::Store& store);
/// The beginning of the name of a window's file: "transfers/day=2026-03-31/000000000007-".
std::string FilePrefix(std::string_view table, std::string_view day, uint64_t window);

[[nodiscard]] absl::StatusOr<std::string> Compress(std::string_view text);
/// Calls `visit` with each line of a compressed file, until it fails.
/// Errors: kDataLoss  the file is damaged; those of `visit`
[[nodiscard]] absl::Status ForEachLine(std::string_view compressed,
                                       const std::function<absl::Status(std::string_view)>& visit);

}  // namespace paxledger::warehouse
