#include "base/wide_amount.h"

#include <algorithm>
#include <array>

namespace paxledger {

std::string WideAmount::Text() const {
  std::array<uint64_t, 3> words{high, static_cast<uint64_t>(low >> 64), static_cast<uint64_t>(low)};
  std::string digits;
  do {
    Uint128 rest = 0;
    for (uint64_t& word : words) {
      rest = rest << 64 | word;
      word = static_cast<uint64_t>(rest / 10);
      rest %= 10;
    }
    digits.push_back(static_cast<char>('0' + static_cast<int>(rest)));
  } while (words != std::array<uint64_t, 3>{});
  std::ranges::reverse(digits);
  return digits;
}

}  // namespace paxledger
