#include "services/ledgers/calendars.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/time/civil_time.h"
#include "base/limits.h"
#include "base/time_zones.h"

namespace paxledger {

namespace {

constexpr uint32_t kNoonMinute = 12 * 60;

Calendar ComputeCalendar(const std::string& zone, absl::TimeZone rules, uint32_t ends_minute) {
  Calendar calendar{zone, ends_minute, kDayUs, {}};
  const int64_t begins_minute = int64_t{ends_minute} - (ends_minute >= kNoonMinute ? 2 * kNoonMinute : 0);
  int64_t before_us = INT64_MIN;
  absl::CivilDay day(1970, 1, 1);
  for (Date date; day.year() < 2100; date = Next(date), ++day) {
    // Of an hour that is left out its end, of one that comes twice the first.
    const int64_t begin_us = std::max(
        before_us, absl::ToUnixMicros(absl::FromCivil(absl::CivilMinute(day) + begins_minute, rules)));
    const int64_t offset_us = begin_us - date.value * kDayUs;
    if (calendar.shifts.empty() || calendar.shifts.back().offset_us != offset_us)
      calendar.shifts.push_back({date, offset_us});
    before_us = begin_us;
  }
  return calendar;
}

}  // namespace

// The library would also take a path, or the machine's own zone.
std::optional<absl::TimeZone> LoadZone(const std::string& name) {
  const auto fits = [](char c) {
    return absl::ascii_isalnum(static_cast<unsigned char>(c)) ||
           std::string_view("/_+-").find(c) != std::string_view::npos;
  };
  if (name.empty() || name.size() > limits::kIdBytesMax ||
      !absl::ascii_isupper(static_cast<unsigned char>(name.front())) || !std::ranges::all_of(name, fits))
    return std::nullopt;
  return LoadInstalledZone(name);
}

std::optional<Calendar> MakeCalendar(const std::string& zone, uint32_t ends_minute) {
  const std::optional<absl::TimeZone> rules = LoadZone(zone.empty() ? "UTC" : zone);
  if (!rules.has_value()) return std::nullopt;
  // Computing one holds an API thread for about 10 ms, and most tenants ask for the same few.
  constexpr size_t kCachedMax = 256;
  thread_local std::map<std::pair<std::string, uint32_t>, Calendar> cached;
  if (cached.size() >= kCachedMax) cached.clear();
  const auto [found, is_new] = cached.try_emplace({zone, ends_minute});
  if (is_new) found->second = ComputeCalendar(zone, *rules, ends_minute);
  return found->second;
}

}  // namespace paxledger
