#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace paxledger {

/// The known word that `typed` most likely misspells or abbreviates. It is empty if none is close.
std::string ClosestWord(std::string_view typed, const std::vector<std::string>& known);

}  // namespace paxledger
