#include "ops/ledgerctl/cli/node_status.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/strip.h"
#include "base/text/fields.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/cli/json_read.h"

namespace paxledger {
namespace json = boost::json;

BooksId ReadBooks(const json::object& from) {
  BooksId books{JsonText(from, "id"),
                static_cast<uint32_t>(JsonInteger(from, "generation")),
                {},
                JsonTrue(from, "drill")};
  for (const json::value& value : JsonArray(from, "restores")) {
    if (!value.is_object()) continue;
    const json::object& one = value.get_object();
    books.cuts.push_back({static_cast<uint32_t>(JsonInteger(one, "generation")),
                          ParseTime(JsonText(one, "complete_until")).value_or(0),
                          JsonIndexes(one, "log_indexes"), static_cast<uint32_t>(JsonInteger(one, "tag"))});
  }
  return books;
}
namespace {

Totals ReadTotals(const json::object& object) {
  return Totals{.debits_posted = JsonAmount(object, "debits_posted"),
                .credits_posted = JsonAmount(object, "credits_posted"),
                .debits_pending = JsonAmount(object, "debits_pending"),
                .credits_pending = JsonAmount(object, "credits_pending")};
}

NodeStatus::Digests ReadDigests(const json::object& object, uint64_t index) {
  return {index, JsonText(object, "journal_hash"), JsonText(object, "state_digest")};
}

std::string ReadDivergence(const json::object& divergence) {
  if (divergence.empty() || JsonTrue(divergence, "over")) return "";
  std::string text = absl::StrCat("since entry ", JsonInteger(divergence, "index"));
  for (const json::value& value : JsonArray(divergence, "keys")) {
    if (value.is_object()) absl::StrAppend(&text, ", ", JsonText(value.get_object(), "key"));
  }
  return text;
}

NodeStatus::Shard ReadShard(const json::object& object) {
  NodeStatus::Shard shard;
  shard.shard = static_cast<uint32_t>(JsonInteger(object, "shard"));
  shard.hosted = !object.contains("hosted") || JsonTrue(object, "hosted");
  shard.applied = static_cast<uint64_t>(JsonInteger(object, "applied"));
  shard.highest_seen = static_cast<uint64_t>(JsonInteger(object, "highest_seen"));
  shard.owner = static_cast<uint64_t>(JsonInteger(object, "owner"));
  shard.in_doubt = static_cast<uint64_t>(JsonInteger(object, "in_doubt"));
  shard.divergence = ReadDivergence(JsonObject(object, "divergence"));
  shard.digests = ReadDigests(object, shard.applied);
  if (const json::object& at = JsonObject(object, "digests_at"); !at.empty()) {
    shard.digests_at = ReadDigests(at, static_cast<uint64_t>(JsonInteger(at, "index")));
  }
  for (const json::value& value : JsonArray(object, "totals")) {
    if (!value.is_object()) continue;
    shard.totals.push_back({JsonText(value.get_object(), "asset"), ReadTotals(value.get_object())});
  }
  for (const json::value& value : JsonArray(object, "clearing")) {
    if (!value.is_object()) continue;
    const json::object& clearing = value.get_object();
    shard.clearing.push_back({static_cast<uint32_t>(JsonInteger(clearing, "counterpart")),
                              JsonText(clearing, "asset"), ReadTotals(clearing)});
  }
  return shard;
}

std::vector<NodeStatus::LedgerLoad> ReadBusiestLedgers(const json::object& object) {
  std::vector<NodeStatus::LedgerLoad> busiest;
  for (const json::value& value : JsonArray(object, "busiest_ledgers")) {
    if (!value.is_object()) continue;
    const json::object& load = value.get_object();
    busiest.push_back({JsonText(load, "ledger"), static_cast<uint64_t>(JsonInteger(load, "requests")),
                       static_cast<uint64_t>(JsonInteger(load, "rejected"))});
  }
  return busiest;
}

}  // namespace

uint64_t NodeStatus::applied_total() const {
  uint64_t total = 0;
  for (const Shard& shard : shards) total += shard.applied;
  return total;
}

uint64_t NodeStatus::in_doubt_total() const {
  uint64_t total = 0;
  for (const Shard& shard : shards) total += shard.in_doubt;
  return total;
}

std::vector<audit::TrustedDiskFacts> ReadTrustedDisks(const json::object& object) {
  std::vector<audit::TrustedDiskFacts> disks;
  for (const json::value& value : JsonArray(object, "trusted_disks")) {
    if (!value.is_object()) continue;
    const json::object& disk = value.get_object();
    disks.push_back({JsonText(disk, "node"), static_cast<uint64_t>(JsonInteger(disk, "write")),
                     ParseTime(JsonText(disk, "at")).value_or(0)});
  }
  return disks;
}

absl::StatusOr<NodeStatus> ParseNodeStatus(std::string_view text) {
  const absl::StatusOr<json::object> object = ParseJsonObject(text);
  if (!object.ok()) return object.status();
  NodeStatus status;
  status.cluster_id = JsonText(*object, "cluster_id");
  status.books = ReadBooks(JsonObject(*object, "books"));
  status.data_centre = JsonText(*object, "data_centre");
  status.has_quorum = JsonTrue(*object, "has_quorum");
  status.clock_offset_us = JsonInteger(*object, "clock_offset_us");
  status.disk_bytes = static_cast<uint64_t>(JsonInteger(JsonObject(*object, "disk_bytes"), "total"));
  status.disk_standing = JsonText(*object, "disk_standing");
  for (const json::value& node : JsonArray(*object, "disk_waits_for")) {
    if (node.is_string()) status.disk_waits_for.emplace_back(node.get_string());
  }
  status.trusted_disks = ReadTrustedDisks(*object);
  status.peers_up = JsonArray(*object, "peers_up").size();
  for (const json::value& value : JsonArray(*object, "shards")) {
    if (value.is_object()) status.shards.push_back(ReadShard(value.get_object()));
  }
  if (object->contains("busiest_ledgers")) status.busiest_ledgers = ReadBusiestLedgers(*object);
  for (size_t i = 0; i < status.shards.size(); ++i) {
    if (status.shards[i].shard != i)
      return absl::InternalError("the audit status does not list shards 0, 1, 2, ...");
  }
  if (status.data_centre.empty())
    return absl::InternalError("the audit status does not name its data centre");
  return status;
}

namespace {

std::vector<NodeStatus> ReadFromEveryEndpoint(Client& client, const std::string& target) {
  std::vector<NodeStatus> statuses(client.endpoints());
  size_t missing = client.endpoints();
  for (size_t i = 0; i < client.endpoints(); ++i) {
    client.Send({.target = target, .timeout = absl::Seconds(8), .only = i}, [&, i](ClientAnswer answer) {
      const absl::Status answered = AnswerStatus(answer);
      absl::StatusOr<NodeStatus> status = answered.ok() ? ParseNodeStatus(answer.body) : answered;
      if (status.ok()) {
        statuses[i] = *std::move(status);
      } else {
        const absl::string_view why = status.status().message();
        const std::string place = absl::StrCat(client.endpoint(i), ": ");
        statuses[i].failure = absl::Status(status.status().code(), absl::StripPrefix(why, place));
      }
      statuses[i].endpoint = client.endpoint(i);
      if (--missing == 0) client.Stop();
    });
  }
  while (missing > 0) client.Run();
  return statuses;
}

}  // namespace

std::vector<NodeStatus> ReadNodeStatuses(Client& client, const std::vector<uint64_t>& indexes) {
  std::string target = "/v1/audit/status";
  if (!indexes.empty()) absl::StrAppend(&target, "?indexes=", absl::StrJoin(indexes, ","));
  return ReadFromEveryEndpoint(client, target);
}

std::vector<NodeStatus> ReadClusterStatuses(Client& client) {
  return ReadFromEveryEndpoint(client, "/v1/cluster/status");
}

std::vector<NodeStatus> ReadNodeHealth(Client& client) {
  // The audit status comes first, because older releases have only that.
  std::vector<NodeStatus> statuses = ReadNodeStatuses(client, {});
  const auto denied = [](const NodeStatus& node) { return absl::IsPermissionDenied(node.failure); };
  if (std::ranges::none_of(statuses, denied)) return statuses;
  std::vector<NodeStatus> of_operators = ReadClusterStatuses(client);
  for (size_t i = 0; i < statuses.size(); ++i) {
    if (denied(statuses[i]) && of_operators[i].failure.ok()) statuses[i] = std::move(of_operators[i]);
  }
  return statuses;
}

}  // namespace paxledger
