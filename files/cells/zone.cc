#include "files/cells/zone.h"

#include <string>
#include <utility>

#include "base/time_zones.h"
#include "files/cells/text.h"

namespace paxledger::files {
namespace {

constexpr std::pair<std::string_view, int> kHoursByAbbreviation[] = {
    {"utc gmt z wet", 0}, {"cet mez bst west", 1},
    {"cest mesz eet", 2}, {"eest msk", 3},
    {"sgt hkt awst", 8},  {"jst kst", 9},
    {"aest", 10},         {"aedt", 11},
    {"nzst", 12},         {"nzdt", 13},
    {"brst", -2},         {"brt", -3},
    {"edt", -4},          {"est cdt", -5},
    {"mdt", -6},          {"mst pdt", -7},
    {"pst", -8},          {"hst", -10}};

/// Square uses the names of Ruby on Rails. Most of the others are cities of the tz database.
constexpr std::pair<std::string_view, std::string_view> kRailsZones[] = {
    {"Eastern Time (US & Canada)", "America/New_York"},
    {"Central Time (US & Canada)", "America/Chicago"},
    {"Mountain Time (US & Canada)", "America/Denver"},
    {"Pacific Time (US & Canada)", "America/Los_Angeles"},
    {"Atlantic Time (Canada)", "America/Halifax"},
    {"Arizona", "America/Phoenix"},
    {"Alaska", "America/Juneau"},
    {"Hawaii", "Pacific/Honolulu"}};

/// Of "+02:00", "-0800" or "+2".
std::optional<absl::TimeZone> ParseOffset(std::string_view text) {
  const bool behind = Take(&text, "-");
  if (!behind && !Take(&text, "+")) return std::nullopt;
  const int hours =
      SmallNumber(text.size() == 4 && !Holds(text, ":") ? TakeBytes(&text, 2) : TakeUntil(&text, ":"))
          .value_or(99);
  const int minutes = text.empty() ? 0 : SmallNumber(text).value_or(99);
  if (hours > 14 || minutes > 59) return std::nullopt;
  return absl::FixedTimeZone((hours * 3600 + minutes * 60) * (behind ? -1 : 1));
}

}  // namespace

std::optional<absl::TimeZone> LoadZone(std::string_view name) {
  if (name.empty() || name.find_first_of(".:") != std::string_view::npos || name.starts_with('/'))
    return std::nullopt;
  return LoadInstalledZone(std::string(name));
}

std::optional<absl::TimeZone> ParseZoneCell(std::string_view text) {
  constexpr size_t kNameBytesMax = 40;
  if (text.empty() || text.size() > kNameBytesMax || Holds(text, ".")) return std::nullopt;
  const std::string folded = Folded(text);
  for (const auto& [abbreviations, hours] : kHoursByAbbreviation) {
    if (Listed(folded, abbreviations)) return absl::FixedTimeZone(hours * 3600);
  }
  std::string_view offset = folded;
  if (Take(&offset, "utc") || Take(&offset, "gmt") || offset.find_first_of("+-") == 0)
    return ParseOffset(Trim(offset));
  for (const auto& [rails_name, name] : kRailsZones) {
    if (text == rails_name) return LoadZone(name);
  }
  if (Holds(text, "//")) return std::nullopt;  // Abseil would keep a copy of a zone for each spelling
  if (Holds(text, "/")) return LoadZone(text);
  for (const char* area : {"Europe/", "Australia/", "Asia/", "America/"}) {
    if (const std::optional<absl::TimeZone> zone = LoadZone(Cat(area, text))) return zone;
  }
  return std::nullopt;
}

}  // namespace paxledger::files
