#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "base/json/json_fields.h"
#include "ledger/transfer.h"

namespace paxledger {

/// Adds the fields of `ForEachRequestField` that are set.
inline void AddRequestFields(JsonFields& to, const TransferExtras& extras) {
  struct Writer {
    void Add(std::string_view name, std::optional<Date> date) const {
      if (date.has_value()) to.Text(name, DateText(*date));
    }
    void Add(std::string_view name, int64_t duration_us) const {
      if (duration_us != 0) to.Number(name, duration_us / 1'000'000);
    }
    JsonFields& to;
  };
  ForEachRequestField([&](std::string_view name, auto member) { Writer{to}.Add(name, extras.*member); });
}

}  // namespace paxledger
