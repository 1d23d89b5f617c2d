#pragma once

#include <vector>

#include "ops/ledgerctl/cli/connection.h"

namespace paxledger {

/// Adds the flags of `ledgerctl archive verify`, `repair` and `copy`. `own` has --help.
std::vector<Flag> WithArchiveMaintenanceFlags(std::vector<Flag> own);

ExitCode VerifyArchive(const Arguments& arguments, Client& client);
ExitCode RepairArchive(const Arguments& arguments, Client& client);
ExitCode CopyArchive(const Arguments& arguments, Client& client);

}  // namespace paxledger
