#pragma once

#include <sys/types.h>

#include <string>
#include <string_view>

#include "absl/status/status.h"

namespace paxledger {

/// Creates a file durably, and never overwrites one. After a crash, the file is either complete or missing.
/// Errors: kAlreadyExists, kInternal
[[nodiscard]] absl::Status WriteNewFile(const std::string& path, std::string_view text, mode_t mode);

}  // namespace paxledger
