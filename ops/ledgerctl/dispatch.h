#pragma once

#include "ops/ledgerctl/cli/command_table.h"

namespace paxledger {

/// Finds the command that `words` name and runs it, prints its help, or suggests what was meant. `words` follow the program's name.
ExitCode RunLedgerctl(const Words& words);

}  // namespace paxledger
