#pragma once

#include <string>
#include <string_view>

namespace paxledger {

/// Appends `text` as a JSON string with its quotes. What is not UTF-8 is shown as U+FFFD.
void AppendJsonString(std::string* out, std::string_view text);

}  // namespace paxledger
