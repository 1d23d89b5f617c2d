#pragma once

#include <array>
#include <cstdint>

#include "base/priority.h"

namespace paxledger {

/// The last rank that is admitted, moved once a window by what was asked for in it.
/// Source:  Zhou et al., "Overload Control for Scaling WeChat Microservices" (DAGOR), section 4.2.3. There it rises by 1% of what was
///          asked for; here by ranks, since clients keep to themselves what lies above it.
/// Units:   costs, of which a payment has 1.
class Level {
 public:
  int rank() const { return rank_; }
  bool is_open() const { return rank_ == kLastRank; }

  /// Counts it, whatever the answer. A rank behind the last counts as the last.
  bool Admits(int rank, int64_t cost);

  /// In this window.
  int64_t passed() const { return AskedFrom(0); }
  /// Ends a window, in which `wanted` should have passed. It goes half of the way there, since a window is a small sample.
  void EndWindow(int64_t wanted);

  /// Without a change of what passes: ranks were given anew.
  void Shift(int ranks);

 private:
  void Sink(int64_t by);
  /// By as many ranks as take `by`, if they hold as much as those just below; at most by twice as many as in the window before.
  void Rise(int64_t by);
  /// Up to the level.
  int64_t AskedFrom(int rank) const;

  int rank_ = kLastRank;
  int risen_ = 0;                        // ranks, in the window before
  std::array<int64_t, kRanks> asked_{};  // in this window, by rank
};

}  // namespace paxledger
