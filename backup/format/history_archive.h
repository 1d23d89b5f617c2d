#pragma once

#include <memory>
#include <string>
#include <vector>

#include "object_store/object_store.h"
#include "txn/segments/archive_options.h"

namespace paxledger::backup {

/// A cluster's archive (docs/operating/archive.md), as a tool opens it.
struct HistoryArchive {
  std::unique_ptr<ObjectStore> store;
  ArchiveKeys keys;
};

/// Errors: kInvalidArgument  the URL is wrong, or the key file cannot be used
[[nodiscard]] absl::StatusOr<HistoryArchive> OpenHistoryArchive(const std::string& url,
                                                                const std::string& key_path,
                                                                StoreUse use = StoreUse::kSalvage);

/// Checks that all objects exist, and reads 64 of them in full, so that its time hardly grows with the history. `turn` chooses those.
/// Errors: those of the store, and kDataLoss; the message names the object
[[nodiscard]] absl::Status CheckArchiveObjects(const HistoryArchive& archive,
                                               const std::vector<std::string>& objects, uint64_t turn);

}  // namespace paxledger::backup
