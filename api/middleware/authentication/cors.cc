#include "api/middleware/authentication/cors.h"

#include <algorithm>
#include <string_view>

#include "absl/strings/match.h"
#include "base/bytes.h"

namespace paxledger {

namespace {

bool IsEndpoint(std::string_view origin, const FleetView& fleet) {
  constexpr std::string_view kScheme = "https://";
  if (!origin.starts_with(kScheme)) return false;
  origin.remove_prefix(kScheme.size());
  return std::ranges::any_of(fleet.directory.nodes, [origin](const NodeEntry& node) {
    std::string_view address = node.https_address;
    if (address.ends_with(":443")) address.remove_suffix(4);  // which browsers leave out
    return node.state != NodeState::kGone && !address.empty() &&
           absl::EqualsIgnoreCase(ToAbsl(address), ToAbsl(origin));
  });
}

}  // namespace

void AddCorsHeaders(const HttpRequest& request, const FleetView& fleet, HttpResponse* response,
                    std::span<const std::string> public_origins) {
  response->AddHeader("Vary", "Origin");
  if (!IsEndpoint(request.origin, fleet) && std::ranges::count(public_origins, request.origin) == 0) return;
  response->AddHeader("Access-Control-Allow-Origin", request.origin);
  if (request.method != "OPTIONS" || request.access_control_request_method.empty()) {
    response->AddHeader("Access-Control-Expose-Headers", "*");
    return;
  }
  // Without Allow-Credentials `*` is every header but Authorization.
  response->AddHeader("Access-Control-Allow-Headers", "Authorization, *");
  response->AddHeader("Access-Control-Allow-Methods", "GET, HEAD, POST, PUT, PATCH, DELETE");
  response->AddHeader("Access-Control-Max-Age", "600");
}

}  // namespace paxledger
