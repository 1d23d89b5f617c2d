#include "base/tzdata_version.h"

#include <algorithm>
#include <cstdlib>
#include <fstream>

#include "absl/strings/ascii.h"
#include "absl/strings/strip.h"

namespace paxledger {
namespace {

/// Four digits of the year, then lower-case letters.
bool IsTzdataVersion(absl::string_view text) {
  return text.size() >= 5 && text.size() <= 8 &&
         std::ranges::all_of(text.substr(0, 4), absl::ascii_isdigit) &&
         std::ranges::all_of(text.substr(4), absl::ascii_islower);
}

std::string ReadTzdataVersion() {
  // Abseil loads the zones from the same folder.
  const char* chosen = std::getenv("TZDIR");
  const std::string folder = chosen != nullptr && *chosen != '\0' ? chosen : "/usr/share/zoneinfo";
  for (const char* name : {"/tzdata.zi", "/+VERSION"}) {
    std::ifstream file(folder + name);
    std::string line;
    std::getline(file, line);
    const absl::string_view version = absl::StripPrefix(line, "# version ");
    const absl::string_view release = version.substr(0, version.find('-'));  // distributions add a suffix
    if (IsTzdataVersion(release)) return std::string(release);
  }
  return "";
}

}  // namespace

const std::string& TzdataVersion() {
  static const std::string version = ReadTzdataVersion();
  return version;
}

}  // namespace paxledger
