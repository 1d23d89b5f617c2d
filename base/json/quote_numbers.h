#pragma once

#include <string>
#include <string_view>

namespace paxledger {

/// Turns each number of `json` that `is_chosen` into a string of `prefix` and its digits. This is for a parser that would round or reject it.
std::string QuoteNumbers(std::string_view json, bool (*is_chosen)(std::string_view number),
                         std::string_view prefix = "");

}  // namespace paxledger
