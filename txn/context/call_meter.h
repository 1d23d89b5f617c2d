#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdlib>
#include <string>

#include "absl/strings/str_cat.h"
#include "base/metrics/metrics.h"

namespace paxledger {

enum class CallEnd : uint8_t { kOk, kRefused, kLate, kLost, kUnknown };

/// How the calls of one method end, and how long they take.
/// Threads: the node's strand.
class CallMeter {
 public:
  CallMeter(Metrics& metrics, const std::string& method)
      : seconds_(metrics.durations(absl::StrCat("paxledger_call_seconds{method=\"", method, "\"}"))) {
    size_t i = 0;
    for (const char* end : {"ok", "refused", "late", "lost", "unknown"})
      ends_[i++] =
          &metrics.counter(absl::StrCat("paxledger_calls_total{method=\"", method, "\",end=\"", end, "\"}"));
  }

  void End(CallEnd end, int64_t took_us) {
    ends_[static_cast<size_t>(end)]->Add();
    if (end != CallEnd::kOk) return;
    seconds_.Record(took_us);
    const int64_t off_us = std::min(took_us, kHedgeMaxUs) - mean_us_;
    deviation_us_ += (std::abs(off_us) - deviation_us_) / 8;
    mean_us_ += off_us / 8;
  }
  /// After so long an answer is later than is usual.
  int64_t hedge_us() const { return std::clamp(mean_us_ + 4 * deviation_us_, kHedgeMinUs, kHedgeMaxUs); }

 private:
  static constexpr int64_t kHedgeMinUs = 100'000;
  static constexpr int64_t kHedgeMaxUs = 2'000'000;

  DurationHistogram& seconds_;
  std::array<Counter*, 5> ends_{};
  int64_t mean_us_ = 20'000;
  int64_t deviation_us_ = 0;
};

}  // namespace paxledger
