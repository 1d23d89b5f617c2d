#include "ops/ledgerctl/cluster/accept_clock.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <cstdlib>
#include <iostream>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/time/time.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl cluster";
constexpr absl::Duration kTimeout = absl::Seconds(8);

struct NodeClock {
  std::string name;
  size_t endpoint = 0;
  int64_t offset_us = 0;  // of the machine's clock from the time of the ledger
};

std::string DurationText(int64_t micros) {
  return absl::FormatDuration(absl::Trunc(absl::Microseconds(micros), absl::Milliseconds(1)));
}

/// The nodes that respond, each once. An empty `wanted` is every node.
absl::StatusOr<std::vector<NodeClock>> FindNodes(Client& client, const std::string& wanted) {
  std::vector<NodeClock> nodes;
  absl::Status failure;
  for (size_t i = 0; i < client.endpoints(); ++i) {
    const absl::StatusOr<boost::json::object> cluster =
        ReadObject(client.Call({.target = "/v1/cluster", .timeout = kTimeout, .only = i}));
    failure.Update(cluster.status());
    if (!cluster.ok()) continue;
    const std::string name = JsonText(*cluster, "node");
    if ((wanted.empty() || name == wanted) && std::ranges::count(nodes, name, &NodeClock::name) == 0)
      nodes.push_back({name, i, JsonInteger(*cluster, "clock_offset_us")});
  }
  if (!nodes.empty()) return nodes;
  if (!failure.ok()) return failure;
  return absl::UnavailableError(
      absl::StrCat("none of the endpoints is node ", wanted, ". Nothing was changed"));
}

bool Confirm(const std::vector<NodeClock>& nodes) {
  for (const NodeClock& node : nodes) {
    Complain("%s: the clock of the machine is %s %s the ledger's time\n", node.name,
             DurationText(std::abs(node.offset_us)), node.offset_us < 0 ? "behind" : "ahead of");
  }
  Complain(
      "The ledger's time cannot be set back. Holds will expire and scheduled transfers will be paid up to "
      "the new time.\n"
      "Type accept if these clocks are right: ");
  std::string typed;
  return std::getline(std::cin, typed) && typed == "accept";
}

}  // namespace

ExitCode AcceptClock(const Arguments& arguments, Client& client) {
  const std::vector<std::string>& words = arguments.positional();
  const absl::StatusOr<std::vector<NodeClock>> nodes = FindNodes(client, words.size() > 1 ? words[1] : "");
  if (!nodes.ok()) return ReportFailure(kName, nodes.status());
  if (!arguments.Given("yes") && !Confirm(*nodes)) {
    Complain("nothing was changed\n");
    return ExitCode::kRefused;
  }
  boost::json::array accepted;
  for (const NodeClock& node : *nodes) {
    const absl::StatusOr<boost::json::object> result = ReadObject(
        client.Call({.method = HttpMethod::kPost,
                     .target = absl::StrCat("/v1/cluster/nodes/", UrlEncode(node.name), "/accept-clock"),
                     .timeout = kTimeout,
                     .only = node.endpoint}));
    if (!result.ok() && accepted.empty()) return ReportFailure(kName, result.status());
    if (!result.ok()) {
      return ReportFailure(
          kName, absl::UnknownError(absl::StrCat("other nodes accepted their clocks, but ", node.name,
                                                 " failed: ", result.status().message())));
    }
    accepted.push_back(*result);
    if (!arguments.Given("json")) Say("%s follows its clock: %s\n", node.name, JsonText(*result, "time"));
  }
  if (arguments.Given("json")) WriteJson(ExactJsonText(boost::json::object{{"data", std::move(accepted)}}));
  return ExitCode::kOk;
}

}  // namespace paxledger
