#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/strong_id.h"

namespace paxledger {

/// A business day: days since 1970-01-01.
using Date = StrongId<struct DateTag, int32_t>;
inline constexpr Date kDateMin{-719'162};   // 0001-01-01
inline constexpr Date kDateMax{2'932'896};  // 9999-12-31
constexpr Date Next(Date date) { return Date{date.value + 1}; }

/// "2026-03-31"
std::string DateText(Date date);
Date FirstOfMonth(Date date);
Date FirstOfNextMonth(Date date);

inline constexpr int64_t kDayUs = int64_t{86'400} * 1'000'000;

/// When the business days of a ledger begin: a table in the books, so that no replica asks its machine (corrections.md rule 4). As it is made,
/// days are those of UTC.
/// Format:  docs/internals/formats.md#ledger-rules
struct Calendar {
  /// From this day on, day d begins at d * day_us + offset_us. The first one holds for the days before it too.
  struct Shift {
    Date from;
    int64_t offset_us = 0;
    friend bool operator==(const Shift&, const Shift&) = default;
  };
  std::string zone;          // what the table was made of, for people; empty: UTC
  uint32_t ends_minute = 0;  // likewise: of the local day
  int64_t day_us = kDayUs;   // shorter in the simulator
  std::vector<Shift> shifts;

  /// Never before that of the day before; a day that its zone left out is empty.
  LogTime BeginOf(Date date) const;
  /// The first moment that is no more of the day.
  LogTime EndOf(Date date) const { return BeginOf(Next(date)); }
  /// kDateMin or kDateMax where the time lies beyond them.
  Date DateOf(LogTime at) const;

  friend bool operator==(const Calendar&, const Calendar&) = default;
};

/// `next`, but that the days up to `kept` begin and end as in `before`.
Calendar Spliced(const Calendar& before, Date kept, Calendar next);

void WriteDate(ByteWriter& out, Date date);
Date ReadDate(ByteReader& in);
void WriteCalendar(ByteWriter& out, const Calendar& calendar);
Calendar ReadCalendar(ByteReader& in);

}  // namespace paxledger
