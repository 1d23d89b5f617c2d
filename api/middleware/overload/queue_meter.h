#pragma once

#include <cstdint>

namespace paxledger {

/// What a window has shown.
struct QueueReading {
  int64_t span_us = 0;
  int64_t server_us = 0;       // the mean wait for an API thread...
  int64_t node_us = 0;         // ...and for the strand...
  int64_t queue_us = 0;        // ...and both: until the work on a request begins
  int64_t took_us = 0;         // a timed request, on average
  int64_t server_percent = 0;  // of its time that an API thread had a core
  int64_t crowd = 0;           // timed requests that were under way, or waited to be read, on average
  int64_t ended = 0;           // timed requests
};

/// How long requests queue, by probes that wait as they do. How long they take says nothing of that: a far data centre, a slow disk and a
/// contended account make payments slow and leave the threads idle, and payments that are committed together wait for each other at any load.
/// Pure: the owner tells the time, in microseconds of the monotonic clock.
class QueueMeter {
 public:
  void Begin(int64_t now_us);
  void End(int64_t took_us, int64_t now_us);
  /// A timed request was read, and refused.
  void NoteRefused() { ++read_; }
  void NoteServerWait(int64_t wait_us) { door_.Add(wait_us); }
  void NoteServerWork(int64_t percent) { work_.Add(percent); }
  void NoteNodeWait(int64_t wait_us) { node_.Add(wait_us); }

  int64_t under_way() const { return under_way_; }
  int64_t window_began_us() const { return window_us_; }
  QueueReading EndWindow(int64_t now_us);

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
  Mean work_;
  Mean node_;
  QueueReading last_;
};

}  // namespace paxledger
