#include "ops/ledgerctl/cluster/archive_progress.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/strip.h"
#include "base/level.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/cli/json_read.h"

namespace paxledger {
namespace {

constexpr absl::Duration kArchivePollTimeout = absl::Seconds(4);

NodeArchiveProgress ParseArchiveProgress(const std::string& endpoint, const ClientAnswer& answer) {
  NodeArchiveProgress node;
  node.name = endpoint;
  const absl::StatusOr<boost::json::object> status = ReadObject(answer);
  if (!status.ok()) {
    node.failure = {status.status().code(), absl::StripPrefix(status.status().message(), endpoint + ": ")};
    return node;
  }
  const auto number = [](const boost::json::object& object, std::string_view name) {
    return static_cast<uint64_t>(JsonInteger(object, name));
  };
  if (status->contains("node")) node.name = JsonText(*status, "node");
  node.format_level = static_cast<uint32_t>(number(*status, "format_level"));
  node.configured = JsonTrue(JsonObject(*status, "archive"), "configured");
  node.last_error = JsonText(JsonObject(*status, "archive"), "last_error");
  for (const boost::json::object& shard : JsonObjects(*status, "shards")) {
    if (!JsonTrue(shard, "hosted")) continue;
    const boost::json::object& archive = JsonObject(shard, "archive");
    node.shards.push_back({.shard = static_cast<uint32_t>(number(shard, "shard")),
                           .applied = number(shard, "applied"),
                           .archived_through = number(archive, "archived_through"),
                           .archived_until = JsonText(archive, "archived_until"),
                           .pruned_through = number(archive, "pruned_through"),
                           .segments = number(archive, "segments"),
                           .bytes = number(archive, "bytes"),
                           .due = JsonTrue(archive, "due")});
  }
  return node;
}

/// Several endpoints can lead to one node, which is then listed once.
std::vector<NodeArchiveProgress> PollArchiveEndpoints(Client& client) {
  std::vector<NodeArchiveProgress> responses(client.endpoints());
  size_t missing = responses.size();
  for (size_t i = 0; i < responses.size(); ++i) {
    client.Send({.target = "/v1/cluster/status", .timeout = kArchivePollTimeout, .only = i},
                [&, i](const ClientAnswer& answer) {
                  responses[i] = ParseArchiveProgress(client.endpoint(i), answer);
                  if (--missing == 0) client.Stop();
                });
  }
  while (missing > 0) client.Run();
  std::vector<NodeArchiveProgress> nodes;
  for (NodeArchiveProgress& node : responses) {
    if (std::ranges::count(nodes, node.name, &NodeArchiveProgress::name) == 0)
      nodes.push_back(std::move(node));
  }
  return nodes;
}

}  // namespace

absl::StatusOr<ArchivePoller> ArchivePoller::Create(const Arguments& arguments) {
  absl::StatusOr<ClientOptions> options = ReadClientOptions(arguments, 1);
  if (!options.ok()) return options.status();
  options->on_waiting = nullptr;
  absl::StatusOr<std::unique_ptr<Client>> client = Client::Create(*options);
  if (!client.ok()) return client.status();
  const std::vector<NodeArchiveProgress> named = PollArchiveEndpoints(**client);
  // If this fails, so does each poll, which then reports the cause.
  const boost::json::object listed =
      ReadObject((*client)->Call({.target = "/v1/endpoints", .timeout = kArchivePollTimeout}))
          .value_or(boost::json::object());
  ArchivePoller poller;
  for (const boost::json::object& node : JsonObjects(listed, "data")) {
    const std::string& name = poller.members_.emplace_back(JsonText(node, "node"));
    const std::string url = JsonText(node, "url");
    if (!url.empty() && std::ranges::count(named, name, &NodeArchiveProgress::name) == 0 &&
        std::ranges::count(options->endpoints, url) == 0)
      options->endpoints.push_back(url);
  }
  client = Client::Create(*std::move(options));
  if (!client.ok()) return client.status();
  poller.client_ = *std::move(client);
  return poller;
}

std::vector<NodeArchiveProgress> ArchivePoller::Poll() {
  std::vector<NodeArchiveProgress> nodes = PollArchiveEndpoints(*client_);
  // An endpoint that gave no name may be any of the members.
  if (std::ranges::count(nodes, 0U, &NodeArchiveProgress::format_level) > 0) return nodes;
  for (const std::string& member : members_) {
    if (std::ranges::count(nodes, member, &NodeArchiveProgress::name) > 0) continue;
    NodeArchiveProgress& absent = nodes.emplace_back();
    absent.name = member;
    absent.failure = absl::UnavailableError("its address is not known. Add it to --endpoints");
  }
  return nodes;
}

void ArchivePoller::Pause(absl::Duration span) {
  client_->After(span, [this] { client_->Stop(); });
  client_->Run();
}

std::string WhyNothingIsArchived(const std::vector<NodeArchiveProgress>& nodes) {
  if (std::ranges::none_of(nodes, [](const NodeArchiveProgress& node) { return node.failure.ok(); }))
    return "";
  std::vector<std::string> reasons;
  if (std::ranges::none_of(nodes, &NodeArchiveProgress::configured))
    reasons.emplace_back(
        "No node that responded has an archive. Name one in each node's configuration, and restart the "
        "nodes.");
  if (!IsActive(Feature::kArchive,
                std::ranges::max(nodes, {}, &NodeArchiveProgress::format_level).format_level)) {
    reasons.push_back(absl::StrCat("The cluster's format level is below ", LevelOf(Feature::kArchive),
                                   ". Upgrade every node, then run: ledgerctl cluster upgrade finish"));
  }
  return reasons.empty() ? "" : "History is not being archived. " + absl::StrJoin(reasons, " ");
}

std::string WarnOfPartialArchive(const std::vector<NodeArchiveProgress>& nodes) {
  std::vector<std::string> without;
  for (const NodeArchiveProgress& node : nodes) {
    if (node.failure.ok() && !node.configured) without.push_back(node.name);
  }
  if (without.empty() || std::ranges::none_of(nodes, &NodeArchiveProgress::configured)) return "";
  return absl::StrCat("Only some nodes have an archive. Add the same archive to the configuration of ",
                      absl::StrJoin(without, ", "), ".");
}

}  // namespace paxledger
