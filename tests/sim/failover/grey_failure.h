#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <vector>

#include "tests/sim/sim_network.h"

namespace paxledger::sim {

/// What can be wrong with a node's links while the node runs.
enum class LinkFault : uint8_t { kNoOutbound, kNoInbound, kDeaf, kMute, kCut, kSlow, kNarrow };
inline constexpr std::array kLinkFaults = {LinkFault::kNoOutbound, LinkFault::kNoInbound, LinkFault::kDeaf,
                                           LinkFault::kMute,       LinkFault::kCut,       LinkFault::kSlow,
                                           LinkFault::kNarrow};
std::string_view NameOf(LinkFault fault);

/// One fault on the links between `victim` and `peers`.
struct GreyFailure {
  LinkFault fault;
  uint32_t victim;
  std::vector<uint32_t> peers;

  void Begin(SimNetwork& network) const;
  /// It also ends other faults on these links.
  void End(SimNetwork& network) const;
};

}  // namespace paxledger::sim
