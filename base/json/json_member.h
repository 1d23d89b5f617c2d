#pragma once

#include <optional>
#include <string_view>

#include "base/json/json_document.h"

namespace paxledger {

/// nullopt if `object` is not an object, or has no such member.
inline std::optional<JsonValue> FindMember(JsonValue object, std::string_view name) {
  if (!object.is_object()) return std::nullopt;
  for (auto at = object.begin(); at != object.end(); ++at) {
    const bool found = (*at).text() == name;
    ++at;
    if (found) return *at;
  }
  return std::nullopt;
}

}  // namespace paxledger
