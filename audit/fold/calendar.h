#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "base/bytes.h"

namespace paxledger::audit {

/// A business day: days since 1970-01-01.
using Day = int32_t;
inline constexpr Day kFirstDay = -719'162;  // 0001-01-01
inline constexpr Day kLastDay = 2'932'896;  // 9999-12-31
inline constexpr int64_t kDayUs = int64_t{86'400} * 1'000'000;

/// From `since_us` until before `until_us`.
struct Span {
  int64_t since_us = 0;
  int64_t until_us = 0;
  bool Has(int64_t at_us) const { return since_us <= at_us && at_us < until_us; }
  friend bool operator==(const Span&, const Span&) = default;
};

/// When the business days of a ledger begin, as its journal says.
/// Format:  docs/internals/formats.md#ledger-rules
struct BusinessDays {
  int64_t day_us = kDayUs;
  std::vector<std::pair<Day, int64_t>> offsets_us;  // each from its day on; ascending

  int64_t BeginOf(Day day) const;
  int64_t EndOf(Day day) const { return BeginOf(day + 1); }
  Day DayAt(int64_t at_us) const;
  Span DayAround(int64_t at_us) const;
  Span MonthAround(int64_t at_us) const;
  friend bool operator==(const BusinessDays&, const BusinessDays&) = default;
};

/// As docs/internals/formats.md#canonical-encoding has a date.
Day ReadDay(ByteReader& in);
/// "2026-03-31"
std::string DayText(Day day);
/// "2026-04-02T08:00:00.000417Z"
std::string MomentText(int64_t at_us);

}  // namespace paxledger::audit
