#include "object_store/folder_store.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <random>
#include <system_error>
#include <utility>

#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "base/durable_file.h"
#include "base/text/text_file.h"

namespace paxledger::object_store {
namespace fs = std::filesystem;
namespace {

constexpr mode_t kFileMode = 0640;
constexpr mode_t kFolderMode = 0750;
constexpr absl::string_view kUnfinished = ".new";  // as base/durable_file.h writes

absl::Status Failed(absl::string_view what, const std::string& path, const std::error_code& error) {
  const std::string text = absl::StrCat("cannot ", what, " ", path, ": ", error.message());
  return error == std::errc::permission_denied ? absl::PermissionDeniedError(text)
                                               : absl::UnavailableError(text);
}

/// A full disk is one that may have room later.
absl::Status Later(const absl::Status& status) {
  return status.ok() ? status : absl::UnavailableError(status.message());
}

}  // namespace

absl::Status FolderStore::MakeFolders(const std::string& path) const {
  // Not the folder of the store itself: where a disk is no longer mounted, its place stays empty.
  for (size_t slash = path.find('/', path_.size() + 1); slash != std::string::npos;
       slash = path.find('/', slash + 1)) {
    const std::string folder = path.substr(0, slash);
    std::error_code ignored;
    if (fs::is_directory(folder, ignored)) continue;
    if (absl::Status made = MakeFolder(folder, kFolderMode); !made.ok()) return Later(made);
  }
  return absl::OkStatus();
}

absl::Status FolderStore::Create(const std::string& name, std::string_view bytes) {
  const std::string path = absl::StrCat(path_, "/", name);
  if (absl::Status made = MakeFolders(path); !made.ok()) return made;
  const std::string draft = absl::StrCat(path, ".", std::random_device()(), kUnfinished);
  const absl::Status written = WriteSynced(draft, bytes, kFileMode);
  // Unlike a rename, a link never replaces a file.
  std::error_code error;
  if (written.ok()) fs::create_hard_link(draft, path, error);
  std::error_code ignored;
  fs::remove(draft, ignored);
  if (!written.ok()) return Later(written);
  if (error && error != std::errc::file_exists) return Failed("link", path, error);
  if (absl::Status synced = SyncFolder(FolderOf(path)); !synced.ok()) return Later(synced);
  const absl::StatusOr<std::string> read = ReadTextFile(path);
  if (!read.ok()) return Later(read.status());
  return *read == bytes
             ? absl::OkStatus()
             : absl::AlreadyExistsError(absl::StrCat(path, " already exists with different content"));
}

absl::Status FolderStore::Put(const std::string& name, std::string_view bytes) {
  const std::string path = absl::StrCat(path_, "/", name);
  if (absl::Status made = MakeFolders(path); !made.ok()) return made;
  // Two nodes may store the same object at once, so each writes a file of its own first.
  const std::string draft = absl::StrCat(path, ".", std::random_device()(), kUnfinished);
  absl::Status written = WriteSynced(draft, bytes, kFileMode);
  if (written.ok()) written = MoveFile(draft, path);
  if (!written.ok()) {
    std::error_code ignored;
    fs::remove(draft, ignored);
    return Later(written);
  }
  const absl::StatusOr<std::string> read = ReadTextFile(path);
  if (!read.ok()) return Later(read.status());
  return *read == bytes ? absl::OkStatus()
                        : absl::UnavailableError(
                              absl::StrCat(path, " was read back with different content than was written"));
}

absl::Status FolderStore::Missing(const std::string& path) const {
  std::error_code error;
  if (fs::is_empty(path_, error) || error)
    return absl::UnavailableError(
        absl::StrCat("the folder ", path_, " is empty or missing: check that its disk is mounted"));
  return absl::NotFoundError(absl::StrCat("there is no file ", path));
}

absl::Status FolderStore::AddIfPresent(const std::string& name, std::vector<StoredObject>* objects) const {
  const std::string path = absl::StrCat(path_, "/", name);
  std::error_code error;
  const uint64_t bytes = fs::file_size(path, error);
  if (!error) objects->push_back({name, bytes});
  // A writer may have removed it since the folder was read.
  const bool absent = error == std::errc::no_such_file_or_directory || error == std::errc::is_a_directory;
  return error && !absent ? Failed("read", path, error) : absl::OkStatus();
}

absl::StatusOr<std::string> FolderStore::Get(const std::string& name) {
  const std::string path = absl::StrCat(path_, "/", name);
  absl::StatusOr<std::string> content = ReadTextFile(path);
  if (absl::IsNotFound(content.status())) return Missing(path);
  // ReadTextFile fails on an empty file, but waiting would not fix that.
  std::error_code error;
  if (absl::IsUnavailable(content.status()) && fs::file_size(path, error) == 0) return std::string();
  return content;
}

absl::StatusOr<std::string> FolderStore::GetStart(const std::string& name, size_t bytes) {
  return GetRange(name, 0, bytes);
}

absl::StatusOr<std::string> FolderStore::GetRange(const std::string& name, uint64_t offset, size_t bytes) {
  const std::string path = absl::StrCat(path_, "/", name);
  std::string start(bytes, '\0');
  std::ifstream file(path, std::ios::binary);
  if (!file) {
    const std::error_code error(errno, std::generic_category());
    return error == std::errc::no_such_file_or_directory ? Missing(path) : Failed("read", path, error);
  }
  file.seekg(static_cast<std::streamoff>(offset));
  file.read(start.data(), static_cast<std::streamsize>(bytes));
  if (file.bad()) return absl::UnavailableError(absl::StrCat(path, " cannot be read"));
  start.resize(static_cast<size_t>(file.gcount()));
  return start;
}

absl::StatusOr<std::vector<StoredObject>> FolderStore::List(const std::string& prefix) {
  std::vector<StoredObject> objects;
  // Only the folder that the prefix names need be read.
  const size_t slash = prefix.rfind('/');
  const std::string folder =
      absl::StrCat(path_, "/", slash == std::string::npos ? "" : prefix.substr(0, slash));
  std::error_code error;
  if (!fs::exists(path_, error)) return absl::UnavailableError(absl::StrCat("there is no folder ", path_));
  if (!fs::exists(folder, error)) return objects;
  fs::recursive_directory_iterator entries(folder, error);
  for (; !error && entries != fs::recursive_directory_iterator(); entries.increment(error)) {
    std::string name = entries->path().lexically_relative(path_).string();
    std::error_code gone;  // another writer may have removed it
    if (!entries->is_regular_file(gone) || !absl::StartsWith(name, prefix) ||
        absl::EndsWith(name, kUnfinished))
      continue;
    const uint64_t bytes = entries->file_size(gone);
    if (!gone) objects.push_back({std::move(name), bytes});
  }
  if (error) return Failed("list", folder, error);
  std::sort(objects.begin(), objects.end(),
            [](const StoredObject& a, const StoredObject& b) { return a.name < b.name; });
  return objects;
}

absl::StatusOr<FolderListing> FolderStore::ListFolder(const std::string& folder, size_t objects_max) {
  const std::string path = absl::StrCat(path_, "/", folder);
  FolderListing listing;
  std::error_code error;
  fs::directory_iterator entries(path, error);
  if (error == std::errc::no_such_file_or_directory) {
    if (fs::exists(path_, error)) return listing;
    return absl::UnavailableError(absl::StrCat("there is no folder ", path_));
  }
  std::vector<std::string> files;
  for (; !error && entries != fs::directory_iterator(); entries.increment(error)) {
    std::string name = entries->path().filename().string();
    // At the root of a disk this folder exists, and only root can read it.
    if (name == "lost+found" || absl::EndsWith(name, kUnfinished)) continue;
    std::error_code ignored;  // AddIfPresent reports it
    (entries->is_directory(ignored) ? listing.folders : files).push_back(std::move(name));
  }
  if (error) return Failed("list", path, error);
  std::sort(listing.folders.begin(), listing.folders.end());
  std::sort(files.begin(), files.end());
  for (const std::string& file : files) {
    if (listing.objects.size() == objects_max) break;
    if (absl::Status added = AddIfPresent(folder + file, &listing.objects); !added.ok()) return added;
  }
  return listing;
}

absl::StatusOr<std::vector<StoredObject>> FolderStore::Find(const std::vector<std::string>& names) {
  std::error_code error;
  if (!fs::exists(path_, error)) return absl::UnavailableError(absl::StrCat("there is no folder ", path_));
  std::vector<StoredObject> objects;
  for (const std::string& name : names) {
    if (absl::Status added = AddIfPresent(name, &objects); !added.ok()) return added;
  }
  return objects;
}

absl::Status FolderStore::Remove(const std::string& name) {
  std::error_code error;
  const std::string path = absl::StrCat(path_, "/", name);
  fs::remove(path, error);
  return error ? Failed("remove", path, error) : absl::OkStatus();
}

}  // namespace paxledger::object_store
