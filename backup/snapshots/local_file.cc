#include "backup/snapshots/local_file.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <system_error>

#include "absl/strings/str_cat.h"
#include "base/durable_file.h"

namespace paxledger::backup {
namespace {

constexpr mode_t kDataFileMode = 0640;
constexpr mode_t kDataFolderMode = 0750;

absl::Status FileError(const char* action, const std::string& path, int error) {
  const std::string text =
      absl::StrCat("cannot ", action, " ", path, ": ", std::generic_category().message(error));
  return error == ENOSPC || error == EDQUOT ? absl::ResourceExhaustedError(text) : absl::InternalError(text);
}

class OpenFile {
 public:
  OpenFile(const std::string& path, int flags)
      : fd_(::open(path.c_str(), flags | O_CLOEXEC, kDataFileMode)) {}
  ~OpenFile() {
    if (fd_ >= 0) ::close(fd_);
  }
  OpenFile(const OpenFile&) = delete;
  OpenFile& operator=(const OpenFile&) = delete;
  int fd() const { return fd_; }

 private:
  int fd_;
};

bool IsNeededFile(std::string_view name) {
  return IsImmutableFile(name) || name.ends_with(".log") || name.starts_with("MANIFEST-") ||
         name == "CURRENT";
}

}  // namespace

bool IsImmutableFile(std::string_view name) { return name.ends_with(".sst") || name.ends_with(".blob"); }

absl::StatusOr<std::vector<DataFile>> ListDataFiles(const std::string& data_dir) {
  std::error_code error;
  std::vector<DataFile> files = {{"FORMAT", std::filesystem::file_size(data_dir + "/FORMAT", error)}};
  if (error) return FileError("read", data_dir + "/FORMAT", error.value());
  for (std::filesystem::directory_iterator entry(data_dir + "/db", error), end; !error && entry != end;
       entry.increment(error)) {
    const std::string name = entry->path().filename().string();
    if (IsNeededFile(name)) files.push_back({"db/" + name, entry->file_size(error)});
    if (error) break;
  }
  if (error) return FileError("list", data_dir + "/db", error.value());
  std::ranges::sort(files, {}, &DataFile::name);
  return files;
}

absl::Status CloneDataFiles(const std::string& from, const std::string& to) {
  const absl::StatusOr<std::vector<DataFile>> files = ListDataFiles(from);
  if (!files.ok()) return files.status();
  for (const std::string& folder : {to, to + "/db"}) {
    if (absl::Status made = MakeFolder(folder, kDataFolderMode); !made.ok()) return made;
  }
  for (const DataFile& file : *files) {
    const std::string source = absl::StrCat(from, "/", file.name);
    const std::string target = absl::StrCat(to, "/", file.name);
    if (IsImmutableFile(file.name)) {
      if (::link(source.c_str(), target.c_str()) != 0)
        return FileError("create a hard link to", source, errno);
      continue;
    }
    std::error_code error;
    std::filesystem::copy_file(source, target, error);
    if (error) return FileError("copy", source, error.value());
    if (absl::Status synced = SyncFile(target); !synced.ok()) return synced;
  }
  return SyncFolder(to + "/db");
}

absl::StatusOr<std::string> ReadFileRange(const std::string& path, uint64_t offset, uint64_t bytes) {
  const OpenFile file(path, O_RDONLY);
  if (file.fd() < 0) return FileError("open", path, errno);
  std::string content(bytes, '\0');
  for (size_t done = 0; done < bytes;) {
    const ssize_t count =
        ::pread(file.fd(), content.data() + done, bytes - done, static_cast<off_t>(offset + done));
    if (count <= 0) return FileError("read", path, count == 0 ? ENODATA : errno);
    done += static_cast<size_t>(count);
  }
  return content;
}

absl::Status WriteFileRange(const std::string& path, uint64_t offset, std::string_view bytes) {
  const OpenFile file(path, O_WRONLY | O_CREAT);
  if (file.fd() < 0) return FileError("create", path, errno);
  for (size_t done = 0; done < bytes.size();) {
    const ssize_t count =
        ::pwrite(file.fd(), bytes.data() + done, bytes.size() - done, static_cast<off_t>(offset + done));
    if (count <= 0) return FileError("write", path, errno);
    done += static_cast<size_t>(count);
  }
  // Only a hint: the disk starts to write while the next chunks arrive.
  (void)::sync_file_range(file.fd(), static_cast<off_t>(offset), static_cast<off_t>(bytes.size()),
                          SYNC_FILE_RANGE_WRITE);
  return absl::OkStatus();
}

absl::Status SyncFile(const std::string& path) {
  const OpenFile file(path, O_WRONLY | O_CREAT);
  if (file.fd() < 0 || ::fsync(file.fd()) != 0) return FileError("sync", path, errno);
  return absl::OkStatus();
}

}  // namespace paxledger::backup
