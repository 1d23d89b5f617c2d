#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "api/middleware/overload/level.h"
#include "api/middleware/overload/queue_meter.h"
#include "api/middleware/overload/shares.h"
#include "base/priority.h"

namespace paxledger {

/// The cluster's settings `overload.*`.
struct OverloadRules {
  bool on = true;
  int64_t queue_us = 20'000;
  int64_t requests_min = 256;
};

/// Decides which requests a node takes while more come than it can answer (docs/operating/overload.md). It begins to shed after a second in which a
/// crowd of requests queued: a machine that hiccups has no lasting queue, and a few clients that wait for their answers are no crowd.
/// From then on the level follows the queue window by window, and a concurrency cap holds what comes before the level has moved.
/// Pure: the owner tells the time, in microseconds of the monotonic clock. Threads: one.
class OverloadControl {
 public:
  static constexpr int64_t kWindowUs = 100'000;
  static constexpr int kWindowsToBegin = 10;
  static constexpr int64_t kWaryUs = 10'000'000;  // after the last refusal, in which it begins again at once

  struct Request {
    std::string_view caller;
    int rank = 0;
    int64_t cost = 1;
    bool timed = true;  // see IsTimed
  };

  /// Else all is admitted, and nobody needs to ask.
  bool is_wary() const { return wary_; }
  bool Admits(const Request& request);
  /// What was admitted is answered.
  void NoteServed(int64_t cost) { served_ += cost; }
  QueueMeter& meter() { return meter_; }

  /// To be called more often than a window lasts.
  void Tick(const OverloadRules& rules, int64_t now_us);

  /// nullopt: nothing is shed.
  std::optional<AdmissionLevel> LevelFor(std::string_view caller) const;
  int rank() const { return level_.rank(); }
  /// It is this node's API threads that requests wait for.
  bool is_of_door() const { return of_server_; }
  /// The waits of threads are worth measuring.
  bool wants_probes() const { return wary_ || crowded_; }
  const QueueReading& reading() const { return reading_; }

 private:
  void Steer(const OverloadRules& rules, int64_t now_us);
  void Open();

  QueueMeter meter_;
  QueueReading reading_;
  Level level_;
  Shares shares_;
  bool wary_ = false;
  bool crowded_ = false;
  bool of_server_ = false;
  int bad_windows_ = 0;  // less the good ones since
  int64_t wary_until_us_ = 0;
  int64_t concurrency_cap_ = INT64_MAX;  // timed requests under way
  int64_t served_ = 0;                   // cost, in this window
  int64_t capacity_per_s_ = 0;  // the most that was served since it is wary, less what long queues took
  // Means over the last few windows.
  int64_t served_per_s_ = 0;
  int64_t ended_per_s_ = 0;  // timed requests
  int64_t queue_us_ = 0;
  int64_t took_us_ = 0;
};

}  // namespace paxledger
