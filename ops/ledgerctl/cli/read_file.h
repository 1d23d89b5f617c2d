#pragma once

#include <string>

#include "absl/status/statusor.h"

namespace paxledger {

/// The whole file.
/// Errors: kNotFound  it cannot be read
[[nodiscard]] absl::StatusOr<std::string> ReadFile(const std::string& path);

}  // namespace paxledger
