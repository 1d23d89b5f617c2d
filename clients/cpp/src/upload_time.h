#pragma once

#include <cstddef>
#include <cstdint>

#include "absl/time/time.h"

namespace paxledger {

/// A node accepts a request body that arrives at least this fast.
inline constexpr size_t kUploadBytesPerSecondMin = 64 << 10;

/// The time that a request gets for sending its body, in addition to its usual limit.
inline absl::Duration UploadTime(size_t body_bytes) {
  return absl::Seconds(static_cast<int64_t>(body_bytes / kUploadBytesPerSecondMin));
}

/// Such a request is never sent a second time while its first attempt runs, because the two would share the
/// link. On a slow link it also delays the probes, so a failed probe says nothing about it.
inline bool IsLargeUpload(size_t body_bytes) { return body_bytes >= kUploadBytesPerSecondMin; }

}  // namespace paxledger
