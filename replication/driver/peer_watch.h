#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>

namespace paxledger {

/// How long one peer may be silent before it is passed over, and how long a message takes there and back. Pure: time is an
/// input. A wrong suspicion costs a Prepare, never safety, so the deadline follows what is usual: the mean of the longest
/// silence within each short while, plus four times its mean deviation, within bounds. So a frozen peer on a quiet machine
/// is passed over after kDeadlineMinUs, and one behind a network that stutters is not suspected at each stutter.
/// Units:   microseconds of the monotonic clock.
class PeerWatch {
 public:
  static constexpr int64_t kDeadlineMinUs = 150'000;  // three signs of life
  static constexpr int64_t kDeadlineMaxUs = 400'000;

  /// A connection stands: what was usual before it counts no more than the start values.
  void Connected(int64_t now_us);
  /// Anything came from the peer.
  void Heard(int64_t now_us);
  /// This process stood still for so long itself: that silence was not the peer's.
  void Excuse(int64_t stall_us, int64_t now_us);
  /// A message of ours and its echo took so long; 0 or less, or absurdly long, is ignored.
  void RoundTrip(int64_t took_us);
  /// When it sent the frame that was heard last, it had received nothing from here for so long.
  void Echoed(int64_t held_us);

  /// Nothing arrives from it, or what arrives shows that nothing gets there. Never heard counts as silent for ever.
  bool Silent(int64_t now_us) const;
  /// How long it has been silent, less the excused time.
  int64_t silence_us(int64_t now_us) const { return std::max(now_us - heard_us_, unheard_us()); }
  /// For how long it had not heard this node, by its last frame.
  int64_t unheard_us() const { return heard_us_ - echoed_us_; }
  int64_t deadline_us() const;
  /// Smoothed; 0: not measured yet.
  int64_t round_trip_us() const { return round_trip_us_; }
  /// The shortest round trip of the last 20 to 40 s, which leaves out the time in queues; 0: too few were measured.
  int64_t distance_us() const;
  /// Its link is jammed: messages take a tenth of a second longer than they can, and that delay is far above the one of `other`. Where all are slow,
  /// it is this node, or the load.
  bool JammedBeside(const PeerWatch& other) const {
    return other.round_trip_us_ > 0 &&
           round_trip_us_ - least_us_ > kJamUs + 8 * (other.round_trip_us_ - other.least_us_);
  }

 private:
  static constexpr int64_t kWindowUs = 100'000;
  static constexpr int64_t kJamUs = 100'000;
  void EndWindow(int64_t now_us);

  int64_t heard_us_ = 0;
  int64_t echoed_us_ = 0;  // when a frame would have arrived that it sent as it last heard this node
  int64_t window_began_us_ = 0;
  int64_t longest_us_ = 0;  // silence within the window
  int64_t mean_us_ = 0;
  int64_t deviation_us_ = 0;
  int64_t round_trip_us_ = 0;
  int64_t least_us_ = 0;  // of all round trips
  uint64_t round_trips_ = 0;
  int64_t period_began_us_ = 0;
  int64_t least_in_period_us_ = INT64_MAX;
  int64_t least_in_last_period_us_ = INT64_MAX;
};

/// How far the clock of a peer is from ours, as far as that can be told from what it said and how long that took: a message that lay in
/// a queue while one of the processes was busy or stopped makes its clock look slow by as much. So each says no more than its round trip
/// allows, and the one that took the least counts until another is as good, or nearly so and fresher (the clock filter of RFC 5905).
/// Pure: time is an input. A step of our own clock changes the offset at once, since readings are kept by the monotonic clock.
/// Units:   microseconds.
class PeerClock {
 public:
  /// A message that came now said so.
  void Told(int64_t peer_wall_us, int64_t now_us) { told_ = Reading{peer_wall_us - now_us, 0, now_us}; }
  /// The same message and that of ours which it echoes were so long under way together.
  void RoundTrip(int64_t took_us);
  /// Its clock minus ours, as near to none as what was heard allows; nullopt: nothing is known.
  std::optional<int64_t> offset_us(int64_t wall_us, int64_t now_us) const;

 private:
  /// By so much may clocks drift apart, or steps be overlooked: 10 ms in a second.
  static constexpr int64_t kDriftShare = 100;
  struct Reading {
    int64_t ahead_us;  // its wall clock before our monotonic one, at least; at most `took_us` more
    int64_t took_us;
    int64_t at_us;
  };
  std::optional<Reading> told_;
  std::optional<Reading> best_;
};

}  // namespace paxledger
