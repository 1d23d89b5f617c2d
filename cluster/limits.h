#pragma once

#include <cstddef>

/// Limits of settings and of what operators look at.
namespace paxledger::limits {

inline constexpr size_t kSettingValuesMax = 1024;  // over all ledgers, data centres and nodes
inline constexpr size_t kSettingChangesKept = 100;
inline constexpr size_t kReleaseStepsMax = 8;
inline constexpr size_t kRemarkBytesMax = 255;  // of a reason, a verdict, a name or a value
inline constexpr size_t kDrillsKept = 32;
inline constexpr size_t kBackupWritersMax = 16;

}  // namespace paxledger::limits
