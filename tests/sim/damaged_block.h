#pragma once

#include <string>

#include "base/random.h"
#include "tests/sim/sim_cluster.h"

namespace paxledger::sim {

/// Makes some neighbouring rows unreadable on a machine that is down, and repairs the disk as `ledgerd` does. Only a lost machine has damage
/// in its log. Returns what was damaged, or nothing if the chosen table is empty.
std::string DamageBlockAndRepair(SimCluster& cluster, uint32_t machine, Random& random);

}  // namespace paxledger::sim
