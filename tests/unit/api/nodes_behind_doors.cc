#include "tests/unit/api/nodes_behind_doors.h"

#include <utility>
#include <vector>

#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger {

NodesBehindDoors::NodesBehindDoors(uint64_t seed, uint32_t level)
    : cluster_(std::make_unique<ShellCluster>(seed, 1, ShellCluster::Founders::kAll, ShellCluster::kShards,
                                              std::vector<ShardRouting>{}, level)) {}
NodesBehindDoors::~NodesBehindDoors() = default;

LedgerService& NodesBehindDoors::node(uint32_t id) { return cluster_->node(id); }
Clock& NodesBehindDoors::clock(uint32_t id) { return cluster_->clock(id); }
int64_t NodesBehindDoors::now_us() const { return cluster_->now_us(); }
void NodesBehindDoors::RunFor(absl::Duration time) { cluster_->RunFor(time); }
void NodesBehindDoors::Kill(uint32_t id) { cluster_->Kill(id); }
void NodesBehindDoors::StartNode(uint32_t id) { cluster_->StartNode(id); }
void NodesBehindDoors::Fund(std::string id, Amount amount) { cluster_->Fund(std::move(id), amount); }

bool NodesBehindDoors::RunUntil(const std::function<bool()>& condition, absl::Duration time) {
  return cluster_->RunUntil(std::cref(condition), time);
}

TransactionResult NodesBehindDoors::Pay(uint32_t via, std::string id, std::string from, std::string to,
                                        Amount amount) {
  return cluster_->Pay(via, std::move(id), std::move(from), std::move(to), amount);
}

int64_t NodesBehindDoors::Balance(uint32_t via, std::string id) {
  return cluster_->Balance(via, std::move(id));
}

}  // namespace paxledger
