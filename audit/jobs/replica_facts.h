#pragma once

#include <cstdint>
#include <vector>

#include "audit/report/report.h"
#include "txn/context/node_report.h"

namespace paxledger::audit {

/// Every member of every shard that has entries, as `report` says, was compared with another at an index.
bool IsWhole(const std::vector<ShardComparison>& comparisons, const AuditReport& report);

/// Adds to what the fold of the journals says how the replicas of each shard compare: `comparisons`, by shard, as they are now, and what
/// `node` found to differ before, for a day after it was healed. A data centre that was not compared is named, and makes the verdict
/// "incomplete" where it was "pass".
/// Units: `now_us` is wall clock, microseconds since the Unix epoch.
void AddReplicas(const std::vector<ShardComparison>& comparisons, const NodeReport& node, int64_t now_us,
                 AuditReport* report);

}  // namespace paxledger::audit
