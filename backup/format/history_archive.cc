#include "backup/format/history_archive.h"

#include <algorithm>
#include <map>

#include "base/status/cause.h"
#include "cluster/json_document.h"
#include "txn/segments/segment_format.h"

namespace paxledger::backup {

absl::StatusOr<HistoryArchive> OpenHistoryArchive(const std::string& url, const std::string& key_path,
                                                  StoreUse use) {
  const absl::StatusOr<std::string> text = ReadTextFile(key_path);
  if (!text.ok()) return absl::InvalidArgumentError(text.status().message());
  absl::StatusOr<ArchiveKeys> keys = ParseArchiveKeys(*text);
  if (!keys.ok()) return WithContext(key_path, keys.status());
  absl::StatusOr<std::unique_ptr<ObjectStore>> store = OpenStore(url, use);
  if (!store.ok()) return store.status();
  return HistoryArchive{*std::move(store), *std::move(keys)};
}

absl::Status CheckArchiveObjects(const HistoryArchive& archive, const std::vector<std::string>& objects,
                                 uint64_t turn) {
  constexpr size_t kReadMax = 64;
  const size_t count = std::min(kReadMax, objects.size());
  for (size_t i = 0; i < count; ++i) {
    const std::string& name = objects[(turn + i * objects.size() / count) % objects.size()];
    const absl::Status read = FetchNamedSegment(*archive.store, name, archive.keys).status();
    if (!read.ok()) return WithContext(name + " cannot be read", read);
  }
  if (count == objects.size()) return absl::OkStatus();

  std::map<std::string, std::vector<std::string>> by_folder;
  for (const std::string& name : objects) by_folder[name.substr(0, name.rfind('/'))].push_back(name);
  for (auto& [folder, names] : by_folder) {
    std::ranges::sort(names);
    const absl::StatusOr<std::vector<StoredObject>> found = archive.store->Find(names);
    if (absl::IsPermissionDenied(found.status()))
      break;  // older instructions did not ask for the right to list
    if (!found.ok()) return found.status();
    const auto missing = std::ranges::mismatch(names, *found, {}, {}, &StoredObject::name).in1;
    if (missing != names.end()) return absl::DataLossError(*missing + " is missing");
  }
  return absl::OkStatus();
}

}  // namespace paxledger::backup
