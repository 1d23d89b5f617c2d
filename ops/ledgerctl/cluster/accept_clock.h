#pragma once

#include "ops/ledgerctl/cli/command_table.h"

namespace paxledger {

/// `ledgerctl cluster accept-clock [NAME]`: makes that node, or every node that responds, follow the clock of its machine (docs/operating/clocks.md).
ExitCode AcceptClock(const Arguments& arguments, Client& client);

}  // namespace paxledger
