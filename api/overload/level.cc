#include "api/overload/level.h"

#include <algorithm>
#include <cstddef>
#include <numeric>

namespace paxledger {
namespace {

constexpr int kRanksLookedAt = 16;

}  // namespace

bool Level::Admits(int rank, int64_t cost) {
  rank = std::min(rank, kLastRank);
  asked_[static_cast<size_t>(rank)] += cost;
  return rank <= rank_;
}

int64_t Level::AskedFrom(int rank) const {
  return std::accumulate(asked_.begin() + rank, asked_.begin() + rank_ + 1, int64_t{0});
}

void Level::Sink(int64_t capacity) {
  int64_t passed = AskedFrom(0);
  const int64_t wanted = std::max(std::min(passed * 95 / 100, capacity), (passed + 1) / 2);
  while (rank_ > 0 && passed > wanted) passed -= asked_[static_cast<size_t>(rank_--)];
  Stay();
}

void Level::Stay() {
  risen_ = 0;
  asked_.fill(0);
}

void Level::Rise(int64_t capacity) {
  // Of its own class alone; the next may be crowded, so it is entered with a short step.
  const int lot = rank_ % kLots;
  const int looked_at = std::min(lot + 1, kRanksLookedAt);
  const int64_t below = AskedFrom(rank_ + 1 - looked_at);
  const int64_t room = below == 0 ? kLots : (capacity - AskedFrom(0)) * looked_at / (2 * below);
  const int most = std::min(2 * std::max(risen_, 2), kLots - lot + kRanksLookedAt / 4);
  risen_ = static_cast<int>(std::clamp<int64_t>(room, 1, most));
  Shift(risen_);
  asked_.fill(0);
}

void Level::Shift(int ranks) { rank_ = std::clamp(rank_ + ranks, 0, kLastRank); }

}  // namespace paxledger
