#pragma once

#include "api/client.h"
#include "ops/ledgerctl/cli/arguments.h"
#include "ops/ledgerctl/cli/connection.h"

namespace paxledger {

/// `ledgerctl account statement ID`: the statement as one list, whatever the number of its pages.
ExitCode PrintPostings(const Arguments& arguments, Client& client);

}  // namespace paxledger
