#pragma once

#include <cstdint>
#include <optional>
#include <utility>

#include "base/strong_id.h"
#include "ledger/calendar.h"
#include "ledger/transfer.h"

namespace paxledger::sim {

/// The checker's own reading of a calendar, of which it takes the table alone.
class BusinessDays {
 public:
  explicit BusinessDays(Calendar table) : table_(std::move(table)) {}

  /// From `begin` until before `end`.
  struct Span {
    LogTime begin;
    LogTime end;
  };
  Span Day(Date date) const { return {Begin(date.value), Begin(date.value + 1)}; }
  /// The one that has the date.
  Span Month(Date date) const;
  Date At(LogTime time) const;
  /// nullopt: it is of the day of its commit.
  std::optional<Date> NamedBy(const Transfer& transfer) const;
  const Calendar& table() const { return table_; }

 private:
  LogTime Begin(int64_t day) const;

  Calendar table_;
};

}  // namespace paxledger::sim
