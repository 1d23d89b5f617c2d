#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/digest.h"
#include "base/strong_id.h"
#include "ledger/account.h"
#include "ledger/calendar.h"

namespace paxledger {

/// What the journal keeps of a period once it is closed (corrections.md rule 9): the metadata of an account of a book that no client can name.
/// Format:  docs/internals/formats.md#closed-periods
struct ClosedPeriod {
  std::string ledger;
  Date from = kDateMin;  // of the first period: all that was before
  Date through;
  LogTime ends_at;
  LogTime cut;  // all that is dated into it was committed by then
  Digest report;
  friend bool operator==(const ClosedPeriod&, const ClosedPeriod&) = default;
};

inline constexpr std::string_view kBookOfPeriods = "!periods!0000";

/// What the ids of a ledger's entries begin with; behind it the newest comes first.
std::string PeriodsPrefix(std::string_view ledger);
std::string PeriodId(std::string_view ledger, Date through);
AccountSpec EntryOf(const ClosedPeriod& period);
/// nullopt: it is none.
std::optional<ClosedPeriod> PeriodIn(std::string_view metadata);

}  // namespace paxledger
