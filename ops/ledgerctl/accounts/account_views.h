#pragma once

#include <boost/json.hpp>
#include <string>

#include "base/text/arguments.h"
#include "ops/ledgerctl/cli/connection.h"

namespace paxledger {

/// Of a balance: "at 2026-…", or the business day that it is of and whether that is closed.
std::string MomentInWords(const boost::json::object& balance);
/// `ledgerctl account balance`
ExitCode PrintAccountBalance(const Arguments& arguments, Client& client);
/// `ledgerctl account holds`
ExitCode PrintHolds(const Arguments& arguments, Client& client);

}  // namespace paxledger
