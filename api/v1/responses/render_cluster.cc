#include <algorithm>
#include <map>

#include "api/v1/responses/render.h"
#include "cluster/balance/placement_planner.h"
#include "cluster/placement.h"

namespace paxledger {

namespace {

void AppendNode(std::string* out, const ClusterReport& report, const NodeEntry& node) {
  const auto holds = [&](const ShardPlace& place) { return place.view.members.Contains(node.number); };
  const bool up = node.number == report.self || std::find(report.peers_up.begin(), report.peers_up.end(),
                                                          node.number) != report.peers_up.end();
  JsonFields to(out);
  to.Text("name", node.name).Number("number", node.number.value).Text("data_centre", node.data_centre);
  to.Text("state", NodeStateName(node.state)).Text("peer_address", node.peer_address);
  to.Text("https_address", node.https_address).TextIfAny("machine", node.machine).Flag("up", up);
  to.Number("replicas", std::count_if(report.shards.begin(), report.shards.end(), holds));
  if (auto known = report.levels.find(node.number); known != report.levels.end())
    to.Number("level_max", known->second);
}

/// Those that are gone are left out: nothing can be asked of them.
std::vector<NodeEntry> ListedNodes(const Directory& directory) {
  std::vector<NodeEntry> nodes = directory.nodes;
  std::erase_if(nodes, [](const NodeEntry& node) { return node.state == NodeState::kGone; });
  return nodes;
}

void AddNodes(JsonFields& to, std::string_view name, const ClusterReport& report) {
  to.List(name, ListedNodes(report.directory),
          [&](const NodeEntry& node, std::string* out) { AppendNode(out, report, node); });
}

std::string_view StateOf(const MoveStep& step) {
  if (std::holds_alternative<move::InPlace>(step)) return "in_place";
  if (std::holds_alternative<move::Waiting>(step)) return "waiting";
  return "moving";
}

void AppendShard(const ShardPlace& place, std::string* out) {
  const auto& members = place.view.members;
  JsonFields to(out);
  to.Number("shard", place.view.shard.value).Number("owner", place.owner.value);
  to.Number("applied", place.applied.value).Flag("voting", place.voting);
  to.IdList("members", members.members).Number("members_since", members.since.value);
  to.IdList("wanted", place.wanted);
  to.List("replicas", place.view.hosts, [&](const auto& host, std::string* one) {
    JsonFields(one)
        .Number("number", host.first.value)
        .Number("durable", host.second.value)
        .Flag("member", members.Contains(host.first));
  });
  to.Number("newest", place.view.newest.value).Text("state", StateOf(place.step));
  to.Text("step", place.step_text);
}

struct NodeLoad {
  size_t shards = 0;
  uint64_t load = 0;
};

std::map<ReplicaId, NodeLoad> LoadByNode(const Placement& placement, const std::vector<uint64_t>& loads) {
  std::map<ReplicaId, NodeLoad> nodes;
  for (size_t shard = 0; shard < placement.size(); ++shard) {
    for (const ReplicaId node : placement[shard]) {
      ++nodes[node].shards;
      nodes[node].load += loads[shard];
    }
  }
  return nodes;
}

void AppendPin(const Pin& pin, std::string* out) {
  JsonFields(out).Number("shard", pin.shard.value).Text("node", pin.node);
}

}  // namespace

void AddTrustedDisks(JsonFields& to, const std::vector<TrustedDisk>& disks) {
  if (disks.empty()) return;
  to.List("trusted_disks", disks, [](const TrustedDisk& disk, std::string* out) {
    JsonFields one(out);
    one.Text("node", disk.node).Number("number", disk.number.value).Number("write", disk.write);
    AddTime(one, "at", disk.at_us);
  });
}

HttpResponse RenderCluster(const ClusterReport& report) {
  HttpResponse response;
  {
    JsonFields to(&response.body);
    to.Text("cluster_id", report.cluster_id).Text("data_centre", report.data_centre);
    to.Text("node", report.node).Number("replica", report.self.value);
    to.Flag("has_quorum", report.has_quorum).Number("clock_offset_us", report.clock_offset_us);
    to.IdList("peers_up", report.peers_up).Number("version", report.directory.version);
    to.Number("level", report.directory.level);
    AddNodes(to, "nodes", report);
    to.List("pins", report.directory.pins, AppendPin).List("shards", report.shards, AppendShard);
    if (!report.directory.queued_moves.empty())
      to.Number("queued_moves", report.directory.queued_moves.size());
    AddTrustedDisks(to, report.directory.trusted_disks);
  }
  return response;
}

HttpResponse RenderClusterNodes(const ClusterReport& report) {
  HttpResponse response;
  {
    JsonFields to(&response.body);
    AddNodes(to, "data", report);
    to.Number("version", report.directory.version);
  }
  return response;
}

HttpResponse RenderRebalancePlan(const LoadReport& report, const RebalancePlan& plan) {
  const Directory& directory = report.directory;
  const auto shards = static_cast<uint32_t>(report.loads.size());
  std::map<ReplicaId, NodeLoad> now = LoadByNode(WantedPlacement(directory, shards), report.loads);
  std::map<ReplicaId, NodeLoad> planned = LoadByNode(plan.result, report.loads);
  HttpResponse response;
  {
    JsonFields to(&response.body);
    to.Number("version", directory.version).Number("queued_moves", directory.queued_moves.size());
    to.List("nodes", ListedNodes(directory), [&](const NodeEntry& node, std::string* out) {
      JsonFields one(out);
      one.Text("name", node.name).Text("data_centre", node.data_centre);
      one.Number("shards", now[node.number].shards).Number("load", now[node.number].load);
      one.Number("planned_shards", planned[node.number].shards)
          .Number("planned_load", planned[node.number].load);
      if (const auto disk = report.has_disk_space.find(node.number); disk != report.has_disk_space.end())
        one.Flag("has_disk_space", disk->second);
    });
    to.List("shards", report.loads, [shard = 0](uint64_t load, std::string* out) mutable {
      JsonFields(out).Number("shard", shard++).Number("load", load);
    });
    to.List("moves", plan.moves, [&](const RebalanceMove& move, std::string* out) {
      JsonFields one(out);
      one.Number("shard", move.shard.value).Text("from", directory.Find(move.from)->name);
      one.Text("to", directory.Find(move.to)->name);
    });
  }
  return response;
}

HttpResponse RenderDirectoryResult(const DirectoryResult& result) {
  HttpResponse response;
  JsonFields(&response.body).Number("number", result.number.value).Number("version", result.version);
  return response;
}

}  // namespace paxledger
