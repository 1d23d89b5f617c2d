#include "ops/ledgerctl/cluster/rebalance_plan.h"

#include <map>

#include "absl/strings/str_cat.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/table.h"

namespace paxledger {
namespace {

std::string GroupedMember(const boost::json::object& object, std::string_view name) {
  return Grouped(static_cast<uint64_t>(JsonInteger(object, name)));
}

std::string NoteOnNode(const boost::json::object& node) {
  if (!node.contains("has_disk_space")) return "did not respond";
  return JsonTrue(node, "has_disk_space") ? "" : "too little disk space to take a shard";
}

}  // namespace

std::string RenderRebalanceTables(const boost::json::object& plan) {
  TextTable nodes({"node", "data centre", "shards", "load", "planned shards", "planned load", "note"});
  for (const boost::json::object& node : JsonObjects(plan, "nodes")) {
    nodes.Add({JsonText(node, "name"), JsonText(node, "data_centre"), GroupedMember(node, "shards"),
               GroupedMember(node, "load"), GroupedMember(node, "planned_shards"),
               GroupedMember(node, "planned_load"), NoteOnNode(node)});
  }
  nodes.DropEmptyColumns();
  std::string text =
      absl::StrCat(nodes.Render(), "Load is the number of commands in the last ten minutes.\n");
  if (JsonArray(plan, "moves").empty()) return text;

  std::map<int64_t, std::string> loads;
  for (const boost::json::object& shard : JsonObjects(plan, "shards"))
    loads[JsonInteger(shard, "shard")] = GroupedMember(shard, "load");
  TextTable moves({"shard", "load", "from", "to"});
  for (const boost::json::object& move : JsonObjects(plan, "moves")) {
    const int64_t shard = JsonInteger(move, "shard");
    moves.Add({absl::StrCat(shard), loads[shard], JsonText(move, "from"), JsonText(move, "to")});
  }
  return absl::StrCat(text, "\n", moves.Render());
}

absl::Status CheckAllNodesReported(const boost::json::object& plan) {
  for (const boost::json::object& node : JsonObjects(plan, "nodes")) {
    if (node.contains("has_disk_space") || JsonInteger(node, "planned_shards") == 0) continue;
    return absl::FailedPreconditionError(
        absl::StrCat(JsonText(node, "name"),
                     " did not report its load. Nothing was changed. Start that node, then try again"));
  }
  return absl::OkStatus();
}

}  // namespace paxledger
