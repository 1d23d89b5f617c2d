#pragma once

#include <vector>

#include "base/text/arguments.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/import/batch_sender.h"

namespace paxledger {

/// Runs `ledgerctl import FILE --format requests`. `flags` are all flags of `import`; it rejects those that do not apply.
ExitCode ImportRequests(const Arguments& arguments, const std::vector<Flag>& flags, BatchLimits limits);

}  // namespace paxledger
