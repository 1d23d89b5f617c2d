#include "base/text/text_file.h"

#include <cerrno>
#include <cstring>
#include <fstream>
#include <sstream>
#include <utility>

#include "absl/strings/str_cat.h"

namespace paxledger {

absl::StatusOr<std::string> ReadTextFile(const std::string& path) {
  errno = 0;
  std::ifstream file(path, std::ios::binary);
  std::ostringstream text;
  if (file) text << file.rdbuf();
  if (file && text) return std::move(text).str();
  std::string what = absl::StrCat(path, ": ", errno != 0 ? std::strerror(errno) : "cannot be read");
  if (errno == ENOENT) return absl::NotFoundError(what);
  if (errno == EACCES) return absl::PermissionDeniedError(what);
  return absl::UnavailableError(what);
}

}  // namespace paxledger
