#pragma once

#include <string>

#include "absl/status/statusor.h"

namespace paxledger::object_store {

/// Runs the command of a `credential_process` setting with /bin/sh, and returns its standard output. Its
/// standard error is discarded and errors do not repeat the command, because both can contain secrets.
/// Errors: kPermissionDenied  it failed, or printed more than kCredentialBytesMax
///         kUnavailable       it could not be started, or was killed after kCredentialSecondsMax
[[nodiscard]] absl::StatusOr<std::string> RunCredentialProcess(const std::string& command);

}  // namespace paxledger::object_store
