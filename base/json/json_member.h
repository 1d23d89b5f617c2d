#pragma once

#include <optional>
#include <string_view>

#include "base/json/json_document.h"

namespace paxledger {

/// nullopt if `object` is not an object, or has no such member.
inline std::optional<JsonValue> JsonMember(JsonValue object, std::string_view name) {
  if (!object.is_object()) return std::nullopt;
  for (auto at = object.begin(); at != object.end(); ++at) {
    const bool found = (*at).text() == name;
    ++at;
    if (found) return *at;
  }
  return std::nullopt;
}

/// The member's text, or its number's digits. Empty if there is no such member.
inline std::string_view JsonMemberText(JsonValue object, std::string_view name) {
  const std::optional<JsonValue> member = JsonMember(object, name);
  return member.has_value() && (member->is_string() || member->is_number()) ? member->text() : "";
}

}  // namespace paxledger
