#include "ledger/calendar.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/time/civil_time.h"
#include "base/limits.h"

namespace paxledger {
namespace {

constexpr absl::CivilDay kEpoch(1970, 1, 1);
constexpr int64_t kOffsetUsMax = int64_t{1} << 60;  // so that no beginning overflows
constexpr int64_t kDayUsMin = 24;                   // an hour is not nothing
constexpr size_t kShiftsMax = 4096;
constexpr uint32_t kMinutesOfDay = 24 * 60;

Date FirstOf(absl::CivilMonth month) { return Date{static_cast<int32_t>(absl::CivilDay(month) - kEpoch)}; }

void AddBegin(Date date, LogTime begin, Calendar* calendar) {
  const int64_t offset_us = begin.value - date.value * calendar->day_us;
  if (calendar->shifts.empty() || calendar->shifts.back().offset_us != offset_us)
    calendar->shifts.push_back({date, offset_us});
}

}  // namespace

std::string DateText(Date date) {
  const absl::CivilDay day = kEpoch + date.value;
  return absl::StrCat(absl::Dec(day.year(), absl::kZeroPad4), "-", absl::Dec(day.month(), absl::kZeroPad2),
                      "-", absl::Dec(day.day(), absl::kZeroPad2));
}

Date FirstOfMonth(Date date) { return FirstOf(absl::CivilMonth(kEpoch + date.value)); }
Date FirstOfNextMonth(Date date) { return FirstOf(absl::CivilMonth(kEpoch + date.value) + 1); }

LogTime Calendar::BeginOf(Date date) const {
  if (shifts.empty()) return LogTime{date.value * day_us};
  const auto later = std::ranges::upper_bound(shifts, date, {}, &Shift::from);
  return LogTime{date.value * day_us + (later == shifts.begin() ? later : std::prev(later))->offset_us};
}

Date Calendar::DateOf(LogTime at) const {
  Date begun = kDateMin;
  Date last = kDateMax;
  while (begun < last) {
    const Date middle{begun.value + (last.value - begun.value + 1) / 2};
    if (BeginOf(middle) <= at) {
      begun = middle;
    } else {
      last = Date{middle.value - 1};
    }
  }
  return begun;
}

Calendar Spliced(const Calendar& before, Date kept, Calendar next) {
  const Calendar requested = next;
  const LogTime end = before.EndOf(kept);
  next.shifts.clear();
  AddBegin(kDateMin, before.BeginOf(kDateMin), &next);
  for (const Calendar::Shift& shift : before.shifts) {
    if (shift.from <= kept) AddBegin(shift.from, before.BeginOf(shift.from), &next);
  }
  Date date = Next(kept);
  AddBegin(date, end, &next);
  // A zone far to the east may have begun its next days already: they are empty.
  for (date = Next(date); requested.BeginOf(date) < end; date = Next(date)) AddBegin(date, end, &next);
  AddBegin(date, requested.BeginOf(date), &next);
  for (const Calendar::Shift& shift : requested.shifts) {
    if (shift.from > date) AddBegin(shift.from, requested.BeginOf(shift.from), &next);
  }
  return next;
}

void WriteDate(ByteWriter& out, Date date) { out.Varint(static_cast<uint64_t>(date.value - kDateMin.value)); }

Date ReadDate(ByteReader& in) {
  const uint64_t days = in.Varint();
  if (days > static_cast<uint64_t>(kDateMax.value - kDateMin.value)) in.Fail();
  return in.ok() ? Date{kDateMin.value + static_cast<int32_t>(days)} : kDateMin;
}

void WriteCalendar(ByteWriter& out, const Calendar& calendar) {
  out.Bytes(calendar.zone);
  out.Varint(calendar.ends_minute);
  out.I64(calendar.day_us);
  out.Varint(calendar.shifts.size());
  for (const Calendar::Shift& shift : calendar.shifts) {
    WriteDate(out, shift.from);
    out.I64(shift.offset_us);
  }
}

Calendar ReadCalendar(ByteReader& in) {
  Calendar calendar;
  calendar.zone = in.Bytes();
  const uint64_t minute = in.Varint();
  calendar.ends_minute = static_cast<uint32_t>(minute);
  calendar.day_us = in.I64();
  const uint64_t count = in.Varint();
  if (calendar.zone.size() > limits::kIdBytesMax || minute >= kMinutesOfDay || calendar.day_us < kDayUsMin ||
      calendar.day_us > kDayUs || count > kShiftsMax)
    in.Fail();
  for (uint64_t i = 0; i < count && in.ok(); ++i) {
    const Calendar::Shift shift{ReadDate(in), in.I64()};
    if (shift.offset_us < -kOffsetUsMax || shift.offset_us > kOffsetUsMax) in.Fail();
    if (in.ok() && i > 0) {
      const Calendar::Shift& last = calendar.shifts.back();
      if (shift.from <= last.from || shift.offset_us + calendar.day_us < last.offset_us) in.Fail();
    }
    calendar.shifts.push_back(shift);
  }
  return in.ok() ? std::move(calendar) : Calendar{};
}

}  // namespace paxledger
