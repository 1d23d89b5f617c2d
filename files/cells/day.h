#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace paxledger::files {

/// Since 1970-01-01.
using Day = int64_t;
inline constexpr int64_t kDayMicros = int64_t{86'400} * 1'000'000;

enum DateOrder : uint8_t { kYmd, kDmy, kMdy };
inline constexpr std::array<std::string_view, 3> kDateOrders = {"ymd", "dmy", "mdy"};

enum class TimeForm : uint8_t {
  kPlain,       // none, or "18:30:00" with at most an offset. Only such a time is part of a derived id
  kOther,       // "18:30 CEST", "18.30"
  kUnreadable,  // "25:30"
};

/// All that one cell can mean. One that shows its order (2026-04-03, 3 April 2026, 3.4.2026) has the same day in each.
struct DayCell {
  std::array<std::optional<Day>, 3> by_order{};
  std::optional<int64_t> time_us{};   // within the day
  std::optional<int64_t> offset_s{};  // ahead of UTC
  std::string zone{};                 // as written, if the cell names one in place of an offset
  TimeForm time_form = TimeForm::kPlain;
};

/// nullopt: no day of the years 1970 to 9999. `dotted`: the order where dots stand between the numbers.
std::optional<DayCell> ParseDayCell(std::string_view text, DateOrder dotted = kDmy);
/// A year below 100 is one of 1970 to 2069.
std::optional<Day> MakeDay(int64_t year, int month, int day);
/// Of a text that has the year first.
std::optional<Day> ParseIsoDay(std::string_view text);
/// "2026-04-03"
std::string DayText(Day day);

}  // namespace paxledger::files
