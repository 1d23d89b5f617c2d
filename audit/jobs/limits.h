#pragma once

#include <cstddef>

/// Limits of audit jobs and exports.
namespace paxledger::limits {

inline constexpr size_t kJobsWaitingMax = 16;       // of one node, with what was uploaded for them
inline constexpr size_t kLargeJobsWaitingMax = 2;   // of them, with a file that is larger than any other body
inline constexpr size_t kJobsKept = 100;            // that ended...
inline constexpr size_t kJobBytesKept = 256 << 20;  // ...and what they made, but for the newest
inline constexpr size_t kExportsMax = 4;            // at a time, of one API thread of the HTTPS API server

}  // namespace paxledger::limits
