#include "tests/unit/api/api_nodes.h"

#include <utility>
#include <vector>

#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger {

NodesBehindServers::NodesBehindServers(uint64_t seed, uint32_t level)
    : cluster_(std::make_unique<ShellCluster>(seed, 1, ShellCluster::Founders::kAll, ShellCluster::kShards,
                                              std::vector<ShardRouting>{}, level)) {}
NodesBehindServers::~NodesBehindServers() = default;

LedgerService& NodesBehindServers::node(uint32_t id) { return cluster_->node(id); }
Clock& NodesBehindServers::clock(uint32_t id) { return cluster_->clock(id); }
int64_t NodesBehindServers::now_us() const { return cluster_->now_us(); }
void NodesBehindServers::RunFor(absl::Duration time) { cluster_->RunFor(time); }
void NodesBehindServers::Kill(uint32_t id) { cluster_->Kill(id); }
void NodesBehindServers::StartNode(uint32_t id) { cluster_->StartNode(id); }
void NodesBehindServers::Fund(std::string id, Amount amount) { cluster_->Fund(std::move(id), amount); }

bool NodesBehindServers::RunUntil(const std::function<bool()>& condition, absl::Duration time) {
  return cluster_->RunUntil(std::cref(condition), time);
}

TransactionResult NodesBehindServers::Pay(uint32_t via, std::string id, std::string from, std::string to,
                                          Amount amount) {
  return cluster_->Pay(via, std::move(id), std::move(from), std::move(to), amount);
}

int64_t NodesBehindServers::Balance(uint32_t via, std::string id) {
  return cluster_->Balance(via, std::move(id));
}

}  // namespace paxledger
