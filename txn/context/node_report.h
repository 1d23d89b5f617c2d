#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "base/strong_id.h"
#include "cluster/directory.h"
#include "replication/rollback_guard/machine_memory.h"
#include "replication/store/engine.h"
#include "txn/shard/shard_comparison.h"
#include "txn/shard/state/shard_values.h"

/// The status of a node, and what it asks of other nodes.
namespace paxledger {

/// How much of a shard's history is in the archive, as one node sees it.
struct ShardArchiveReport {
  LogIndex archived_through;  // entries up to here are in the archive
  LogTime archived_until;     // the time of that entry
  LogIndex pruned_through;    // the history up to here is no longer on this node
  uint64_t segments = 0;
  uint64_t bytes = 0;  // of their objects
  /// History is waiting to be archived, or to be removed from this node.
  bool due = false;
};

struct ArchiveReport {
  bool configured = false;
  std::string last_error;  // of the work that is due, or else of a recent read; empty: none
};

/// One shard as this node sees it.
struct ShardReport {
  ShardId shard;
  /// False: its replicas are on other nodes, of which only owner and members were heard; nothing else is said here.
  bool hosted = true;
  std::vector<ReplicaId> members;
  LogIndex applied;
  LogIndex highest_seen;
  ReplicaId owner;
  bool voting = true;
  LogTime clock;
  DigestsAtIndex digests;
  std::optional<DigestsAtIndex> digests_at;  // at the index that was asked for, where it is still known
  std::vector<AssetTotals> totals;
  std::vector<ClearingTotals> clearing;
  uint64_t in_doubt = 0;
  /// Said also where the shard is not served because its state was found to be wrong.
  ShardComparison comparison;
  ShardArchiveReport archive;
};

struct NodeReport {
  std::string cluster_id;
  BooksId books;
  std::string data_centre;
  ReplicaId self;
  bool has_quorum = false;
  int64_t clock_offset_us = 0;    // of the machine's clock
  int64_t clock_withheld_us = 0;  // see Replica::ClockWithheldMicros
  DiskUse disk;
  DiskStanding disk_standing = DiskStanding::kSure;
  std::vector<std::string> disk_waits_for;  // names of nodes
  std::vector<TrustedDisk> trusted_disks;   // in the whole cluster
  std::vector<ReplicaId> peers_up;
  std::vector<ShardReport> shards;
  ArchiveReport archive;
};

/// What the API server of another node said to a question; nullopt: nothing, so that what it knows is unknown here.
struct NeighbourAnswer {
  ReplicaId node;
  std::string data_centre;
  std::optional<std::string> said;
};
/// Answers what the API server of another node asks. `reply` is called once, from any thread.
using NeighbourHandler =
    std::function<void(std::string question, absl::AnyInvocable<void(std::string)> reply)>;

}  // namespace paxledger
