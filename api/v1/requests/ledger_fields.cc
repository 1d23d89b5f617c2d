#include "api/v1/requests/ledger_fields.h"

#include <algorithm>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "absl/time/civil_time.h"
#include "absl/time/time.h"
#include "base/limits.h"
#include "base/text/fields.h"
#include "ledger/limits.h"

namespace paxledger {
namespace {

constexpr uint32_t kNoonMinute = 12 * 60;

/// The library would also take a path, or the machine's own zone.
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

void ReadDayEnds(BodyFields& fields, JsonValue value, RulesWish* out) {
  const std::string_view text = value.is_string() ? value.text() : std::string_view();
  const std::optional<int64_t> at_us =
      text == "24:00" ? 0 : ParseTime(absl::StrCat("1970-01-01T", ToAbsl(text), ":00Z"));
  if (!at_us.has_value()) return fields.Wrong("day_ends", R"(must be a time of day such as "17:00")");
  out->ends_minute = static_cast<uint32_t>(*at_us / 60'000'000);
}

void ReadNames(BodyFields& fields, JsonValue value, std::vector<std::string>* out) {
  bool fit = value.is_array();
  for (JsonValue name : value) {
    fit = fit && name.is_string() && !name.text().empty() && name.text().size() <= limits::kIdBytesMax &&
          out->size() < limits::kSearchedMembersMax;
    if (fit && std::ranges::find(*out, name.text()) == out->end()) out->emplace_back(name.text());
  }
  std::ranges::sort(*out);
  if (!fit)
    fields.Wrong("metadata", absl::StrCat("must be an array of up to ", limits::kSearchedMembersMax,
                                          " names of 1 to ", limits::kIdBytesMax, " bytes"));
}

void ReadSearch(BodyFields& fields, JsonValue value, SearchRules* out) {
  if (value.kind() == JsonKind::kNull) return;
  if (!value.is_object())
    return fields.Wrong("search",
                        R"(must be an object such as {"metadata":["order"],"amount":true}, or null)");
  const BodyPath path{fields.path(), "search", std::nullopt};
  BodyFields search(&path, fields.errors());
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    ++at;
    if (name == "metadata") {
      ReadNames(search, *at, &out->metadata);
    } else if (name == "reference" || name == "amount" || name == "refused") {
      search.Flag(name, *at,
                  name == "reference" ? &out->reference : (name == "amount" ? &out->amount : &out->refused));
    } else {
      search.Unknown(name);
    }
  }
}

}  // namespace

std::optional<Calendar> MakeCalendar(const std::string& zone, uint32_t ends_minute) {
  const std::optional<absl::TimeZone> rules = LoadZone(zone.empty() ? "UTC" : zone);
  if (!rules.has_value()) return std::nullopt;
  Calendar calendar{zone, ends_minute, kDayUs, {}};
  constexpr absl::CivilDay kFirst(1970, 1, 1);
  const int64_t begins_minute = int64_t{ends_minute} - (ends_minute >= kNoonMinute ? 2 * kNoonMinute : 0);
  int64_t before_us = INT64_MIN;
  for (Date date; date.value < absl::CivilDay(2100, 1, 1) - kFirst; date = Next(date)) {
    // Of an hour that is left out its end, of one that comes twice the first.
    const int64_t begin_us = std::max(
        before_us,
        absl::ToUnixMicros(absl::FromCivil(absl::CivilMinute(kFirst + date.value) + begins_minute, *rules)));
    const int64_t offset_us = begin_us - date.value * kDayUs;
    if (calendar.shifts.empty() || calendar.shifts.back().offset_us != offset_us)
      calendar.shifts.push_back({date, offset_us});
    before_us = begin_us;
  }
  return calendar;
}

bool ReadRulesField(BodyFields& fields, std::string_view name, JsonValue value, RulesWish* out) {
  if (name == "time_zone") {
    const std::string& zone = out->zone.emplace(value.is_string() ? value.text() : std::string_view());
    if (!LoadZone(zone).has_value())
      fields.Wrong(
          name, R"(must exactly match a time zone in this node's tzdata, such as "Europe/Berlin" or "UTC")");
  } else if (name == "day_ends") {
    ReadDayEnds(fields, value, out);
  } else if (name == "search") {
    ReadSearch(fields, value, &out->search.emplace());
  } else if (name == "closed_through") {
    fields.Wrong(name, "is read-only: POST a period to close it");
  } else {
    return false;
  }
  return true;
}

}  // namespace paxledger
