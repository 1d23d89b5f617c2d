#pragma once

#include "ops/ledgerctl/cli/connection.h"

namespace paxledger {

/// `ledgerctl account totals ID`: the account's debits and credits by code, from all pages.
ExitCode PrintAccountTotals(const Arguments& arguments, Client& client);

}  // namespace paxledger
