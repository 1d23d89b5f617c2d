#pragma once

#include <string>

#include "tests/sim/sim_cluster.h"

namespace paxledger::sim {

/// Checks the rows of every serving replica as if a peer received them in a snapshot. Returns what is wrong, or nothing.
/// It finds an id that was lost on disk even if no client asks for that id again.
std::string CheckCheckpoints(SimCluster& cluster);

}  // namespace paxledger::sim
