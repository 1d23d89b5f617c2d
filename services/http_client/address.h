#pragma once

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace paxledger {

/// An address of IPv6, or one of IPv4 as ::ffff:a.b.c.d: so each has one form, however it was written.
struct IpAddress {
  std::array<uint8_t, 16> bytes{};

  /// Four decimal numbers, or IPv6 without brackets and zone.
  static std::optional<IpAddress> Parse(std::string_view text);
  static IpAddress OfIpv4(const uint8_t* four_bytes);
  bool is_ipv4() const;
  /// As in a URL: IPv6 stands in brackets.
  std::string Format() const;
  friend constexpr bool operator==(const IpAddress&, const IpAddress&) = default;
  friend constexpr auto operator<=>(const IpAddress&, const IpAddress&) = default;
};

struct IpNetwork {
  IpAddress first;
  size_t bits = 128;  // of all 16 bytes

  /// "10.1.0.0/16", "fd00::/8", or one address. No bit may be set behind the prefix.
  static std::optional<IpNetwork> Parse(std::string_view text);
  /// A network of IPv6 holds no address of IPv4.
  bool Holds(const IpAddress& address) const;
};

enum class AddressKind : uint8_t {
  kPublic,    // global unicast
  kInside,    // of somebody's own network
  kLoopback,  // of this machine
  kClosed,    // link-local, multicast, reserved, tunnels, and what clouds tell their machines at
};

/// Source: IANA's registries of special-purpose addresses (RFC 6890).
AddressKind KindOf(const IpAddress& address);

/// Where packets to `address` end: the IPv4 address in one of NAT64 (64:ff9b::/96), else itself.
IpAddress Destination(const IpAddress& address);

}  // namespace paxledger
