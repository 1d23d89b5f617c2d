#include "base/time_zones.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <system_error>

#include "absl/strings/ascii.h"
#include "absl/strings/strip.h"

namespace paxledger {
namespace {

// Abseil chooses its folder in the same way.
std::string ZoneFolder() {
  const char* chosen = std::getenv("TZDIR");
  return chosen != nullptr && *chosen != '\0' ? chosen : "/usr/share/zoneinfo";
}

/// Four digits of the year, then lower-case letters.
bool IsTzdataVersion(absl::string_view text) {
  return text.size() >= 5 && text.size() <= 8 &&
         std::ranges::all_of(text.substr(0, 4), absl::ascii_isdigit) &&
         std::ranges::all_of(text.substr(4), absl::ascii_islower);
}

std::string ReadTzdataVersion() {
  const std::string folder = ZoneFolder();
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

/// The target of each link, by its name. A link is a line "L TARGET NAME" (zic(8)).
std::map<std::string, std::string> ReadZoneLinks() {
  std::map<std::string, std::string> targets;
  std::ifstream file(ZoneFolder() + "/tzdata.zi");
  for (std::string line; std::getline(file, line);) {
    if (!line.starts_with('L')) continue;
    std::string keyword;
    std::string target;
    std::string name;
    if (std::istringstream(line) >> keyword >> target >> name) targets[name] = target;
  }
  return targets;
}

/// Abseil remembers every name that it fails to load, so a name without a file must not reach it.
std::optional<absl::TimeZone> LoadZoneFile(const std::string& name) {
  const bool is_built_in = name == "UTC" || name == "UTC0";
  std::error_code absent;
  if (!is_built_in && !std::filesystem::is_regular_file(ZoneFolder() + "/" + name, absent))
    return std::nullopt;
  absl::TimeZone zone;
  return absl::LoadTimeZone(name, &zone) ? std::optional(zone) : std::nullopt;
}

}  // namespace

const std::string& TzdataVersion() {
  static const std::string version = ReadTzdataVersion();
  return version;
}

std::optional<absl::TimeZone> LoadInstalledZone(const std::string& name) {
  constexpr int kLinksMax = 8;  // a link may lead to another one
  const std::string* current = &name;
  for (int followed = 0; followed <= kLinksMax; ++followed) {
    if (const std::optional<absl::TimeZone> zone = LoadZoneFile(*current)) return zone;
    static const std::map<std::string, std::string> targets = ReadZoneLinks();
    const auto link = targets.find(*current);
    if (link == targets.end()) break;
    current = &link->second;
  }
  return std::nullopt;
}

}  // namespace paxledger
