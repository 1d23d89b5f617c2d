#include "audit/fold/calendar.h"

#include <algorithm>
#include <iterator>

#include "absl/strings/str_cat.h"
#include "absl/time/civil_time.h"

namespace paxledger::audit {
namespace {

constexpr absl::CivilDay kEpoch(1970, 1, 1);

/// The last one that has begun by then.
Day DayOf(const BusinessDays& days, int64_t at_us) {
  Day begun = kFirstDay;
  for (Day step = 1 << 22; step > 0; step /= 2) {
    if (begun + step <= kLastDay && days.BeginOf(begun + step) <= at_us) begun += step;
  }
  return begun;
}

std::string TextOf(absl::CivilDay day) {
  return absl::StrCat(absl::Dec(day.year(), absl::kZeroPad4), "-", absl::Dec(day.month(), absl::kZeroPad2),
                      "-", absl::Dec(day.day(), absl::kZeroPad2));
}

}  // namespace

int64_t BusinessDays::BeginOf(Day day) const {
  if (offsets_us.empty()) return day * day_us;
  const auto later = std::partition_point(std::next(offsets_us.begin()), offsets_us.end(),
                                          [day](const auto& offset) { return offset.first <= day; });
  return day * day_us + std::prev(later)->second;
}

Day BusinessDays::DayAt(int64_t at_us) const { return DayOf(*this, at_us); }

Span BusinessDays::DayAround(int64_t at_us) const {
  const Day day = DayOf(*this, at_us);
  return {BeginOf(day), EndOf(day)};
}

Span BusinessDays::MonthAround(int64_t at_us) const {
  const absl::CivilMonth month(kEpoch + DayOf(*this, at_us));
  auto begin = [&](absl::CivilMonth of) { return BeginOf(static_cast<Day>(absl::CivilDay(of) - kEpoch)); };
  return {begin(month), begin(month + 1)};
}

Day ReadDay(ByteReader& in) {
  const uint64_t days = in.Varint();
  if (days > uint64_t{kLastDay - kFirstDay}) in.Fail();
  return in.ok() ? kFirstDay + static_cast<Day>(days) : kFirstDay;
}

std::string DayText(Day day) { return TextOf(kEpoch + day); }

std::string MomentText(int64_t at_us) {
  constexpr int64_t kSecondUs = 1'000'000;
  const int64_t fraction_us = (at_us % kSecondUs + kSecondUs) % kSecondUs;
  const absl::CivilSecond at =
      absl::CivilSecond(kEpoch) + (at_us / kSecondUs - (at_us % kSecondUs < 0 ? 1 : 0));
  return absl::StrCat(TextOf(absl::CivilDay(at)), "T", absl::Dec(at.hour(), absl::kZeroPad2), ":",
                      absl::Dec(at.minute(), absl::kZeroPad2), ":", absl::Dec(at.second(), absl::kZeroPad2),
                      ".", absl::Dec(fraction_us, absl::kZeroPad6), "Z");
}

}  // namespace paxledger::audit
