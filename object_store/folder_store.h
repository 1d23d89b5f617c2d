#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "object_store/object_store.h"

namespace paxledger::object_store {

/// A folder: of another disk, or mounted from another machine.
class FolderStore : public ObjectStore {
 public:
  /// The folder is there.
  explicit FolderStore(std::string path) : path_(std::move(path)) {}
  absl::Status Put(const std::string& name, std::string_view bytes) override;
  absl::Status Create(const std::string& name, std::string_view bytes) override;
  absl::StatusOr<std::string> Get(const std::string& name) override;
  absl::StatusOr<std::string> GetStart(const std::string& name, size_t bytes) override;
  absl::StatusOr<std::string> GetRange(const std::string& name, uint64_t offset, size_t bytes) override;
  absl::StatusOr<std::vector<StoredObject>> List(const std::string& prefix) override;
  absl::Status Remove(const std::string& name) override;
  absl::StatusOr<FolderListing> ListFolder(const std::string& folder, size_t objects_max) override;
  absl::StatusOr<std::vector<StoredObject>> Find(const std::vector<std::string>& names) override;

 private:
  /// Creates the folders that lead to the file `path`.
  absl::Status MakeFolders(const std::string& path) const;
  /// The error for a file that does not exist. It is kUnavailable if the whole store is gone or empty.
  absl::Status Missing(const std::string& path) const;
  /// Appends the object to `objects` if it exists.
  absl::Status AddIfPresent(const std::string& name, std::vector<StoredObject>* objects) const;

  std::string path_;
};

}  // namespace paxledger::object_store
