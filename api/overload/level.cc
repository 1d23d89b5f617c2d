#include "api/overload/level.h"

#include <algorithm>
#include <cstddef>
#include <numeric>

namespace paxledger {

bool Level::Admits(int rank, int64_t cost) {
  rank = std::min(rank, kLastRank);
  asked_[static_cast<size_t>(rank)] += cost;
  return rank <= rank_;
}

void Level::Sink(int64_t served) {
  int64_t passed = std::accumulate(asked_.begin(), asked_.begin() + rank_ + 1, int64_t{0});
  const int64_t wanted = std::max(std::min(passed * 95 / 100, served * 110 / 100), (passed + 1) / 2);
  while (rank_ > 0 && passed > wanted) passed -= asked_[static_cast<size_t>(rank_--)];
  leap_ = 1;
  asked_.fill(0);
}

void Level::Creep() {
  Shift(1);
  leap_ = 1;
  asked_.fill(0);
}

void Level::Leap() {
  Shift(leap_);
  leap_ = std::min(2 * leap_, kLots);
  asked_.fill(0);
}

void Level::Shift(int ranks) { rank_ = std::clamp(rank_ + ranks, 0, kLastRank); }

}  // namespace paxledger
