#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/flat_hash_map.h"

namespace paxledger {

struct LedgerLoad {
  std::string ledger;
  uint64_t requests = 0;
  uint64_t rejected = 0;  // of `requests`
  friend bool operator==(const LedgerLoad&, const LedgerLoad&) = default;
};

/// Counts the requests of each ledger in the last 50 to 60 seconds. The counts are exact unless more than `kLedgersMax` ledgers get requests
/// within ten seconds. Then the counts of the quieter half are dropped, so a count can be too low, but never too high.
/// Pure: the owner tells the time, in microseconds of the monotonic clock.
class LedgerTraffic {
 public:
  static constexpr size_t kBusiestMax = 20;
  static constexpr size_t kLedgersMax = 2048;  // in one interval
  static constexpr int64_t kIntervalUs = 10'000'000;
  static constexpr size_t kIntervals = 6;

  enum class Result : uint8_t { kServed, kRejected };
  void Count(std::string_view ledger, Result result);
  /// Forgets the intervals that have left the window.
  void Tick(int64_t now_us);
  /// At most `kBusiestMax` ledgers, the one with the most requests first.
  std::vector<LedgerLoad> Busiest() const;
  /// The number of counters in memory.
  size_t size() const;

 private:
  struct Counts {
    uint64_t requests = 0;
    uint64_t rejected = 0;
  };
  using Interval = absl::flat_hash_map<std::string, Counts>;

  static void DropQuieterHalf(Interval* interval);

  std::array<Interval, kIntervals> intervals_;
  size_t current_ = 0;
  int64_t number_ = 0;  // of the current interval, since the clock's zero
};

}  // namespace paxledger
