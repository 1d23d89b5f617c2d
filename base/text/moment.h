#pragma once

#include <cstdint>
#include <string>

#include "absl/status/statusor.h"

namespace paxledger {

/// A moment as people type it, with its time zone, in microseconds since the Unix epoch.
/// Errors: kInvalidArgument  it is none
[[nodiscard]] absl::StatusOr<int64_t> ParseMoment(const std::string& text);

}  // namespace paxledger
