#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/json/json_fields.h"
#include "base/text/fields.h"

namespace paxledger {

/// Adds "2026-01-31T12:00:00.000000Z", or null for 0.
inline void AddTime(JsonFields& to, std::string_view name, int64_t micros) {
  std::string* out = to.Value(name);
  if (micros == 0) {
    out->append("null");
    return;
  }
  out->push_back('"');
  AppendTime(out, micros);
  out->push_back('"');
}

}  // namespace paxledger
