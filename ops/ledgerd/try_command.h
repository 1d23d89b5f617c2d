#pragma once

#include <string>
#include <vector>

#include "ops/ledgerd/node_exit.h"

namespace paxledger {

/// `ledgerd try`: one small node on loopback with a sandbox, and all that it needs in one folder. Ends as `ledgerd run` does.
NodeExit RunTry(const std::vector<std::string>& words);

}  // namespace paxledger
