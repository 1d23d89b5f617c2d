#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "base/strong_id.h"
#include "cluster/directory.h"
#include "cluster/mover.h"

namespace paxledger {

/// Where one shard is and where it is to be.
struct ShardPlace {
  ShardView view;
  ReplicaId owner;
  LogIndex applied;  // here; 0 where it is not held here
  bool voting = true;
  std::vector<ReplicaId> wanted;
  MoveStep step;
  std::string step_text;
};

/// The cluster as one node sees it.
struct ClusterReport {
  std::string cluster_id;
  std::string data_centre;
  std::string node;
  ReplicaId self;
  bool has_quorum = false;
  int64_t clock_offset_us = 0;
  std::vector<ReplicaId> peers_up;
  Directory directory;
  std::vector<ShardPlace> shards;
  std::map<ReplicaId, uint32_t>
      levels;  // the highest that the release of a node knows, of those heard lately
};

/// What the nodes report about their load.
struct LoadReport {
  Directory directory;
  std::vector<uint64_t> loads;               // by shard: see `ShardLoads`
  std::map<ReplicaId, bool> has_disk_space;  // of each node that responded
};

}  // namespace paxledger
