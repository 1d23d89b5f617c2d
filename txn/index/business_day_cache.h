#pragma once

#include <optional>

#include "ledger/calendar.h"
#include "ledger/encoding.h"

namespace paxledger {

/// Finds business days. It remembers the last one, because most lines are of the same day.
class BusinessDayCache {
 public:
  /// Borrows the calendar.
  explicit BusinessDayCache(const Calendar& calendar) : calendar_(calendar) {}

  Date DayOf(LogTime at) {
    if (at < begins_ || at >= ends_) {
      day_ = calendar_.DateOf(at);
      begins_ = calendar_.BeginOf(day_);
      ends_ = calendar_.EndOf(day_);
    }
    return day_;
  }
  Date DateOf(const TransferView& transfer, LogTime committed_at) {
    const std::optional<Date> named = NamedDate(transfer, calendar_);
    return named.has_value() ? *named : DayOf(committed_at);
  }

 private:
  const Calendar& calendar_;
  Date day_;
  LogTime begins_;
  LogTime ends_;
};

}  // namespace paxledger
