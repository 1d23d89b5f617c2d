#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "services/runtime/gather.h"
#include "services/runtime/node_client.h"

/// Calls from a service to the same service on other nodes. The first byte of a request tells the receiver which call it is.
/// Format:  docs/internals/formats.md#neighbour-messages
namespace paxledger {

template <class Request, class Response>
struct PeerCall {
  std::string (*encode)(const Request& request);
  /// Returns nullopt for bytes that are no response. A node that fails, or does not know the call, sends an empty string.
  std::optional<Response> (*decode)(std::string_view response);
};

template <class Response>
struct PeerReply {
  ReplicaId node;
  std::string data_centre;
  std::optional<Response> response;  // nullopt: the node sent no valid response in time
};
template <class Response>
using PeerReplies = std::vector<PeerReply<Response>>;

/// Sends all `requests` at once to every other node, or to `only` one. Returns the replies to each request. Waits at most a second.
/// Errors: kCancelled  the server is shutting down
template <class Request, class Response>
Task<absl::StatusOr<std::vector<PeerReplies<Response>>>> CallPeersWithEach(NodeClient& node,
                                                                           PeerCall<Request, Response> call,
                                                                           std::vector<Request> requests,
                                                                           std::optional<ReplicaId> only,
                                                                           Deadline deadline) {
  const auto send = [&](size_t i, auto done) {
    node.service().AskNeighbours(call.encode(requests[i]), only, deadline, std::move(done));
  };
  auto rounds = co_await Gather<std::vector<NeighbourAnswer>>(node.queue(), requests.size(), send);
  if (!rounds.ok()) co_return rounds.status();
  std::vector<PeerReplies<Response>> decoded;
  for (std::vector<NeighbourAnswer>& round : *rounds) {
    PeerReplies<Response>& replies = decoded.emplace_back();
    for (NeighbourAnswer& one : round) {
      replies.push_back({one.node, std::move(one.data_centre),
                         one.said.has_value() ? call.decode(*one.said) : std::nullopt});
    }
  }
  co_return decoded;
}

/// The same for one request.
template <class Request, class Response>
Task<absl::StatusOr<PeerReplies<Response>>> CallPeers(NodeClient& node, PeerCall<Request, Response> call,
                                                      Request request, std::optional<ReplicaId> only,
                                                      Deadline deadline) {
  std::vector<Request> requests;
  requests.push_back(std::move(request));
  auto rounds = co_await CallPeersWithEach(node, call, std::move(requests), only, deadline);
  if (!rounds.ok()) co_return rounds.status();
  co_return std::move(rounds->front());
}

}  // namespace paxledger
