#pragma once

#include "ops/ledgerctl/cli/commands.h"

namespace paxledger {

/// `transaction check`: lists the captures and refunds that an earlier release booked although they break a guard.
Subcommand CheckOrdersSubcommand();

}  // namespace paxledger
