#pragma once

#include <functional>
#include <string>

#include "tests/sim/sim_cluster.h"

namespace paxledger::sim {

/// Has the auditor fold the journals of all shards, from one replica of each after the other, and returns what it finds; empty:
/// nothing. Nothing may be in doubt any more, and every journal whole.
std::string CheckAudit(SimCluster& cluster);

/// Runs the simulation until a condition holds.
using RunUntilTrue = std::function<void(const std::function<bool()>&)>;
/// Audits the running cluster, with the indexes of all replicas. Returns the first finding, or nothing.
std::string CheckIndexes(SimCluster& cluster, const RunUntilTrue& run_until);

}  // namespace paxledger::sim
