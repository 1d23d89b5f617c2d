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
  std::vector<LedgerLoad> busiest;
  for (const Interval& interval : intervals_) {
    for (const auto& [ledger, counts] : interval) {
      Counts sum;
      for (const Interval& each : intervals_) {
        const auto found = each.find(ledger);
        if (found == each.end()) continue;
        sum.requests += found->second.requests;
        sum.rejected += found->second.rejected;
      }
      const auto place = std::ranges::partition_point(busiest, [&](const LedgerLoad& one) {
        return std::tie(sum.requests, one.ledger) < std::tie(one.requests, ledger);
      });
      if (place == busiest.end() ? busiest.size() == kBusiestMax : place->ledger == ledger) continue;
      busiest.insert(place, {ledger, sum.requests, sum.rejected});
      if (busiest.size() > kBusiestMax) busiest.pop_back();
    }
  }
  return busiest;
}

size_t LedgerTraffic::size() const {
  size_t counters = 0;
  for (const Interval& interval : intervals_) counters += interval.size();
  return counters;
}

}  // namespace paxledger
