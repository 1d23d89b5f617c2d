#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "base/level.h"
#include "base/strong_id.h"

namespace paxledger {

/// A process of a replica and the processes that ran before it from the same disk. A peer hears a new process only where it
/// descends from the one that the peer heard last: a counter alone would not do, since an emptied disk, or an old image
/// of it, that is started a few times without reaching anybody counts past the one that was known (consensus.md rules 1 and 18,
/// ADR 0010).
struct Lineage {
  /// So many restarts may pass before a peer that heard of none of them refuses the replica, which then has to rejoin.
  static constexpr size_t kBeforeMax = 4096;

  Incarnation incarnation;
  std::vector<Incarnation> before;  // newest first; those before the last kBeforeMax are forgotten
  Levels levels{};
  /// All others have answered a process from this disk that may have forgotten something, or the one that noted its last write has; or
  /// this process does not vote before (consensus.md rules 23 and 25).
  bool asks = false;

  bool DescendsFrom(Incarnation earlier) const {
    return std::find(before.begin(), before.end(), earlier) != before.end();
  }
  friend bool operator==(const Lineage&, const Lineage&) = default;
};

/// What a process knows about the time that it uses (transactions.md rule 19). The numbers are sent between nodes.
enum class ClockStanding : uint8_t {
  kUnguarded = 0,  // an older release, which uses the clock of its machine unchecked
  kStarting = 1,   // nobody has confirmed the time yet
  kConfirmed = 2,  // peers or an operator confirmed the time, and no unconfirmed step was followed since
};

/// The clocks of a process as they stood when it spoke.
struct ClockReading {
  Incarnation process;
  int64_t wall_us = 0;
  int64_t monotonic_us = 0;  // 0: it does not say
  ClockStanding standing = ClockStanding::kUnguarded;
  int64_t withheld_us = 0;  // how far the clock of its machine is ahead of `wall_us`
  int64_t unconfirmed_us =
      0;  // how much of `wall_us` comes from small steps that it followed without confirmation
};

/// What a process says of itself as it connects.
struct Greeting {
  Lineage process;
  ClockReading clock;
  uint64_t written = 0;  // number of its newest durable write of votes; 0: it does not say
};

enum class Admission : uint8_t {
  kAdmitted,
  kStranger,  // an older process than one that was seen, or from another disk (consensus.md rule 1)
  kSetBack,  // the process that was seen, without writes that it told: its machine went back in time, or is a copy
};

}  // namespace paxledger
