#include "tests/sim/business_days.h"

#include "absl/time/civil_time.h"

namespace paxledger::sim {

LogTime BusinessDays::Begin(int64_t day) const {
  int64_t offset_us = table_.shifts.empty() ? 0 : table_.shifts.front().offset_us;
  for (const Calendar::Shift& shift : table_.shifts) {
    if (shift.from.value <= day) offset_us = shift.offset_us;
  }
  return LogTime{day * table_.day_us + offset_us};
}

BusinessDays::Span BusinessDays::Month(Date date) const {
  constexpr absl::CivilDay kFirstDay(1970, 1, 1);
  const absl::CivilMonth month(kFirstDay + date.value);
  return {Begin(absl::CivilDay(month) - kFirstDay), Begin(absl::CivilDay(month + 1) - kFirstDay)};
}

Date BusinessDays::At(LogTime time) const {
  int64_t day = (time.value - Begin(0).value) / table_.day_us;
  while (Begin(day) > time) --day;
  while (Begin(day + 1) <= time) ++day;
  return Date{static_cast<int32_t>(day)};
}

std::optional<Date> BusinessDays::NamedBy(const Transfer& transfer) const {
  if (transfer.extras->effective_on.has_value()) return transfer.extras->effective_on;
  if (transfer.effective_at_us == 0) return std::nullopt;
  return At(LogTime{transfer.effective_at_us});
}

}  // namespace paxledger::sim
