#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "ledger/calendar.h"

namespace paxledger {

/// The first day of each fiscal year.
struct YearStart {
  uint8_t month = 1;
  uint8_t day = 1;

  /// Parses "04-06". Returns nullopt unless the result is valid.
  static std::optional<YearStart> Parse(std::string_view text);
  /// Whether every year has this day, which February 29 does not.
  bool IsValid() const;
  std::string Text() const;
  /// The first day of the fiscal year that contains `date`, or kDateMin if that is later.
  Date FirstDayOfYear(Date date) const;
  friend bool operator==(const YearStart&, const YearStart&) = default;
};

/// What a chart says about the end of a year (accounting.md rules 12 and 13).
struct FiscalYear {
  std::optional<YearStart> starts;
  std::string closing_code;  // the `code` of closing entries; empty: the chart names none
  friend bool operator==(const FiscalYear&, const FiscalYear&) = default;
};

}  // namespace paxledger
