#pragma once

#include <cstddef>
#include <string_view>

namespace paxledger {

/// Bytes of the well-formed UTF-8 sequence at the start of `at` (Unicode 15, table 3-7); 0: it is not well formed.
size_t Utf8Sequence(std::string_view at);

/// Whether `text`, which is UTF-8, has up to `characters` code points: as JSON Schema counts `maxLength`.
bool HasUpTo(size_t characters, std::string_view text);

}  // namespace paxledger
