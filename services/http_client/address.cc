#include "services/http_client/address.h"

#include <arpa/inet.h>

#include <algorithm>
#include <charconv>
#include <utility>
#include <vector>

#include "base/check.h"

namespace paxledger {
namespace {

constexpr std::array<uint8_t, 12> kIpv4Prefix{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff};
constexpr std::array<uint8_t, 12> kNat64Prefix{0, 0x64, 0xff, 0x9b};

// The first that holds an address counts. Tunnels are closed whatever they carry: where a relay takes a packet cannot be
// told from here.
constexpr std::pair<std::string_view, AddressKind> kKinds[] = {
    {"100.100.100.200", AddressKind::kClosed},  // Alibaba's metadata
    {"168.63.129.16", AddressKind::kClosed},    // Azure's
    {"fd00:ec2::/32", AddressKind::kClosed},    // Amazon's
    {"fd20:ce::254", AddressKind::kClosed},     // Google's
    {"0.0.0.0/8", AddressKind::kClosed},       {"10.0.0.0/8", AddressKind::kInside},
    {"100.64.0.0/10", AddressKind::kInside},   {"127.0.0.0/8", AddressKind::kLoopback},
    {"169.254.0.0/16", AddressKind::kClosed},  {"172.16.0.0/12", AddressKind::kInside},
    {"192.0.0.0/24", AddressKind::kClosed},    {"192.0.2.0/24", AddressKind::kInside},
    {"192.88.99.0/24", AddressKind::kClosed},  {"192.168.0.0/16", AddressKind::kInside},
    {"198.18.0.0/15", AddressKind::kInside},   {"198.51.100.0/24", AddressKind::kInside},
    {"203.0.113.0/24", AddressKind::kInside},  {"224.0.0.0/3", AddressKind::kClosed},
    {"0.0.0.0/0", AddressKind::kPublic},       {"::1", AddressKind::kLoopback},
    {"2001::/23", AddressKind::kClosed},                                             // Teredo is in it
    {"2001:db8::/32", AddressKind::kInside},   {"2002::/16", AddressKind::kClosed},  // 6to4
    {"3fff::/20", AddressKind::kInside},       {"2000::/3", AddressKind::kPublic},
    {"fc00::/7", AddressKind::kInside},        {"fec0::/10", AddressKind::kInside},
};

IpAddress FirstBits(IpAddress address, size_t bits) {
  for (uint8_t& byte : address.bytes) {
    const size_t kept = std::min<size_t>(bits, 8);
    byte &= static_cast<uint8_t>(0xff00U >> kept);
    bits -= kept;
  }
  return address;
}

std::vector<std::pair<IpNetwork, AddressKind>> ReadKinds() {
  std::vector<std::pair<IpNetwork, AddressKind>> kinds;
  for (const auto& [text, kind] : kKinds) {
    const std::optional<IpNetwork> network = IpNetwork::Parse(text);
    Check(network.has_value(), "the table holds networks");
    kinds.emplace_back(*network, kind);
  }
  return kinds;
}

}  // namespace

std::optional<IpAddress> IpAddress::Parse(std::string_view text) {
  if (text.find('\0') != std::string_view::npos) return std::nullopt;
  const std::string ended(text);
  IpAddress address;
  if (::inet_pton(AF_INET, ended.c_str(), address.bytes.data()) == 1) return OfIpv4(address.bytes.data());
  if (::inet_pton(AF_INET6, ended.c_str(), address.bytes.data()) == 1) return address;
  return std::nullopt;
}

IpAddress IpAddress::OfIpv4(const uint8_t* four_bytes) {
  IpAddress address;
  std::copy_n(four_bytes, 4, std::copy(kIpv4Prefix.begin(), kIpv4Prefix.end(), address.bytes.begin()));
  return address;
}

bool IpAddress::is_ipv4() const { return std::equal(kIpv4Prefix.begin(), kIpv4Prefix.end(), bytes.begin()); }

std::string IpAddress::Format() const {
  char text[INET6_ADDRSTRLEN] = "";
  if (is_ipv4()) return ::inet_ntop(AF_INET, &bytes[kIpv4Prefix.size()], text, sizeof(text));
  return std::string("[") + ::inet_ntop(AF_INET6, bytes.data(), text, sizeof(text)) + "]";
}

std::optional<IpNetwork> IpNetwork::Parse(std::string_view text) {
  const size_t slash = text.find('/');
  const std::optional<IpAddress> first = IpAddress::Parse(text.substr(0, slash));
  if (!first.has_value()) return std::nullopt;
  if (slash == std::string_view::npos) return IpNetwork{*first};
  uint8_t written = 0;
  const char* end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data() + slash + 1, end, written);
  if (error != std::errc() || stop != end) return std::nullopt;
  const size_t bits = size_t{written} + (text.find(':') == std::string_view::npos ? 96U : 0U);
  if (bits > 128 || FirstBits(*first, bits) != *first) return std::nullopt;
  return IpNetwork{*first, bits};
}

bool IpNetwork::Holds(const IpAddress& address) const {
  return address.is_ipv4() == first.is_ipv4() && FirstBits(address, bits) == first;
}

IpAddress Destination(const IpAddress& address) {
  if (!std::equal(kNat64Prefix.begin(), kNat64Prefix.end(), address.bytes.begin())) return address;
  return IpAddress::OfIpv4(&address.bytes[kNat64Prefix.size()]);
}

AddressKind KindOf(const IpAddress& address) {
  static const std::vector<std::pair<IpNetwork, AddressKind>> kinds = ReadKinds();
  const IpAddress destination = Destination(address);
  for (const auto& [network, kind] : kinds) {
    if (!network.Holds(destination)) continue;
    // A translator's loopback is not this machine's.
    return kind == AddressKind::kLoopback && destination != address ? AddressKind::kClosed : kind;
  }
  return AddressKind::kClosed;
}

}  // namespace paxledger
