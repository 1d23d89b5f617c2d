#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "absl/strings/string_view.h"
#include "cluster/genesis.h"
#include "ops/ledgerd/restored_genesis.h"

namespace paxledger {

inline constexpr uint64_t kNodesPerDataCentreMax = 26;  // they are named by letters

struct ClusterOptions {
  std::vector<Member> members;
  uint32_t shards = 0;
  ShardMode mode = ShardMode::kLeaderless;
  bool main_together = true;
  RestoreRequest restore;  // if it names a backup, that determines `shards` and `main_together`
};

struct NewCluster {
  Genesis genesis;
  std::optional<BooksFound> backup;
};

/// The only node of a data centre has its name. Several nodes are dc1-a, dc1-b, and so on.
std::string DefaultNodeName(absl::string_view data_centre, uint64_t index, uint64_t nodes_in_data_centre);

/// Chooses the id of a new cluster and, for a restore, the restore point. Writes nothing.
/// Errors: as of CreateGenesis and FindBooks
[[nodiscard]] absl::StatusOr<NewCluster> PlanCluster(const ClusterOptions& options);

/// Describes the cluster on standard output. `path` is its genesis file.
void PrintCluster(const std::string& path, const NewCluster& cluster);

}  // namespace paxledger
