#pragma once

#include <string>

#include "absl/status/statusor.h"
#include "ops/ledgerctl/cli/connection.h"

namespace paxledger {

/// The route of an account's reconciliation settings, in the ledger of the command line.
std::string SettingsPath(const Arguments& arguments, const std::string& account);

/// The file's JSON, without spaces.
/// Errors: kFailedPrecondition; those of files::Spool
[[nodiscard]] absl::StatusOr<std::string> ReadSettingsFile(const std::string& path);

}  // namespace paxledger
