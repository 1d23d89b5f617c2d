#pragma once

#include <cstdint>

namespace paxledger {

/// A replica drops a command that has waited there for this long, instead of proposing or forwarding it (consensus.md rule 13a).
inline constexpr int64_t kCommandLifetimeUs = 10'000'000;

}  // namespace paxledger
