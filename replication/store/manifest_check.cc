#include "replication/store/manifest_check.h"

#include <filesystem>
#include <fstream>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/digest.h"
#include "rocksdb/db.h"

namespace paxledger {

namespace {

constexpr char kManifestNoteFile[] = "/MANIFEST_SIZE";

uint64_t ManifestNoteChecksum(const std::string& manifest, uint64_t bytes) {
  return Checksum64(absl::StrCat(manifest, " ", bytes));
}

}  // namespace

void ManifestNote::Update(rocksdb::DB& db) {
  std::vector<std::string> files;
  uint64_t synced_bytes = 0;
  if (!db.GetLiveFiles(files, &synced_bytes, /*flush_memtable=*/false).ok()) return;
  for (const std::string& file : files) {
    if (!file.starts_with("/MANIFEST-")) continue;
    const std::string name = file.substr(1);
    std::string note =
        absl::StrCat(name, " ", synced_bytes, " ", ManifestNoteChecksum(name, synced_bytes), "\n");
    if (note != written_ && (std::ofstream(db.GetName() + kManifestNoteFile) << note).flush())
      written_ = std::move(note);
  }
}

absl::Status CheckManifest(const std::string& database) {
  std::string manifest;
  uint64_t bytes = 0;
  uint64_t checksum = 0;
  std::ifstream(database + kManifestNoteFile) >> manifest >> bytes >> checksum;
  if (checksum != ManifestNoteChecksum(manifest, bytes)) return absl::OkStatus();
  std::error_code error;
  if (!std::filesystem::exists(database + "/CURRENT", error) && !error)
    return absl::DataLossError(database + "/CURRENT is missing");
  std::string current;
  std::ifstream(database + "/CURRENT") >> current;
  const std::string path = absl::StrCat(database, "/", manifest);
  const uint64_t found = std::filesystem::file_size(path, error);
  if (error || current != manifest || found >= bytes) return absl::OkStatus();
  return absl::DataLossError(absl::StrCat(path, " is truncated from ", bytes, " to ", found, " bytes"));
}

}  // namespace paxledger
