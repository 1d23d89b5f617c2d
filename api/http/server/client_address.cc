#include "api/http/server/client_address.h"

#include <algorithm>
#include <optional>

#include "absl/strings/ascii.h"
#include "base/bytes.h"

namespace paxledger {
namespace {

/// Some proxies add the port, as in "192.0.2.7:50123" or "[2001:db8::7]:50123".
std::optional<IpAddress> ParseHop(std::string_view hop) {
  hop = ToStd(absl::StripAsciiWhitespace(ToAbsl(hop)));
  if (hop.starts_with('[')) return IpAddress::Parse(hop.substr(1, hop.find(']') - 1));
  return IpAddress::Parse(std::ranges::count(hop, ':') == 1 ? hop.substr(0, hop.find(':')) : hop);
}

}  // namespace

std::string ClientAddress(IpAddress peer, std::string_view forwarded_for,
                          std::span<const IpNetwork> trusted_proxies) {
  const auto has_peer = [&peer](const IpNetwork& network) { return network.Holds(peer); };
  while (!forwarded_for.empty() && std::ranges::any_of(trusted_proxies, has_peer)) {
    const size_t comma = forwarded_for.rfind(',');
    const bool is_first = comma == std::string_view::npos;
    const std::optional<IpAddress> hop = ParseHop(forwarded_for.substr(is_first ? 0 : comma + 1));
    if (!hop.has_value()) break;
    peer = *hop;
    forwarded_for = forwarded_for.substr(0, is_first ? 0 : comma);
  }
  const std::string text = peer.Format();
  return peer.is_ipv4() ? text : text.substr(1, text.size() - 2);
}

}  // namespace paxledger
