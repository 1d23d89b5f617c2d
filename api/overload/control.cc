#include "api/overload/control.h"

#include <algorithm>
#include <utility>

namespace paxledger {
namespace {

constexpr int kWindowsToSink = 4;
constexpr int64_t kSpiltPercentMax = 12;  // refused by the dam, of those that ended
constexpr int64_t kFullPercent = 80;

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
  // The class that the level cuts meets the dam first.
  const bool outranks = request.rank / kLots < level_.rank() / kLots;
  const int64_t under_way = meter_.under_way() / (outranks ? 2 : 1);
  const bool dammed = request.timed && request.rank >= FirstRankOf(WorkClass::kPayment) && under_way >= dam_;
  if (passes && !dammed) {
    share.admitted += request.cost;
    return true;
  }
  if (passes) ++dammed_;
  if (passes && outranks) dammed_better_ = true;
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
  capacity_per_s_ = wary_ ? std::max(capacity_per_s_, served_per_s_) : served_per_s_;
  crowded_ = rules.on && reading_.crowd >= FewOf(rules);
  if (!rules.on) return Open();
  if (wary_) return Steer(rules, now_us);
  const bool bad = reading_.queue_us > rules.queue_us && reading_.crowd >= rules.requests_min;
  bad_windows_ = std::max(0, bad_windows_ + (bad ? 1 : -1));
  if (bad_windows_ >= kWindowsToBegin) {
    wary_ = true;
    wary_until_us_ = now_us + kWaryUs;
  }
}

void OverloadControl::Steer(const OverloadRules& rules, int64_t now_us) {
  // Payments are committed together, so most are served where the dam is full all the time: the level lets a little more pass than that takes.
  const int64_t spilt_percent = 100 * std::exchange(dammed_, 0) / std::max<int64_t>(1, reading_.ended);
  const bool queues = reading_.queue_us > rules.queue_us && crowded_;
  const bool bad = std::exchange(dammed_better_, false) || spilt_percent > kSpiltPercentMax ||
                   (queues && spilt_percent == 0);
  bad_windows_ = bad ? std::min(bad_windows_ + 1, kWindowsToSink) : 0;
  const int64_t capacity =
      capacity_per_s_ * reading_.span_us / 1'000'000 * (100 + kSpiltPercentMax / 2) / 100;
  if (bad_windows_ == kWindowsToSink) {
    level_.Sink(capacity);
    capacity_per_s_ = capacity_per_s_ * 95 / 100;
  } else if (bad || spilt_percent > kSpiltPercentMax / 3) {
    level_.Stay();  // a hiccup is the dam's matter
  } else {
    level_.Rise(capacity);
  }
  // Where its threads wait for a core, the work that all nodes have took it, and another door is no help.
  if (bad) of_door_ = reading_.door_us > rules.queue_us && reading_.door_percent >= kFullPercent;
  // Little's law, for the time that requests would take with a queue as long as it may be. One waits twice at least.
  const int64_t took_us = reading_.took_us + 2 * (rules.queue_us - reading_.queue_us);
  dam_ = std::max(FewOf(rules), ended_per_s_ * std::max(took_us, reading_.took_us / 2) / 1'000'000);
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
