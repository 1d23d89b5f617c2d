#pragma once

#include <string>
#include <vector>

#include "ops/ledgerd/node_exit.h"

namespace paxledger {

/// `ledgerd setup`: generates the keys, certificates and configuration of a cluster's nodes, and installs them on their servers.
NodeExit RunSetup(const std::vector<std::string>& words);

const char* SetupHelp();

}  // namespace paxledger
