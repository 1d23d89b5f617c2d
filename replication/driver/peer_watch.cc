#include "replication/driver/peer_watch.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "replication/core/limits.h"

namespace paxledger {
namespace {
constexpr int64_t kRoundTripMaxUs = 10'000'000;
constexpr int64_t kDistancePeriodUs = 20'000'000;
constexpr uint64_t kDistanceSamplesMin = 16;
}  // namespace

void PeerWatch::Connected(int64_t now_us) {
  // A peer that is heard, but does not hear this node, is no better on its other connection.
  const bool stays_deaf = now_us - heard_us_ <= deadline_us() && unheard_us() > kDeadlineMaxUs;
  heard_us_ = now_us;
  if (!stays_deaf) echoed_us_ = now_us + round_trip_us_;
  window_began_us_ = now_us;
  longest_us_ = 0;
  mean_us_ = limits::kHeartbeatUs;
  deviation_us_ = limits::kHeartbeatUs / 4;
}

void PeerWatch::Heard(int64_t now_us) {
  if (heard_us_ == 0) Connected(now_us);
  longest_us_ = std::max(longest_us_, now_us - heard_us_);
  heard_us_ = now_us;
  if (now_us - window_began_us_ >= kWindowUs) EndWindow(now_us);
}

void PeerWatch::EndWindow(int64_t now_us) {
  // One long silence must not raise the deadline out of sight: it counts as the longest that is ever waited for.
  int64_t sample_us = std::min(longest_us_, kDeadlineMaxUs);
  deviation_us_ += (std::abs(sample_us - mean_us_) - deviation_us_) / 4;
  mean_us_ += (sample_us - mean_us_) / 8;
  longest_us_ = 0;
  window_began_us_ = now_us;
}

void PeerWatch::Excuse(int64_t stall_us, int64_t now_us) {
  if (heard_us_ == 0 || stall_us <= 0) return;
  heard_us_ = std::min(now_us, heard_us_ + stall_us);
  // It has heard nothing from here either, and says so until a new frame has gone there and back.
  echoed_us_ = std::min(now_us + round_trip_us_, echoed_us_ + stall_us + round_trip_us_);
}

void PeerWatch::Echoed(int64_t held_us) { echoed_us_ = std::max(echoed_us_, heard_us_ - held_us); }

// The deadline follows the gaps in the other direction, so this one gets a margin.
bool PeerWatch::Silent(int64_t now_us) const {
  return heard_us_ == 0 || now_us - heard_us_ > deadline_us() ||
         unheard_us() > deadline_us() + limits::kHeartbeatUs;
}

void PeerWatch::RoundTrip(int64_t took_us) {
  if (took_us <= 0 || took_us > kRoundTripMaxUs) return;
  if (round_trip_us_ == 0) round_trip_us_ = least_us_ = took_us;
  least_us_ = std::min(least_us_, took_us);
  round_trip_us_ += (took_us - round_trip_us_) / 8;
  ++round_trips_;
  if (heard_us_ - period_began_us_ >= kDistancePeriodUs) {
    period_began_us_ = heard_us_;
    least_in_last_period_us_ = std::exchange(least_in_period_us_, took_us);
  }
  least_in_period_us_ = std::min(least_in_period_us_, took_us);
}

int64_t PeerWatch::distance_us() const {
  return round_trips_ < kDistanceSamplesMin ? 0 : std::min(least_in_period_us_, least_in_last_period_us_);
}

int64_t PeerWatch::deadline_us() const {
  return std::clamp(limits::kHeartbeatUs + mean_us_ + 4 * deviation_us_, kDeadlineMinUs, kDeadlineMaxUs);
}

void PeerClock::RoundTrip(int64_t took_us) {
  if (!told_.has_value() || took_us < 0) return;
  told_->took_us = took_us;
  const bool good =
      !best_.has_value() || took_us <= best_->took_us + (told_->at_us - best_->at_us) / kDriftShare;
  if (good) best_ = told_;
  told_.reset();
}

std::optional<int64_t> PeerClock::offset_us(int64_t wall_us, int64_t now_us) const {
  if (!best_.has_value()) return std::nullopt;
  const int64_t least_us = best_->ahead_us - (wall_us - now_us);
  return std::clamp<int64_t>(0, least_us, least_us + best_->took_us);
}

}  // namespace paxledger
