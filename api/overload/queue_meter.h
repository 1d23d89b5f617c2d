#pragma once

#include <cstdint>

namespace paxledger {

/// What a window has shown.
struct QueueReading {
  int64_t span_us = 0;
  int64_t queue_us = 0;  // of a request, on average
  int64_t work_us = 0;   // the rest of its time
  int64_t door_us = 0;   // the mean wait for an API thread...
  int64_t node_us = 0;   // ...and for the strand and back
  int64_t crowd = 0;     // timed requests that were under way, or waited to be read, on average
  int64_t ended = 0;     // timed requests
};

/// How long requests queue. A payment waits for threads many times, on several nodes, and no one wait tells the sum. So its queuing time is what
/// it takes beyond the quickest payment of late, as far as the waits of this node's threads can explain that: a far data centre, a slow disk
/// and a contended account make payments slow and leave the threads idle.
/// Pure: the owner tells the time, in microseconds of the monotonic clock.
class QueueMeter {
 public:
  void Begin(int64_t now_us);
  void End(int64_t took_us, int64_t now_us);
  /// A timed request was read, and refused.
  void NoteRefused() { ++read_; }
  /// A payment was committed in so much time.
  void NoteCommit(int64_t took_us);
  void NoteDoorWait(int64_t wait_us) { door_.Add(wait_us); }
  void NoteNodeWait(int64_t wait_us) { node_.Add(wait_us); }

  int64_t under_way() const { return under_way_; }
  int64_t window_began_us() const { return window_us_; }
  QueueReading EndWindow(int64_t now_us);
  /// Now and then, while there is no queue: the quickest payment of before the last call is forgotten.
  void Forget();

 private:
  struct Mean {
    void Add(int64_t value) {
      sum += value;
      ++count;
    }
    /// `otherwise`: of no values. Begins anew.
    int64_t Take(int64_t otherwise);
    int64_t sum = 0;
    int64_t count = 0;
  };
  void Advance(int64_t now_us);

  int64_t under_way_ = 0;
  int64_t window_us_ = 0;
  int64_t advanced_us_ = 0;
  int64_t under_way_us_ = 0;  // summed over the window up to then
  int64_t read_ = 0;
  Mean took_;
  Mean door_;
  Mean node_;
  QueueReading last_;
  int64_t least_us_ = INT64_MAX;
  int64_t least_before_us_ = INT64_MAX;
};

}  // namespace paxledger
