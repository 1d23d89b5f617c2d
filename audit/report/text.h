#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/wide_amount.h"

namespace paxledger::audit {

/// "2026-01-31T12:00:00.000000Z".
std::string TimeText(int64_t at_us);
/// "1,234,567".
std::string GroupedText(std::string digits);
/// 123456 of USD/2 is "1,234.56".
std::string MoneyText(const WideAmount& amount, std::string_view asset);
/// "3 days", "12 ms": in the largest unit of which there are two at least.
std::string SpanText(int64_t span_us);

}  // namespace paxledger::audit
