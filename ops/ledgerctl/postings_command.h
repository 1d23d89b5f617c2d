#pragma once

#include "api/client.h"
#include "ops/ledgerctl/arguments.h"
#include "ops/ledgerctl/connection.h"

namespace paxledger {

/// `ledgerctl account statement ID`: the statement as one list, whatever the number of its pages.
ExitCode PrintPostings(const Arguments& arguments, Client& client);

}  // namespace paxledger
