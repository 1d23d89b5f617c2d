#include "object_store/object_store.h"

#include <algorithm>
#include <set>
#include <utility>

namespace paxledger {

absl::StatusOr<std::string> ObjectStore::GetRange(const std::string& name, uint64_t offset, size_t bytes) {
  absl::StatusOr<std::string> start = GetStart(name, offset + bytes);
  if (start.ok()) start->erase(0, offset);
  return start;
}

absl::StatusOr<FolderListing> ObjectStore::ListFolder(const std::string& folder, size_t objects_max) {
  absl::StatusOr<std::vector<StoredObject>> objects = List(folder);
  if (!objects.ok()) return objects.status();
  FolderListing listing;
  std::set<std::string> folders;
  for (StoredObject& object : *objects) {
    const size_t slash = object.name.find('/', folder.size());
    if (slash != std::string::npos) {
      folders.insert(object.name.substr(folder.size(), slash - folder.size()));
    } else if (listing.objects.size() < objects_max) {
      listing.objects.push_back(std::move(object));
    }
  }
  listing.folders.assign(folders.begin(), folders.end());
  return listing;
}

absl::StatusOr<std::vector<StoredObject>> ObjectStore::Find(const std::vector<std::string>& names) {
  if (names.empty()) return std::vector<StoredObject>{};
  absl::StatusOr<std::vector<StoredObject>> objects =
      List(names.front().substr(0, names.front().rfind('/') + 1));
  if (!objects.ok()) return objects;
  std::erase_if(*objects, [&](const StoredObject& object) {
    return !std::binary_search(names.begin(), names.end(), object.name);
  });
  return objects;
}

}  // namespace paxledger
