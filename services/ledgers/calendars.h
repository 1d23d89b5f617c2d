#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "absl/time/time.h"
#include "ledger/calendar.h"

namespace paxledger {

/// A zone of the IANA database, by its exact name. nullopt: this machine's copy has no such zone.
std::optional<absl::TimeZone> LoadZone(const std::string& name);

/// The days of a zone of the IANA's database, by this machine's copy of it, from 1970 to 2100. A day that ends at noon or later does so
/// on its own date, another on the next. nullopt: there is no such zone.
std::optional<Calendar> MakeCalendar(const std::string& zone, uint32_t ends_minute);

}  // namespace paxledger
