#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "object_store/object_store.h"
#include "warehouse/destinations/compression.h"

/// Names, writes and reads an export's files, for its writer and its verifier.
namespace paxledger::warehouse {

/// As `OpenStore`. It also takes a relative path, and reads the current version of each S3 object, as other programs do.
[[nodiscard]] absl::StatusOr<std::unique_ptr<ObjectStore>> OpenExportStore(std::string_view url);
/// Empty if `url` is not a folder.
std::string FolderOfUrl(std::string_view url);

std::string ManifestName(uint64_t window);
/// The highest number of a manifest; 0 if there is none.
[[nodiscard]] absl::StatusOr<uint64_t> LastManifestNumber(ObjectStore& store);
/// The beginning of the name of a window's file: "transfers/day=2026-03-31/000000000007-".
std::string FilePrefix(std::string_view table, std::string_view day, uint64_t window);

struct RowFile {
  std::string_view table;
  std::string prefix;  // of its name
  std::string_view text;
  Compression compression = Compression::kZstd;
};
/// Stores it, and adds it to the `files` of a manifest.
[[nodiscard]] absl::Status PutRowFile(ObjectStore& store, const RowFile& file, boost::json::array* files);
/// Visits the rows of the table's files that `manifest` lists.
/// Errors: kDataLoss  a file is missing, or is not as the manifest says; those of `visit` and the store
[[nodiscard]] absl::Status ReadRows(ObjectStore& store, const boost::json::object& manifest,
                                    std::string_view table, const LineVisitor& visit);
/// Removes the files from the prefix `first` to the prefix `last` that `manifest` does not list, as far as the store allows it.
void RemoveUnlisted(ObjectStore& store, const std::string& first, const std::string& last,
                    const boost::json::object& manifest);
/// Makes a missing or damaged file a kDataLoss with its name.
absl::Status InFile(const std::string& name, const absl::Status& status);

}  // namespace paxledger::warehouse
