#include "services/webhooks/pace.h"

#include <algorithm>

#include "base/check.h"

namespace paxledger {
namespace {

constexpr int64_t kSecondUs = 1'000'000;
constexpr int64_t kFirstPauseUs = 100'000;  // one failure among successes is no outage
constexpr int64_t kPauseUsMax = 300 * kSecondUs;
constexpr int64_t kRetryAfterUsMax = 3600 * kSecondUs;
constexpr int64_t kSpeedUpUs = 10 * kSecondUs;
constexpr uint32_t kFailuresHopeless = 12;  // a good quarter of an hour

}  // namespace

size_t Pace::Room(int64_t now_us) const {
  if (now_us < pause_until_us_) return 0;
  size_t most = kUnderWayMax;
  if (is_probing()) {
    most = 1;
  } else if (back_us_.has_value()) {
    const int64_t since_us = std::clamp<int64_t>(now_us - *back_us_, 0, kSpeedUpUs) * faster_;
    most = std::min(
        most, 1 + static_cast<size_t>(since_us / (kSpeedUpUs / static_cast<int64_t>(kUnderWayMax - 1))));
  }
  return most - std::min(most, under_way_);
}

uint64_t Pace::Sent() {
  ++under_way_;
  return epoch_;
}

void Pace::OnAnswered(uint64_t epoch, int64_t now_us) {
  Check(under_way_ > 0, "an answer is to a request");
  --under_way_;
  if (epoch != epoch_) return;
  if (is_away()) back_us_ = now_us;
  failures_ = 0;
}

void Pace::OnAway(uint64_t epoch, int64_t retry_after_us, int64_t now_us) {
  Check(under_way_ > 0, "an answer is to a request");
  --under_way_;
  int64_t pause_us = std::min(retry_after_us, kRetryAfterUsMax);
  if (epoch == epoch_) {
    ++epoch_;
    ++failures_;
    const int64_t own_us =
        failures_ == 1 ? kFirstPauseUs : std::min(kSecondUs << std::min(failures_ - 2, 10U), kPauseUsMax);
    pause_us = std::max(pause_us, own_us / faster_);
  }
  pause_until_us_ = std::max(pause_until_us_, now_us + pause_us);
}

bool Pace::IsHopeless(int64_t now_us) const {
  return failures_ >= kFailuresHopeless && under_way_ == 0 && now_us >= pause_until_us_;
}

}  // namespace paxledger
