#pragma once

#include <string>

#include "absl/status/statusor.h"

namespace paxledger {

/// The file's JSON, without spaces.
/// Errors: kFailedPrecondition; those of files::Spool
[[nodiscard]] absl::StatusOr<std::string> ReadSettingsFile(const std::string& path);

}  // namespace paxledger
