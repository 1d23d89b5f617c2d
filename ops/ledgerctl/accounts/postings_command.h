#pragma once

#include "base/text/arguments.h"
#include "clients/cpp/client.h"
#include "ops/ledgerctl/cli/connection.h"

namespace paxledger {

/// `ledgerctl account statement ID`: the statement as one list, whatever the number of its pages.
ExitCode PrintPostings(const Arguments& arguments, Client& client);

}  // namespace paxledger
