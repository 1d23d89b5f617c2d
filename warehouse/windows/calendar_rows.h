#pragma once

#include <string>

#include "ledger/calendar.h"
#include "warehouse/windows/window.h"

/// A new calendar moves past transfers to other business days, and rows never change. So the export has the calendar, and its views
/// compute the day.
namespace paxledger::warehouse {

std::string CalendarSha256(const Calendar& calendar);
/// Adds a row for each span of days with the same offset from UTC.
void WriteCalendarRows(const Calendar& calendar, Window* window);

}  // namespace paxledger::warehouse
