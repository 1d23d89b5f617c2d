#include "replication/store/data_directory.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <string_view>
#include <system_error>
#include <utility>

#include "absl/status/status.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/strip.h"
#include "base/durable_file.h"
#include "base/level.h"

namespace paxledger {
namespace {

namespace fs = std::filesystem;
constexpr char kFormatHead[] = "paxledger-data ";
constexpr int kFormatMax = DataDirectory::kFormat + static_cast<int>(kLevelMax) - 1;

absl::Status Failed(std::string_view what, const std::string& path, int error) {
  std::string text = absl::StrCat("data directory: cannot ", absl::string_view(what.data(), what.size()), " ",
                                  path, ": ", std::strerror(error));
  bool no_room = error == ENOSPC || error == EDQUOT;
  return no_room ? absl::ResourceExhaustedError(text) : absl::InternalError(text);
}

absl::Status WriteFormat(const std::string& path, int format) {
  return ReplaceFile(path + "/FORMAT", absl::StrCat(kFormatHead, format, "\n"), 0640);
}

/// The level of the folder.
absl::StatusOr<uint32_t> CheckFormat(const std::string& path) {
  std::string file = path + "/FORMAT";
  std::ifstream in(file);
  std::string line;
  if (!in.is_open()) {
    std::error_code error;
    if (fs::exists(path + "/db", error)) {
      return absl::FailedPreconditionError(absl::StrCat(
          "data directory ", path,
          " contains a database but no FORMAT file: it is damaged, or is not a PaxLedger data directory. "
          "Check data_dir. If it is right, move its contents away and run ledgerd rejoin --config FILE"));
    }
    // Durable under its name before there is anything to describe.
    if (absl::Status named = WriteFormat(path, DataDirectory::kFormat); !named.ok()) return named;
    return 1;
  }
  std::getline(in, line);
  absl::string_view version = line;
  int found = 0;
  if (!absl::ConsumePrefix(&version, kFormatHead) || !absl::SimpleAtoi(version, &found) || found < 1) {
    return absl::DataLossError(absl::StrCat(file, " is damaged: it does not name a format"));
  }
  if (found > kFormatMax) {
    return absl::FailedPreconditionError(absl::StrCat("data directory ", path, " has format ", found,
                                                      "; this release supports formats up to ", kFormatMax,
                                                      ": run a newer release"));
  }
  if (found < DataDirectory::kFormat) {
    return absl::FailedPreconditionError(
        absl::StrCat("data directory ", path, " has format ", found,
                     " from an early development version; this release supports ",
                     "nothing older than format ", DataDirectory::kFormat, ": create a new cluster"));
  }
  return static_cast<uint32_t>(found - DataDirectory::kFormat + 1);
}

/// Files here were never ingested, or are the second name of one that was.
absl::Status EmptyIngest(const std::string& path) {
  absl::Status made = MakeFolder(path, 0750);
  if (!made.ok()) return made;
  std::error_code error;
  for (const fs::directory_entry& entry : fs::directory_iterator(path, error)) {
    std::error_code removed;
    fs::remove(entry.path(), removed);
    if (removed) return Failed("remove", entry.path().string(), removed.value());
  }
  return error ? Failed("list", path, error.value()) : absl::OkStatus();
}

}  // namespace

absl::StatusOr<std::unique_ptr<DataDirectory>> DataDirectory::Open(std::string path) {
  absl::Status status = MakeFolder(path, 0750);
  if (!status.ok()) return status;
  std::string lock = path + "/LOCK";
  int fd = ::open(lock.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0640);
  if (fd < 0) return Failed("open", lock, errno);
  if (::flock(fd, LOCK_EX | LOCK_NB) != 0) {
    int error = errno;
    ::close(fd);
    if (error == EWOULDBLOCK) {
      return absl::UnavailableError(absl::StrCat("data directory is in use by another process: ", path));
    }
    return Failed("lock", lock, error);
  }
  std::unique_ptr<DataDirectory> directory(new DataDirectory(std::move(path), fd));
  absl::StatusOr<uint32_t> level = CheckFormat(directory->path_);
  if (!level.ok()) return level.status();
  directory->level_ = *level;
  status = EmptyIngest(directory->ingest());
  if (!status.ok()) return status;
  return directory;
}

absl::Status DataDirectory::RaiseLevel(uint32_t level) {
  if (level <= level_) return absl::OkStatus();
  absl::Status named = WriteFormat(path_, kFormat + static_cast<int>(level) - 1);
  if (named.ok()) level_ = level;
  return named;
}

DataDirectory::~DataDirectory() { ::close(lock_fd_); }

}  // namespace paxledger
