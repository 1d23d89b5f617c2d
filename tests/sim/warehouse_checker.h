#pragma once

#include <cstdint>
#include <string>

#include "tests/sim/sim_cluster.h"

namespace paxledger::sim {

/// Exports each ledger of a settled cluster, in windows of random sizes and with restarts. The rows must be the shards' Merkle trees, and
/// must add up to each account's totals. Returns what is wrong; empty: nothing.
std::string CheckWarehouse(SimCluster& cluster, uint64_t seed);

}  // namespace paxledger::sim
