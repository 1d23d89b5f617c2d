#include "ops/ledgerctl/cluster/archive_view.h"

#include <algorithm>
#include <map>
#include <ranges>

#include "absl/strings/str_cat.h"
#include "base/json/json_fields.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

/// Each shard as the node sees it that knows the most of its archive.
std::map<uint32_t, ShardArchiveProgress> ArchivedShards(const std::vector<NodeArchiveProgress>& nodes) {
  std::map<uint32_t, ShardArchiveProgress> shards;
  for (const NodeArchiveProgress& node : nodes) {
    for (const ShardArchiveProgress& shard : node.shards) {
      ShardArchiveProgress& known = shards.try_emplace(shard.shard, shard).first->second;
      if (shard.archived_through > known.archived_through) known = shard;
    }
  }
  return shards;
}

std::vector<std::string> ArchiveWarnings(const std::vector<NodeArchiveProgress>& nodes) {
  std::vector<std::string> warnings = {WhyNothingIsArchived(nodes), WarnOfPartialArchive(nodes)};
  std::erase(warnings, "");
  return warnings;
}

void PrintArchiveTables(const std::vector<NodeArchiveProgress>& nodes) {
  TextTable archived({"shard", "archived through", "until (UTC)", "segments", "bytes"});
  TextTable local({"shard", "node", "applied", "removed through", "due"});
  for (const auto& [number, shard] : ArchivedShards(nodes)) {
    archived.Add({absl::StrCat(number), Grouped(shard.archived_through), shard.archived_until.substr(0, 19),
                  Grouped(shard.segments), Grouped(shard.bytes)});
    for (const NodeArchiveProgress& node : nodes) {
      const auto own = std::ranges::find(node.shards, number, &ShardArchiveProgress::shard);
      if (own == node.shards.end()) continue;
      const char* due = own->due ? "yes" : "no";
      local.Add({absl::StrCat(number), node.name, Grouped(own->applied), Grouped(own->pruned_through),
                 node.configured ? due : "no archive"});
    }
  }
  WriteTable(archived);
  Say("\n");
  WriteTable(local);
}

void AppendNodeProgress(const NodeArchiveProgress& node, std::string* out) {
  JsonFields to(out);
  to.Text("node", node.name);
  if (!node.failure.ok()) {
    to.Text("failure", ToStd(node.failure.message()));
    return;
  }
  to.Flag("configured", node.configured).TextOrNull("last_error", node.last_error);
  to.List("shards", node.shards, [](const ShardArchiveProgress& shard, std::string* one) {
    JsonFields(one)
        .Number("shard", shard.shard)
        .Number("applied", shard.applied)
        .Number("pruned_through", shard.pruned_through)
        .Flag("due", shard.due);
  });
}

}  // namespace

void PrintArchiveProgress(const std::vector<NodeArchiveProgress>& nodes) {
  const auto has_archive = [](const NodeArchiveProgress& node) {
    return node.configured || std::ranges::any_of(node.shards, &ShardArchiveProgress::segments);
  };
  if (std::ranges::any_of(nodes, has_archive)) PrintArchiveTables(nodes);
  for (const NodeArchiveProgress& node : nodes) {
    if (!node.last_error.empty()) Say("%s: last error: %s\n", node.name, node.last_error);
  }
  for (const std::string& warning : ArchiveWarnings(nodes)) Say("%s\n", warning);
}

std::string ArchiveProgressJson(const std::vector<NodeArchiveProgress>& nodes) {
  const std::map<uint32_t, ShardArchiveProgress> shards = ArchivedShards(nodes);
  std::string out;
  JsonFields(&out)
      .List("shards", shards | std::views::values,
            [](const ShardArchiveProgress& shard, std::string* one) {
              JsonFields(one)
                  .Number("shard", shard.shard)
                  .Number("archived_through", shard.archived_through)
                  .TextOrNull("archived_until", shard.archived_until)
                  .Number("segments", shard.segments)
                  .Number("bytes", shard.bytes);
            })
      .List("nodes", nodes, AppendNodeProgress)
      .TextList("warnings", ArchiveWarnings(nodes));
  return out;
}

}  // namespace paxledger
