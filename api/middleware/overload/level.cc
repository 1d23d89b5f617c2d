#include "api/middleware/overload/level.h"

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

void Level::EndWindow(int64_t wanted) {
  const int64_t room = wanted - passed();
  if (room < 0) {
    Sink(-room / 2);
  } else {
    Rise(room / 2);
  }
  asked_.fill(0);
}

void Level::Sink(int64_t by) {
  risen_ = 0;
  while (rank_ > 0 && 2 * by > asked_[static_cast<size_t>(rank_)]) by -= asked_[static_cast<size_t>(rank_--)];
}

void Level::Rise(int64_t by) {
  // Of its own class alone; the next may be crowded, so it is entered with a short step.
  const int lot = rank_ % kLots;
  const int looked_at = std::min(lot + 1, kRanksLookedAt);
  const int64_t below = AskedFrom(rank_ + 1 - looked_at);
  const int64_t room = below == 0 ? kLots : (2 * by * looked_at + below) / (2 * below);
  const int most = std::min(2 * std::max(risen_, 4), kLots - lot + kRanksLookedAt / 4);
  risen_ = static_cast<int>(std::min<int64_t>(room, most));
  Shift(risen_);
}

void Level::Shift(int ranks) { rank_ = std::clamp(rank_ + ranks, 0, kLastRank); }

}  // namespace paxledger
