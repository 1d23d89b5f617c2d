#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tests/sim/sim_cluster.h"

namespace paxledger::sim {

/// Starts a new cluster of three on journals, by shard, that were restored from a run of `old`. Its nodes crash while their first entries are under way.
/// It must be a cluster of its own, decide what was in flight, take a payment, agree, and pass the audit. Returns what is wrong; empty: nothing.
/// `last_us`: the latest time in the journals.
std::string CheckRestoredCluster(const SimCluster& old, const std::vector<std::vector<std::string>>& journals,
                                 int64_t last_us, uint64_t seed);

}  // namespace paxledger::sim
