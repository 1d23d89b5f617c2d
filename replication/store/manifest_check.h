#pragma once

#include <string>

#include "absl/status/status.h"

namespace rocksdb {
class DB;
}

/// RocksDB takes a truncated manifest for an interrupted write, and deletes the files that the lost part named. So a node notes the size.
/// Format:  docs/internals/formats.md#data-directory
namespace paxledger {

class ManifestNote {
 public:
  /// Best effort, and not synced: an old or unreadable note only checks less.
  void Update(rocksdb::DB& db);

 private:
  std::string written_;
};

/// Call this before RocksDB opens the folder `database`.
/// Errors: kDataLoss  the manifest is shorter than it was, or the file that names it is missing
[[nodiscard]] absl::Status CheckManifest(const std::string& database);

}  // namespace paxledger
