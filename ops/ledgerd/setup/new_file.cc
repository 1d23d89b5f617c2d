#include "ops/ledgerd/setup/new_file.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>

#include "absl/strings/str_cat.h"
#include "base/durable_file.h"

namespace paxledger {
namespace {

bool RenameWithoutReplacing(const std::string& from, const std::string& to) {
  if (::renameat2(AT_FDCWD, from.c_str(), AT_FDCWD, to.c_str(), RENAME_NOREPLACE) == 0) return true;
  if (errno != EINVAL) return false;  // EINVAL: the file system does not support the flag
  return ::link(from.c_str(), to.c_str()) == 0 && ::unlink(from.c_str()) == 0;
}

}  // namespace

absl::Status WriteNewFile(const std::string& path, std::string_view text, mode_t mode) {
  const std::string draft = absl::StrCat(path, ".", ::getpid(), ".new");
  if (WriteSynced(draft, text, mode).ok() && RenameWithoutReplacing(draft, path))
    return SyncFolder(FolderOf(path));
  const int error = errno;
  ::unlink(draft.c_str());
  const std::string message = absl::StrCat(path, ": ", std::strerror(error));
  return error == EEXIST ? absl::AlreadyExistsError(message) : absl::InternalError(message);
}

}  // namespace paxledger
