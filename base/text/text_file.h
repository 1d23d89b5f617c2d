#pragma once

#include <string>

#include "absl/status/statusor.h"

namespace paxledger {

/// The whole file.
/// Errors: kNotFound, kPermissionDenied, kUnavailable (reading failed); the text names the path
absl::StatusOr<std::string> ReadTextFile(const std::string& path);

}  // namespace paxledger
