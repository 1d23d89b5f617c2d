#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/wide_amount.h"

/// How a report's page writes things. A mark in a number is always the decimal mark: thousands stand apart by a thin space.
namespace paxledger::audit {

std::string Count(uint64_t number);
/// Without its currency.
std::string Money(const WideAmount& amount, std::string_view asset);
/// "USD" of "USD/2".
std::string Currency(std::string_view asset);
/// "3 Apr 2026, 14:03:07", in UTC.
std::string Moment(int64_t at_us);
/// As HTML.
std::string Code(std::string_view text);
/// Opens one; the caller closes it.
void Section(std::string_view title, std::string_view lead, std::string* out);

}  // namespace paxledger::audit
