#pragma once

#include <string>

#include "tests/sim/sim_cluster.h"

namespace paxledger::sim {

/// No machine that counts has anything left to archive or to prune. True in a cluster without an archive.
bool IsArchiveSettled(SimCluster& cluster);

/// Reads all pruned history of every machine that counts into its cache, so that other checkers can read it without waiting.
/// Returns a complaint if some of it is not in the archive.
std::string LoadArchivedHistory(SimCluster& cluster);
/// The same for one node, whose workers are idle.
std::string LoadArchivedHistory(Node& node, SimArchiveWorkers& workers);

}  // namespace paxledger::sim
