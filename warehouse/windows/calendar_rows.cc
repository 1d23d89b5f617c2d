#include "warehouse/windows/calendar_rows.h"

#include <vector>

#include "base/digest.h"

namespace paxledger::warehouse {

std::string CalendarSha256(const Calendar& calendar) {
  Window window(RowFormat::kCopyText);
  WriteCalendarRows(calendar, &window);
  return Sha256(window.rows[kCalendars].text()).hex();
}

void WriteCalendarRows(const Calendar& calendar, Window* window) {
  const std::vector<Calendar::Shift> shifts =
      calendar.shifts.empty() ? std::vector<Calendar::Shift>(1) : calendar.shifts;
  for (size_t i = 0; i < shifts.size(); ++i) {
    const LogTime begins = i == 0 ? Calendar().BeginOf(kDateMin) : calendar.BeginOf(shifts[i].from);
    const Date last = i + 1 < shifts.size() ? Date{shifts[i + 1].from.value - 1} : kDateMax;
    if (calendar.EndOf(last) <= begins) continue;  // a day that the time zone left out
    RowWriter& row = window->rows[kCalendars];
    row.Integer(window->head.number)
        .Text(calendar.zone.empty() ? "UTC" : calendar.zone)
        .Plain(TimeText(begins));
    row.Signed(shifts[i].offset_us / 1'000'000).Plain(DateText(last));
  }
}

}  // namespace paxledger::warehouse
