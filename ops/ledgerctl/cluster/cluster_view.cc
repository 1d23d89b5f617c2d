#include "ops/ledgerctl/cluster/cluster_view.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "audit/report/text.h"
#include "base/level.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/node_status.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace json = boost::json;
namespace {

uint64_t Number(const json::object& object, std::string_view name) {
  return static_cast<uint64_t>(JsonInteger(object, name));
}

ClusterView::Node ReadNode(const json::object& object) {
  return {.name = JsonText(object, "name"),
          .number = Number(object, "number"),
          .data_centre = JsonText(object, "data_centre"),
          .state = JsonText(object, "state"),
          .peer_address = JsonText(object, "peer_address"),
          .up = JsonTrue(object, "up"),
          .replicas = Number(object, "replicas"),
          .level_max = Number(object, "level_max"),
          .machine = JsonText(object, "machine")};
}

ClusterView::Shard ReadShard(const json::object& object) {
  ClusterView::Shard shard;
  shard.shard = Number(object, "shard");
  shard.owner = Number(object, "owner");
  shard.members_since = Number(object, "members_since");
  shard.newest = Number(object, "newest");
  shard.state = JsonText(object, "state");
  shard.step = JsonText(object, "step");
  for (const json::value& member : JsonArray(object, "members")) {
    if (member.is_int64()) shard.members.push_back(static_cast<uint64_t>(member.get_int64()));
  }
  for (const json::value& value : JsonArray(object, "replicas")) {
    if (!value.is_object()) continue;
    const json::object& replica = value.get_object();
    shard.replicas.push_back(
        {Number(replica, "number"), Number(replica, "durable"), JsonTrue(replica, "member")});
  }
  return shard;
}

std::string NameOf(const ClusterView& view, uint64_t number) {
  const ClusterView::Node* node = view.FindNumber(number);
  return node == nullptr ? absl::StrCat("(", number, ")") : node->name;
}

}  // namespace

bool ClusterView::Shard::heard() const {
  const auto holders = std::count_if(replicas.begin(), replicas.end(), std::mem_fn(&Replica::member));
  return static_cast<size_t>(holders) >= members.size() / 2 + 1;
}

bool ClusterView::Shard::in_place() const {
  return state == "in_place" && heard() &&
         std::all_of(replicas.begin(), replicas.end(), std::mem_fn(&Replica::member));
}

const ClusterView::Node* ClusterView::FindNode(std::string_view name) const {
  for (const Node& each : nodes) {
    if (each.name == name) return &each;
  }
  return nullptr;
}

const ClusterView::Node* ClusterView::FindNumber(uint64_t number) const {
  for (const Node& each : nodes) {
    if (each.number == number) return &each;
  }
  return nullptr;
}

std::vector<const ClusterView::Node*> ClusterView::OnMachine(std::string_view machine) const {
  std::vector<const Node*> found;
  for (const Node& each : nodes) {
    if ((each.machine.empty() ? each.name : each.machine) == machine) found.push_back(&each);
  }
  return found;
}

size_t ClusterView::ReplicasOf(uint64_t number) const {
  return static_cast<size_t>(std::count_if(shards.begin(), shards.end(), [number](const Shard& shard) {
    bool holds = std::any_of(shard.replicas.begin(), shard.replicas.end(),
                             [number](const Replica& replica) { return replica.number == number; });
    return holds || std::find(shard.members.begin(), shard.members.end(), number) != shard.members.end();
  }));
}

size_t ClusterView::in_place() const {
  return static_cast<size_t>(
      std::count_if(shards.begin(), shards.end(), [](const Shard& shard) { return shard.in_place(); }));
}

uint64_t ClusterView::LevelAtHand(const std::vector<std::string>& without) const {
  uint64_t at_hand = UINT64_MAX;
  for (const Node& each : nodes) {
    const bool left_out = std::find(without.begin(), without.end(), each.name) != without.end();
    if (!left_out) at_hand = std::min(at_hand, each.level_max);
  }
  return at_hand == UINT64_MAX ? level : std::max(at_hand, level);
}

size_t ClusterView::ShardsWithout(std::string_view name, const std::vector<std::string>& missing) const {
  return static_cast<size_t>(std::count_if(shards.begin(), shards.end(), [&](const Shard& shard) {
    const auto votes = std::count_if(shard.members.begin(), shard.members.end(), [&](uint64_t member) {
      const Node* holder = FindNumber(member);
      const bool is_behind = std::ranges::any_of(shard.replicas, [&](const Replica& replica) {
        return replica.number == member && replica.durable < shard.members_since;
      });
      return holder != nullptr && holder->name != name && !is_behind &&
             std::find(missing.begin(), missing.end(), holder->name) == missing.end();
    });
    return static_cast<size_t>(votes) < shard.members.size() / 2 + 1;
  }));
}

const ClusterView::Shard* ClusterView::FirstUnheard() const {
  for (const Shard& shard : shards) {
    if (!shard.heard()) return &shard;
  }
  return nullptr;
}

