#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

namespace paxledger {

/// How many requests a receiver may get now. One that is away gets a probe now and then, and not the whole backlog when it is back.
/// Pure: time is an input.
/// Units:   microseconds of the wall clock.
class Pace {
 public:
  static constexpr size_t kUnderWayMax = 16;

  explicit Pace(uint32_t faster) : faster_(faster) {}

  size_t Room(int64_t now_us) const;
  /// Gives the request's epoch: of those that went out together, only the first that fails says something new.
  uint64_t Sent();
  void OnAnswered(uint64_t epoch, int64_t now_us);
  void OnAway(uint64_t epoch, int64_t retry_after_us, int64_t now_us);

  size_t under_way() const { return under_way_; }
  bool is_probing() const { return failures_ > 0; }
  /// More than one failure in a row.
  bool is_away() const { return failures_ > 1; }
  /// Probes have failed for so long that the way from here may be at fault, and the next is due.
  bool IsHopeless(int64_t now_us) const;

 private:
  uint32_t faster_;
  size_t under_way_ = 0;
  uint64_t epoch_ = 0;
  uint32_t failures_ = 0;  // in a row
  int64_t pause_until_us_ = 0;
  std::optional<int64_t> back_us_;  // when it answered after it had been away
};

}  // namespace paxledger
