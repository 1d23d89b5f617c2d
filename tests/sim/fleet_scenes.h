#pragma once

#include <cstdint>
#include <string_view>

/// Whole nodes in virtual time, in situations that random faults do not bring about. What does not hold fails a check.
namespace paxledger::sim {

/// Twice what the hosts of a shard can answer for 10 s, then 60% of it.
void PlayOverload(uint64_t seed);
/// A harmless setting and a slow one are released, while judges are lost and cut off.
void PlayReleases(uint64_t seed);
/// Transfers go between two clusters (ADR 0026), while couriers and nodes die.
void PlayTwoClusters(uint64_t seed);
/// Wall clocks step forward and back, and nodes restart with wrong clocks. The time of the ledger must not follow.
void PlayClocks(uint64_t seed);

/// False: there is no such scene.
inline bool PlayScene(std::string_view name, uint64_t seed) {
  void (*play)(uint64_t) = name == "overload"       ? PlayOverload
                           : name == "releases"     ? PlayReleases
                           : name == "two-clusters" ? PlayTwoClusters
                           : name == "clocks"       ? PlayClocks
                                                    : nullptr;
  if (play != nullptr) play(seed);
  return play != nullptr;
}

}  // namespace paxledger::sim
