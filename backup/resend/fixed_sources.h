#pragma once

#include <optional>
#include <string>

#include "ledger/transfer.h"

namespace paxledger::backup {

/// The request of a committed order, changed so that each source pays what it paid then, whatever the balances are now. The order keeps its
/// names, share rules and legs of 0, which its follow-ups need. Returns nullopt if no leg has a name.
std::optional<std::string> RequestWithFixedSources(const Transaction& order);

}  // namespace paxledger::backup
