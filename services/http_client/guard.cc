#include "services/http_client/guard.h"

#include <algorithm>
#include <optional>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"

namespace paxledger {

absl::StatusOr<AddressGuard> AddressGuard::Of(const OutboundOptions& options) {
  AddressGuard guard;
  for (const std::string& text : options.allowed_networks) {
    const std::optional<IpNetwork> network = IpNetwork::Parse(text);
    if (!network.has_value())
      return absl::InvalidArgumentError(
          absl::StrCat("allowed_networks: ", text, " is not a network such as 10.1.0.0/16"));
    guard.networks_.push_back(*network);
  }
  for (const std::string& text : options.allowed_hosts) {
    const std::string host = absl::AsciiStrToLower(text);
    const bool many = host.starts_with("*.");
    if (!IsHostName(host.substr(many ? 2 : 0)))
      return absl::InvalidArgumentError(absl::StrCat(
          "allowed_hosts: ", text, " is not a host name such as hooks.example.com or *.example.com"));
    guard.hosts_.push_back(host.substr(many ? 1 : 0));
  }
  guard.ports_ = options.allowed_ports;
  guard.ports_.push_back(443);
  guard.loopback_ = options.loopback_for_tests;
  return guard;
}

absl::Status AddressGuard::CheckUrl(const HttpUrl& url) const {
  if (url.NamesLoopback())
    return loopback_ ? absl::OkStatus()
                     : absl::InvalidArgumentError("the URL must not point to the node itself (loopback)");
  if (!url.secure) return absl::InvalidArgumentError("the URL must begin with https://");
  if (url.address.has_value())
    return absl::InvalidArgumentError("the URL must use a host name, not an IP address");
  if (std::find(ports_.begin(), ports_.end(), url.port) == ports_.end())
    return absl::InvalidArgumentError(
        "the port must be 443, or one of allowed_ports in the nodes' configuration files");
  return absl::OkStatus();
}

bool AddressGuard::Allows(const HttpUrl& url, std::span<const IpAddress> addresses,
                          std::span<const IpAddress> nodes) const {
  return CheckUrl(url).ok() && !addresses.empty() &&
         std::all_of(addresses.begin(), addresses.end(),
                     [&](const IpAddress& address) { return IsOpen(url, address, nodes); });
}

bool AddressGuard::IsOpen(const HttpUrl& url, const IpAddress& address,
                          std::span<const IpAddress> nodes) const {
  const AddressKind kind = KindOf(address);
  if (kind == AddressKind::kLoopback) return loopback_;  // the nodes of a test are there too
  if (kind == AddressKind::kClosed || url.NamesLoopback()) return false;
  const IpAddress destination = Destination(address);
  const auto is_there = [&](const IpAddress& node) { return Destination(node) == destination; };
  if (std::any_of(nodes.begin(), nodes.end(), is_there)) return false;
  const auto holds = [&](const IpNetwork& network) { return network.Holds(destination); };
  const auto names = [&](const std::string& host) {
    return host.starts_with('.') ? url.host.ends_with(host) : url.host == host;
  };
  return kind == AddressKind::kPublic || std::any_of(networks_.begin(), networks_.end(), holds) ||
         std::any_of(hosts_.begin(), hosts_.end(), names);
}

}  // namespace paxledger
