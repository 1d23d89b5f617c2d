#pragma once

#include <cstdint>
#include <string>

#include "tests/sim/sim_cluster.h"

namespace paxledger::sim {

/// Copies the journals of the cluster as they were at some moments to a store that may lose something, as a backup does; restores the last copy, or a
/// moment in it; and starts a new cluster on it (restored_cluster.h). Returns what is wrong; empty: nothing.
std::string CheckBackup(SimCluster& cluster, uint64_t seed);

}  // namespace paxledger::sim
