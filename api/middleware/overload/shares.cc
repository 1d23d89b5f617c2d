#include "api/middleware/overload/shares.h"

#include <algorithm>
#include <utility>

#include "base/priority.h"

namespace paxledger {
namespace {

constexpr int kStep = 2;
constexpr int kSilentWindowsMax = 30;  // longer than clients hold back by what they were told

}  // namespace

Shares::Share& Shares::Of(std::string_view caller) {
  auto at = shares_.find(caller);
  if (at == shares_.end())
    at = shares_.try_emplace(std::string(shares_.size() < kCallersMax ? caller : "")).first;
  at->second.silent = 0;
  return at->second;
}

int Shares::HandicapOf(std::string_view caller) const {
  auto at = shares_.find(caller);
  if (at == shares_.end() && shares_.size() >= kCallersMax) at = shares_.find("");
  return at == shares_.end() ? 0 : at->second.handicap;
}

int Shares::EndWindow() {
  std::erase_if(shares_, [](const auto& entry) { return entry.second.silent >= kSilentWindowsMax; });
  int64_t all = 0;
  for (auto& [caller, share] : shares_) {
    share.lately = (share.lately + 16 * std::exchange(share.admitted, 0)) / 2;
    ++share.silent;
    all += share.lately;
  }
  if (all == 0) return 0;
  const int64_t even = all / static_cast<int64_t>(shares_.size());
  int64_t moved = 0;
  for (auto& [caller, share] : shares_) {
    const int step = share.lately > even + even / 4 ? kStep : share.lately <= even ? -kStep : 0;
    const int handicap = std::clamp(share.handicap + step, 0, kLots);
    moved += (handicap - std::exchange(share.handicap, handicap)) * share.lately;
  }
  return static_cast<int>((2 * moved + (moved < 0 ? -all : all)) / (2 * all));
}

}  // namespace paxledger
