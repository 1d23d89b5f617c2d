#pragma once

#include <boost/json/object.hpp>
#include <string>
#include <string_view>

#include "ops/ledgerctl/cli/commands.h"

namespace paxledger {

/// `ledgerctl transfer list`
Subcommand ListTransfersSubcommand();
/// `ledgerctl transaction list`
Subcommand ListTransactionsSubcommand();

/// The member `name` of `item` as a decimal of the item's `asset`.
std::string DecimalAmount(const boost::json::object& item, std::string_view name);

}  // namespace paxledger
