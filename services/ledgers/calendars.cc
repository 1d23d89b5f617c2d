#include "services/ledgers/calendars.h"

#include <algorithm>
#include <string_view>

#include "absl/strings/ascii.h"
#include "absl/time/civil_time.h"
#include "base/limits.h"

namespace paxledger {

namespace {

constexpr uint32_t kNoonMinute = 12 * 60;

}  // namespace

// The library would also take a path, or the machine's own zone.
std::optional<absl::TimeZone> LoadZone(const std::string& name) {
  const auto fits = [](char c) {
    return absl::ascii_isalnum(static_cast<unsigned char>(c)) ||
           std::string_view("/_+-").find(c) != std::string_view::npos;
  };
  absl::TimeZone zone;
  if (name.empty() || name.size() > limits::kIdBytesMax ||
      !absl::ascii_isupper(static_cast<unsigned char>(name.front())) || !std::ranges::all_of(name, fits) ||
      !absl::LoadTimeZone(name, &zone))
    return std::nullopt;
  return zone;
}

std::optional<Calendar> MakeCalendar(const std::string& zone, uint32_t ends_minute) {
  const std::optional<absl::TimeZone> rules = LoadZone(zone.empty() ? "UTC" : zone);
  if (!rules.has_value()) return std::nullopt;
  Calendar calendar{zone, ends_minute, kDayUs, {}};
  const int64_t begins_minute = int64_t{ends_minute} - (ends_minute >= kNoonMinute ? 2 * kNoonMinute : 0);
  int64_t before_us = INT64_MIN;
  absl::CivilDay day(1970, 1, 1);
  for (Date date; day.year() < 2100; date = Next(date), ++day) {
    // Of an hour that is left out its end, of one that comes twice the first.
    const int64_t begin_us = std::max(
        before_us, absl::ToUnixMicros(absl::FromCivil(absl::CivilMinute(day) + begins_minute, *rules)));
    const int64_t offset_us = begin_us - date.value * kDayUs;
    if (calendar.shifts.empty() || calendar.shifts.back().offset_us != offset_us)
      calendar.shifts.push_back({date, offset_us});
    before_us = begin_us;
  }
  return calendar;
}

}  // namespace paxledger
