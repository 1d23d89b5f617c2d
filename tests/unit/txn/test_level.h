#pragma once

#include <cstdint>
#include <cstdlib>

#include "absl/strings/numbers.h"
#include "base/check.h"
#include "base/level.h"

namespace paxledger {

/// The format level of fixtures whose test names none: the newest, or the one in the environment variable PAXLEDGER_TEST_LEVEL.
/// tests/unit/released_levels.cmake sets the variable to each released level.
inline uint32_t TestLevel() {
  static const uint32_t level = [] {
    const char* text = std::getenv("PAXLEDGER_TEST_LEVEL");
    if (text == nullptr) return kLevelMax;
    uint32_t wanted = 0;
    Check(absl::SimpleAtoi(text, &wanted) && wanted >= 1 && wanted <= kLevelMax,
          "PAXLEDGER_TEST_LEVEL is a format level that this release supports");
    return wanted;
  }();
  return level;
}

}  // namespace paxledger
