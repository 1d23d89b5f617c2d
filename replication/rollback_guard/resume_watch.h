#pragma once

#include <algorithm>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>

#include "base/strong_id.h"
#include "replication/rollback_guard/lineage.h"

namespace paxledger {

/// Finds out that this machine went back in time with its memory, as one does that is resumed from a snapshot: its process has then forgotten
/// what it voted for, and does not start anew, so it never asks (consensus.md rule 22). The clocks of others tell it. The monotonic clock of a
/// process that was heard before is further ahead than it ever was. (Who was only frozen reads old frames first: that clock seems to fall
/// behind, and comes back.) Of a process that was not, the wall clock is, before all that were known; but that may have been set, so another
/// process must show that no time is missing here.
/// Pure. Units: microseconds.
class ResumeWatch {
 public:
  static constexpr int64_t kLeapUs = 5'000'000;

  /// The clocks here.
  struct Now {
    int64_t wall_us = 0;
    int64_t monotonic_us = 0;
  };

  /// What `peer` said is read now; true: this machine has gone back since it spoke last.
  bool Hear(ReplicaId peer, const ClockReading& said, const Now& now) {
    const int64_t now_us = now.monotonic_us;
    // The own wall clock is set right after such a journey, so it counts only where none was made.
    if (heard_.empty()) wall_.Note(now.wall_us - now_us, now_us);
    wall_.Note(said.wall_us - now_us, now_us);
    Heard& heard = heard_[peer];
    if (said.monotonic_us == 0) return false;  // it does not say
    if (heard.process != said.process) {
      heard.process = said.process;
      heard.lead_us.reset();
    }
    const int64_t ahead_us = said.monotonic_us - now_us;
    // Clocks drift apart: what is forgotten of the greatest lead is more than that, and less than a leap in half a day.
    if (heard.lead_us.has_value())
      *heard.lead_us -= std::max<int64_t>(now_us - heard.noted_at_us, 0) / kDriftShare;
    const bool leapt = heard.lead_us.has_value() && ahead_us > *heard.lead_us + kLeapUs;
    if (heard.lead_us.has_value() && !leapt) {
      whole_until_us_ = std::max(whole_until_us_, said.monotonic_us - std::max(*heard.lead_us, ahead_us));
      wall_.Note(now.wall_us - now_us, now_us);
    }
    heard.lead_us = std::max(ahead_us, heard.lead_us.value_or(ahead_us));
    heard.noted_at_us = now_us;
    return leapt;
  }

  /// A process greets that was not heard before, and its clock says that time is missing here.
  bool Doubts(ReplicaId peer, const ClockReading& said, int64_t now_us) const {
    auto known = heard_.find(peer);
    if (heard_.empty() || (known != heard_.end() && known->second.process == said.process)) return false;
    return said.wall_us - now_us > wall_.greatest() + kLeapUs;
  }
  /// No time is missing here up to this moment: a process that was heard before it has spoken since.
  int64_t whole_until_us() const { return whole_until_us_; }

 private:
  static constexpr int64_t kDriftShare = 10'000;

  /// The greatest of the last minutes. The first value after a long silence leaves what was before.
  class Lately {
   public:
    void Note(int64_t value, int64_t now_us) {
      if (now_us - began_us_ > kMinuteUs) {
        before_ = latest_;
        latest_ = value;
        began_us_ = now_us;
      }
      latest_ = std::max(latest_, value);
    }
    int64_t greatest() const { return std::max(before_, latest_); }

   private:
    static constexpr int64_t kMinuteUs = 60'000'000;
    int64_t before_ = std::numeric_limits<int64_t>::min() / 2;
    int64_t latest_ = std::numeric_limits<int64_t>::min() / 2;
    int64_t began_us_ = 0;
  };
  struct Heard {
    Incarnation process;
    std::optional<int64_t> lead_us;  // the greatest of its monotonic clock
    int64_t noted_at_us = 0;
  };
  std::map<ReplicaId, Heard> heard_;
  Lately wall_;  // lead of all wall clocks
  int64_t whole_until_us_ = std::numeric_limits<int64_t>::min();
};

}  // namespace paxledger
