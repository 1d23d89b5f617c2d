#include "api/v1/requests/ledger_fields.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/limits.h"
#include "base/text/fields.h"
#include "ledger/limits.h"

namespace paxledger {
namespace {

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
