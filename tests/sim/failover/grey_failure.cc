#include "tests/sim/failover/grey_failure.h"

#include <utility>

namespace paxledger::sim {

std::string_view NameOf(LinkFault fault) {
  constexpr std::array<std::string_view, kLinkFaults.size()> kNames = {
      "no-outbound", "no-inbound", "deaf", "mute", "cut", "slow-link", "narrow-link"};
  return kNames[static_cast<size_t>(fault)];
}

void GreyFailure::Begin(SimNetwork& network) const {
  constexpr int64_t kSlowUs = 400'000;
  constexpr int64_t kNarrowBytesPerSecond = 8'000;
  for (const uint32_t peer : peers) {
    if (fault == LinkFault::kNoOutbound) network.Block(victim, peer);
    if (fault == LinkFault::kNoInbound) network.Block(peer, victim);
    if (fault == LinkFault::kDeaf || fault == LinkFault::kCut) network.Cut(peer, victim);
    if (fault == LinkFault::kMute || fault == LinkFault::kCut) network.Cut(victim, peer);
    for (const auto& [from, to] : {std::pair(victim, peer), {peer, victim}}) {
      if (fault == LinkFault::kSlow) network.Degrade(from, to, kSlowUs, 0);
      if (fault == LinkFault::kNarrow) network.Degrade(from, to, 0, kNarrowBytesPerSecond);
    }
  }
}

void GreyFailure::End(SimNetwork& network) const {
  for (const uint32_t peer : peers) {
    for (const auto& [from, to] : {std::pair(victim, peer), {peer, victim}}) {
      network.Degrade(from, to, 0, 0);
      network.Unblock(from, to);
      network.Heal(from, to);
    }
  }
}

}  // namespace paxledger::sim
