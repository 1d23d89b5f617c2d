#include "replication/store/tmpfs_memory.h"

#include <fcntl.h>
#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <string_view>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "base/log.h"

namespace paxledger {
namespace {

constexpr std::string_view kHead = "paxmem 1";
constexpr size_t kBytes = kHead.size() + 3 * sizeof(uint64_t);

/// Made where it was missing, ours alone, and in memory.
bool IsUsable(const std::string& folder) {
  if (::mkdir(folder.c_str(), 0700) != 0 && errno != EEXIST) return false;
  struct stat found{};
  if (::lstat(folder.c_str(), &found) != 0 || !S_ISDIR(found.st_mode)) return false;
  struct statfs system{};
  if (::statfs(folder.c_str(), &system) != 0) return false;
  const auto type = static_cast<unsigned long>(system.f_type);
  return (type == TMPFS_MAGIC || type == RAMFS_MAGIC) && ::access(folder.c_str(), W_OK | X_OK) == 0;
}

std::string Encode(const DiskWrite& write) {
  std::string bytes(kHead);
  ByteWriter out(&bytes);
  out.U64(write.process.value);
  out.U64(write.number);
  out.U64(Checksum64(bytes));
  return bytes;
}

}  // namespace

TmpfsMemory::TmpfsMemory(const std::vector<std::string>& folders, const std::string& name) {
  for (const std::string& folder : folders) {
    if (!IsUsable(folder)) continue;
    path_ = absl::StrCat(folder, "/", name);
    return;
  }
  Log(LogLevel::kWarn, "disk",
      "no usable tmpfs folder to record the last disk write: after each start, this node waits for all other "
      "nodes to respond. Set memory_dir to a folder on a tmpfs");
}

TmpfsMemory::~TmpfsMemory() {
  if (fd_ >= 0) ::close(fd_);
}

std::vector<std::string> TmpfsMemory::UsualFolders() {
  return {"/run/paxledger", absl::StrCat("/dev/shm/paxledger-", ::geteuid())};
}

std::optional<DiskWrite> TmpfsMemory::Read() {
  if (path_.empty()) return std::nullopt;
  const int fd = ::open(path_.c_str(), O_RDONLY | O_NOFOLLOW | O_CLOEXEC);
  if (fd < 0) return std::nullopt;
  struct stat found{};
  std::array<char, kBytes + 1> bytes{};
  const bool ours = ::fstat(fd, &found) == 0 && found.st_uid == ::geteuid();
  const ssize_t read = ::read(fd, bytes.data(), bytes.size());
  ::close(fd);
  if (!ours || read != static_cast<ssize_t>(kBytes)) return std::nullopt;
  const std::string_view all(bytes.data(), kBytes);
  ByteReader in(all.substr(kHead.size()));
  DiskWrite write;
  write.process = Incarnation{in.U64()};
  write.number = in.U64();
  return Encode(write) == all ? std::optional(write) : std::nullopt;
}

void TmpfsMemory::Make(const DiskWrite& write) {
  if (path_.empty()) return;
  Forget();
  fd_ = ::open(path_.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0600);
  last_ = write;
  Write();
}

void TmpfsMemory::Note(uint64_t number) {
  if (fd_ < 0) return;
  last_.number = number;
  Write();
}

// A process that is killed has written all of it or nothing: it is less than a page.
void TmpfsMemory::Write() {
  const std::string bytes = Encode(last_);
  if (fd_ >= 0 && ::pwrite(fd_, bytes.data(), bytes.size(), 0) == static_cast<ssize_t>(bytes.size())) return;
  const int error = errno;
  Forget();
  Log(LogLevel::kWarn, "disk",
      "cannot record the last disk write in memory_dir: at its next start, this node will wait for all other "
      "nodes to respond")
      .With("file", path_)
      .With("error", std::strerror(error));
}

void TmpfsMemory::Forget() {
  if (fd_ >= 0) ::close(fd_);
  fd_ = -1;
  if (!path_.empty()) ::unlink(path_.c_str());
}

}  // namespace paxledger
