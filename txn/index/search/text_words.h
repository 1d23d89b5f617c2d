#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/level.h"

namespace paxledger {

/// The words of a reference: runs of letters, digits and combining marks, folded by Unicode's NFKC_Casefold. The Turkish dotted and dotless
/// i count as the plain one. Before level 7 only some alphabets are folded, and words are cut to 32 bytes.
/// Format:  docs/internals/formats.md#word-index
std::vector<std::string> WordsOfText(std::string_view text, uint32_t level = kLevelMax);

}  // namespace paxledger
