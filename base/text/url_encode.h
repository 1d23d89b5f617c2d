#pragma once

#include <string>
#include <string_view>

namespace paxledger {

/// Percent-encodes what may not stand in a path segment or query value.
std::string UrlEncode(std::string_view text);

}  // namespace paxledger
