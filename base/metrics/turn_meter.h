#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/metrics/metrics.h"

namespace paxledger {

/// How long the turns of a thread take that serves many in turn: nobody else is heard there meanwhile. Counts them in a histogram,
/// `paxledger_{thread}_turn_seconds`; says the longest of the last minute or two, `paxledger_{thread}_longest_turn_us`; and counts
/// those above kLongUs by what took most of their time, `paxledger_{thread}_long_turns_total{work="..."}`.
/// Threads: the one that it measures.
class TurnMeter {
 public:
  static constexpr int64_t kLongUs = 10'000;

  /// `number` tells threads apart that do the same.
  TurnMeter(Metrics& metrics, std::string_view thread, size_t number = 0);

  /// Calls `context.run()` of an Asio context, and measures each `Turn` meanwhile.
  template <class Context>
  void Run(Context& context) {
    Attach(this);
    context.run();
    Attach(nullptr);
  }

  /// A turn took so long, mostly with `work`.
  void Record(int64_t took_us, std::string_view work, int64_t now_us);

 private:
  friend class Turn;
  friend class TurnPart;
  static constexpr int64_t kPeriodUs = 60'000'000;

  /// Makes it the meter of the calling thread.
  static void Attach(TurnMeter* meter);

  Metrics& metrics_;
  std::string thread_;
  LatencyHistogram& turns_;
  Gauge& longest_;
  int64_t longest_us_ = 0;  // in this period...
  int64_t longest_before_us_ = 0;
  int64_t period_us_ = 0;  // ...which began then
  std::string_view work_;  // the longest part of this turn
  int64_t work_us_ = 0;
};

/// Measures the handler that it is declared in. Asio does not tell when a thread stops waiting, and finding that out costs three system calls
/// for each event. So every handler that can do much work declares one. Costs nothing inside another turn, or on a thread without a meter.
class Turn {
 public:
  Turn();
  Turn(const Turn&) = delete;
  Turn& operator=(const Turn&) = delete;
  ~Turn();

 private:
  int64_t began_us_ = 0;  // 0: it is not measured
};

/// A part of a turn, by a name for the metric. Costs nothing where nobody measures, and never decides anything.
/// The longest counts; so those within each other should not both be named.
class TurnPart {
 public:
  /// `work` is a literal.
  explicit TurnPart(std::string_view work);
  TurnPart(const TurnPart&) = delete;
  TurnPart& operator=(const TurnPart&) = delete;
  ~TurnPart();

 private:
  std::string_view work_;
  int64_t began_us_ = 0;
};

}  // namespace paxledger
