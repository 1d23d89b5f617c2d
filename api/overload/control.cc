#include "api/overload/control.h"

#include <algorithm>
#include <utility>

namespace paxledger {
namespace {

constexpr int64_t kForgetUs = 60'000'000;

/// So many are let in however long the queue is: it is not theirs then, and fewer would leave the node without work.
int64_t FewOf(const OverloadRules& rules) { return std::max<int64_t>(1, rules.requests_min / 8); }

void Smooth(int64_t* per_s, int64_t count, int64_t span_us) {
  *per_s += (count * 1'000'000 / span_us - *per_s) / 4;
}

}  // namespace

bool OverloadControl::Admits(const Request& request) {
  if (!wary_) return true;
  Shares::Share& share = shares_.Of(request.caller);
  // As he is told it: the first rank passes, whatever his handicap.
  const bool passes = level_.Admits(request.rank == 0 ? 0 : request.rank + share.handicap, request.cost);
  const bool dammed =
      request.timed && request.rank >= FirstRankOf(WorkClass::kPayment) && meter_.under_way() >= dam_;
  if (passes && !dammed) {
    share.admitted += request.cost;
    return true;
  }
  if (request.timed) meter_.NoteRefused();
  return false;
}

std::optional<AdmissionLevel> OverloadControl::LevelFor(std::string_view caller) const {
  if (level_.is_open()) return std::nullopt;
  return AdmissionLevel{.rank = std::max(0, level_.rank() - shares_.HandicapOf(caller)), .of_door = of_door_};
}

void OverloadControl::Tick(const OverloadRules& rules, int64_t now_us) {
  if (now_us - meter_.window_began_us() < kWindowUs) return;
  reading_ = meter_.EndWindow(now_us);
  Smooth(&served_per_s_, std::exchange(served_, 0), reading_.span_us);
  Smooth(&ended_per_s_, reading_.ended, reading_.span_us);
  crowded_ = rules.on && reading_.crowd >= FewOf(rules);
  if (!rules.on) return Open();
  if (wary_) return Steer(rules, now_us);
  const bool bad = reading_.queue_us > rules.queue_us && reading_.crowd >= rules.requests_min;
  bad_windows_ = std::max(0, bad_windows_ + (bad ? 1 : -1));
  if (bad_windows_ >= kWindowsToBegin) {
    wary_ = true;
    wary_until_us_ = now_us + kWaryUs;
  } else if (bad_windows_ == 0 && now_us >= forget_at_us_) {
    forget_at_us_ = now_us + kForgetUs;
    meter_.Forget();
  }
}

void OverloadControl::Steer(const OverloadRules& rules, int64_t now_us) {
  if (reading_.queue_us > rules.queue_us && crowded_) {
    level_.Sink(served_per_s_ * reading_.span_us / 1'000'000);
    // The way to the strand and back ends in the door's queue too.
    of_door_ = reading_.door_us > rules.queue_us && reading_.node_us < reading_.door_us * 5 / 4;
  } else if (reading_.queue_us > rules.queue_us / 2) {
    level_.Creep();
  } else {
    level_.Leap();
  }
  // Little's law. It stands above where the level steers, or that would never see a queue.
  dam_ = std::max(FewOf(rules), ended_per_s_ * (reading_.work_us + rules.queue_us * 3 / 2) / 1'000'000);
  if (level_.is_open()) {
    shares_ = {};
    of_door_ = false;
    if (now_us >= wary_until_us_) Open();
    return;
  }
  wary_until_us_ = now_us + kWaryUs;
  level_.Shift(shares_.EndWindow());
}

void OverloadControl::Open() {
  bad_windows_ = 0;
  if (!std::exchange(wary_, false)) return;
  level_ = {};
  shares_ = {};
  of_door_ = false;
  dam_ = INT64_MAX;
}

}  // namespace paxledger
