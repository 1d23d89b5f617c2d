#pragma once

#include "ops/ledgerctl/cli/command_table.h"

namespace paxledger {

/// `transaction annotations ID` shows them.
Subcommand ShowAnnotationsSubcommand();
/// `transaction annotate ID NAME=TEXT...` changes them.
Subcommand AnnotateSubcommand();

}  // namespace paxledger
