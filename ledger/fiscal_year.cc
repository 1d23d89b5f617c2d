#include "ledger/fiscal_year.h"

#include <algorithm>

#include "absl/strings/str_cat.h"
#include "absl/time/civil_time.h"

namespace paxledger {

std::optional<YearStart> YearStart::Parse(std::string_view text) {
  const auto is_digit = [text](size_t at) { return text[at] >= '0' && text[at] <= '9'; };
  const auto number = [text](size_t at) {
    return static_cast<uint8_t>((text[at] - '0') * 10 + text[at + 1] - '0');
  };
  if (text.size() != 5 || text[2] != '-' || !is_digit(0) || !is_digit(1) || !is_digit(3) || !is_digit(4))
    return std::nullopt;
  const YearStart start{number(0), number(3)};
  return start.IsValid() ? std::optional(start) : std::nullopt;
}

bool YearStart::IsValid() const {
  constexpr int kCommonYear = 2001;
  const absl::CivilDay normalized(kCommonYear, month, day);
  return normalized.month() == month && normalized.day() == day;
}

std::string YearStart::Text() const {
  return absl::StrCat(absl::Dec(int{month}, absl::kZeroPad2), "-", absl::Dec(int{day}, absl::kZeroPad2));
}

Date YearStart::FirstDayOfYear(Date date) const {
  constexpr absl::CivilDay kDayZero(1970, 1, 1);
  const absl::CivilDay civil = kDayZero + date.value;
  absl::CivilDay first(civil.year(), month, day);
  if (first > civil) first = absl::CivilDay(civil.year() - 1, month, day);
  return std::max(kDateMin, Date{static_cast<int32_t>(first - kDayZero)});
}

}  // namespace paxledger
