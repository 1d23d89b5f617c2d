#pragma once

#include <string_view>

/// How secrets begin, so that people and scanners know one when they see it.
namespace paxledger {

inline constexpr std::string_view kLiveKeyPrefix = "pxl_live_";
inline constexpr std::string_view kTestKeyPrefix = "pxl_test_";
inline constexpr std::string_view kShortTokenPrefix = "pxl_short_";

/// All that a test key may cover.
inline constexpr std::string_view kLedgersOfTests = "sandbox-*";

}  // namespace paxledger
