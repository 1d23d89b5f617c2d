#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "audit/report/report.h"

namespace paxledger {

/// The cluster as a node shows it at `GET /v1/cluster`.
struct ClusterView {
  struct Node {
    std::string name;
    uint64_t number = 0;
    std::string data_centre;
    std::string state;
    std::string peer_address;
    bool up = false;
    uint64_t replicas = 0;
    uint64_t level_max = 0;  // of formats, that its release knows; 0: it was not heard for a minute
    std::string machine{};   // empty: it has one of its own
  };
  struct Replica {
    uint64_t number = 0;
    uint64_t durable = 0;
    bool member = false;
  };
  struct Shard {
    uint64_t shard = 0;
    uint64_t owner = 0;
    std::vector<uint64_t> members;
    uint64_t members_since = 0;  // the entry that chose them
    std::vector<Replica> replicas;
    uint64_t newest = 0;
    std::string state;
    std::string step;

    /// Most of the members were heard to hold it: to a node that has just started, or was cut off, others may seem to be members than are.
    bool heard() const;
    /// Members are those that are wanted, and nobody else holds a replica.
    bool in_place() const;
  };

  std::string node;  // that answered
  uint64_t version = 0;
  uint64_t level = 1;  // of formats, in force
  uint64_t queued_moves = 0;
  std::vector<Node> nodes;
  std::vector<Shard> shards;
  std::vector<audit::TrustedDiskFacts> trusted_disks;

  /// nullptr: there is none.
  const Node* FindNode(std::string_view name) const;
  const Node* FindNumber(uint64_t number) const;
  /// The nodes with this machine label. A node without a label is a machine with its own name.
  std::vector<const Node*> OnMachine(std::string_view machine) const;
  /// That vote, and that it keeps for the others although it left.
  size_t ReplicasOf(uint64_t number) const;
  size_t in_place() const;
  /// The highest level that all nodes know but those that are named; that in force where one of them was not heard.
  uint64_t LevelAtHand(const std::vector<std::string>& without) const;
  /// So many shards have no majority while `name` is stopped and those that are `missing` are not back.
  /// A member counts only once it holds the entry that chose the members. Until then it needs a majority of the earlier ones.
  size_t ShardsWithout(std::string_view name, const std::vector<std::string>& missing) const;
  /// nullptr: of every shard it is known who holds it.
  const Shard* FirstUnheard() const;
  /// Of the first shard that is moving, or else not in place: "shard 3: dc1-b fetches, at 120 of 300"; empty: all are.
  std::string next_step() const;
};

/// Errors: kInternal  not such a document
[[nodiscard]] absl::StatusOr<ClusterView> ParseClusterView(std::string_view json);

/// The names of the nodes that a command is about: the node `name`, or else all nodes of `machine`.
/// Errors: kNotFound
[[nodiscard]] absl::StatusOr<std::vector<std::string>> SelectNodes(const ClusterView& view,
                                                                   const std::string& name,
                                                                   const std::string& machine);

/// For a person.
std::string RenderClusterView(const ClusterView& view);
/// Which node knows which level, and what to do next.
std::string RenderLevels(const ClusterView& view);

}  // namespace paxledger