std::string ClusterView::next_step() const {
  // A shard that is moving says more than one whose move is queued.
  const bool any_moving =
      std::ranges::any_of(shards, [](const Shard& shard) { return shard.state == "moving"; });
  for (const Shard& shard : shards) {
    if (shard.in_place() || (any_moving && shard.state != "moving")) continue;
    bool kept = shard.state == "in_place";
    return absl::StrCat(
        "shard ", shard.shard, ": ",
        kept ? "the previous node keeps its replica until the others have the whole journal" : shard.step);
  }
  return "";
}

absl::StatusOr<ClusterView> ParseClusterView(std::string_view text) {
  const absl::StatusOr<json::object> object = ParseJsonObject(text);
  if (!object.ok()) return object.status();
  ClusterView view;
  view.node = JsonText(*object, "node");
  view.version = Number(*object, "version");
  view.level = std::max(Number(*object, "level"), uint64_t{1});
  view.queued_moves = Number(*object, "queued_moves");
  for (const json::value& node : JsonArray(*object, "nodes")) {
    if (node.is_object()) view.nodes.push_back(ReadNode(node.get_object()));
  }
  for (const json::value& shard : JsonArray(*object, "shards")) {
    if (shard.is_object()) view.shards.push_back(ReadShard(shard.get_object()));
  }
  view.trusted_disks = ReadTrustedDisks(*object);
  if (view.nodes.empty() || view.shards.empty()) {
    return absl::InternalError("the response does not list the nodes and shards of a cluster");
  }
  return view;
}

absl::StatusOr<std::vector<std::string>> SelectNodes(const ClusterView& view, const std::string& name,
                                                     const std::string& machine) {
  if (machine.empty()) {
    if (view.FindNode(name) == nullptr) return absl::NotFoundError("the cluster has no node named " + name);
    return std::vector{name};
  }
  std::vector<std::string> names;
  for (const ClusterView::Node* node : view.OnMachine(machine)) names.push_back(node->name);
  if (names.empty())
    return absl::NotFoundError(absl::StrCat("the cluster has no machine named ", machine,
                                            ". `ledgerctl cluster status` shows the machine of each node"));
  return names;
}

std::string RenderLevels(const ClusterView& view) {
  uint64_t newest = view.level;
  for (const ClusterView::Node& node : view.nodes) newest = std::max(newest, node.level_max);
  TextTable nodes({"node", "supported format levels"});
  std::string waits;
  for (const ClusterView::Node& node : view.nodes) {
    const bool heard = node.level_max > 0;
    nodes.Add({node.name, !heard               ? "? (no contact for a minute, or too old to say)"
                          : node.level_max > 1 ? absl::StrCat("1 to ", node.level_max)
                                               : "1"});
    if (node.level_max < newest) absl::StrAppend(&waits, waits.empty() ? "" : ", ", Shown(node.name));
  }
  std::string next = "Nothing is left to do.";
  if (newest > view.level) {
    next = absl::StrCat(
        "Next: ", waits.empty() ? "" : absl::StrCat("start the newer release on ", waits, ", then "),
        "run: ledgerctl cluster upgrade finish\nUntil then, you can roll back any node to the previous "
        "release.");
  } else if (view.level < kLevelMax) {
    next = absl::StrCat("Next: this ledgerctl supports format level ", kLevelMax,
                        ". To upgrade, start its release on each node.");
  }
  return absl::StrCat("The cluster is at format level ", view.level, ".\n", nodes.Render(), next, "\n");
}

std::string RenderClusterView(const ClusterView& view) {
  TextTable nodes({"node", "number", "data centre", "machine", "state", "up", "replicas", "peer address"});
  for (const ClusterView::Node& node : view.nodes) {
    nodes.Add({node.name, absl::StrCat(node.number), node.data_centre, node.machine, node.state,
               node.up ? "yes" : "NO", absl::StrCat(node.replicas),
               node.peer_address.empty() ? "-" : node.peer_address});
  }
  nodes.DropEmptyColumns();
  TextTable shards({"shard", "owner", "members", "entries", "also held by", "step"});
  for (const ClusterView::Shard& shard : view.shards) {
    std::string members;
    std::string others;
    for (uint64_t member : shard.members)
      absl::StrAppend(&members, members.empty() ? "" : " ", NameOf(view, member));
    for (const ClusterView::Replica& replica : shard.replicas) {
      if (replica.member) continue;
      uint64_t percent =
          shard.newest == 0 ? 100 : 100 * std::min(replica.durable, shard.newest) / shard.newest;
      absl::StrAppend(&others, others.empty() ? "" : " ", NameOf(view, replica.number), " ", percent, "%");
    }
    shards.Add({absl::StrCat(shard.shard), shard.owner == 0 ? "-" : NameOf(view, shard.owner), members,
                absl::StrCat(shard.newest), others.empty() ? "-" : others, shard.step});
  }
  std::string trusted;
  for (const audit::TrustedDiskFacts& disk : view.trusted_disks) {
    absl::StrAppend(&trusted, audit::TimeText(disk.at_us), ": an operator declared that the disk of ",
                    Shown(disk.node), " was the newest copy; no other node could confirm this\n");
  }
  return absl::StrCat(nodes.Render(), "\n", shards.Render(), "\n", trusted, view.in_place(), " of ",
                      view.shards.size(), " shards are in place; cluster version ", view.version,
                      ", as reported by ", Shown(view.node), "\n");
}

}  // namespace paxledger
