#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "api/v1/requests/body_fields.h"
#include "ledger/rules.h"
#include "services/ledgers/calendars.h"

namespace paxledger {

/// What a request wishes of a ledger's rules; what it does not name stays.
struct RulesWish {
  std::optional<std::string> zone;
  std::optional<uint32_t> ends_minute;
  std::optional<SearchRules> search;

  bool names_days() const { return zone.has_value() || ends_minute.has_value(); }
  bool any() const { return names_days() || search.has_value(); }
};
/// False: the name is none of a ledger's rules.
bool ReadRulesField(BodyFields& fields, std::string_view name, JsonValue value, RulesWish* out);

}  // namespace paxledger
