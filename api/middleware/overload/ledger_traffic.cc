#include "api/middleware/overload/ledger_traffic.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/bytes.h"

namespace paxledger {

void LedgerTraffic::Count(std::string_view ledger, Result result) {
  Interval& interval = intervals_[current_];
  if (interval.size() == kLedgersMax && !interval.contains(ToAbsl(ledger))) DropQuieterHalf(&interval);
  Counts& counts = interval[ToAbsl(ledger)];
  ++counts.requests;
  if (result == Result::kRejected) ++counts.rejected;
}

void LedgerTraffic::DropQuieterHalf(Interval* interval) {
  std::vector<uint64_t> requests;
  requests.reserve(interval->size());
  for (const auto& [ledger, counts] : *interval) requests.push_back(counts.requests);
  const auto median = requests.begin() + std::ssize(requests) / 2;
  std::ranges::nth_element(requests, median);
  absl::erase_if(*interval, [&](const auto& entry) { return entry.second.requests <= *median; });
}

void LedgerTraffic::Tick(int64_t now_us) {
  const int64_t number = now_us / kIntervalUs;
  const int64_t passed = std::min<int64_t>(number - std::exchange(number_, number), kIntervals);
  for (int64_t i = 0; i < passed; ++i) {
    current_ = (current_ + 1) % kIntervals;
    intervals_[current_].clear();
  }
}

std::vector<LedgerLoad> LedgerTraffic::Busiest() const {
  absl::flat_hash_map<std::string_view, Counts> sums;
  for (const Interval& interval : intervals_) {
    for (const auto& [ledger, counts] : interval) {
      Counts& sum = sums[ledger];
      sum.requests += counts.requests;
      sum.rejected += counts.rejected;
    }
  }
  std::vector<std::pair<std::string_view, Counts>> all(sums.begin(), sums.end());
  const auto last = all.begin() + std::min<std::ptrdiff_t>(std::ssize(all), kBusiestMax);
  std::partial_sort(all.begin(), last, all.end(), [](const auto& a, const auto& b) {
    return std::tie(b.second.requests, a.first) < std::tie(a.second.requests, b.first);
  });
  std::vector<LedgerLoad> busiest;
  for (auto one = all.begin(); one != last; ++one)
    busiest.push_back({std::string(one->first), one->second.requests, one->second.rejected});
  return busiest;
}

size_t LedgerTraffic::size() const {
  size_t counters = 0;
  for (const Interval& interval : intervals_) counters += interval.size();
  return counters;
}

}  // namespace paxledger
