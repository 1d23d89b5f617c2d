#include "api/middleware/overload/control.h"

#include <algorithm>
#include <utility>

namespace paxledger {
namespace {

constexpr int64_t kStepPercent = 15;  // more or less than the capacity, where nobody waits or twice the aim
constexpr int64_t kConcurrencyCapPercent = 150;  // of the aim
constexpr int64_t kFullPercent = 80;

/// So many are let in however long the queue is: it is not theirs then, and fewer would leave the node without work.
int64_t FewOf(const OverloadRules& rules) { return std::max<int64_t>(1, rules.requests_min / 8); }

void Smooth(int64_t* mean, int64_t value) { *mean += (value - *mean) / 4; }

}  // namespace

bool OverloadControl::Admits(const Request& request) {
  if (!wary_) return true;
  Shares::Share& share = shares_.Of(request.caller);
  // As he is told it: the first rank passes, whatever his handicap.
  const bool passes = level_.Admits(request.rank == 0 ? 0 : request.rank + share.handicap, request.cost);
  // The class that the level cuts meets the concurrency cap first.
  const bool outranks = request.rank / kLots < level_.rank() / kLots;
  const int64_t under_way = meter_.under_way() / (outranks ? 2 : 1);
  const bool capped =
      request.timed && request.rank >= FirstRankOf(WorkClass::kPayment) && under_way >= concurrency_cap_;
  if (passes && !capped) {
    share.admitted += request.cost;
    return true;
  }
  if (request.timed) meter_.NoteRefused();
  return false;
}

std::optional<AdmissionLevel> OverloadControl::LevelFor(std::string_view caller) const {
  if (level_.is_open()) return std::nullopt;
  return AdmissionLevel{.rank = std::max(0, level_.rank() - shares_.HandicapOf(caller)),
                        .of_door = of_server_};
}

void OverloadControl::Tick(const OverloadRules& rules, int64_t now_us) {
  if (now_us - meter_.window_began_us() < kWindowUs) return;
  reading_ = meter_.EndWindow(now_us);
  Smooth(&served_per_s_, std::exchange(served_, 0) * 1'000'000 / reading_.span_us);
  Smooth(&ended_per_s_, reading_.ended * 1'000'000 / reading_.span_us);
  Smooth(&queue_us_, reading_.queue_us);
  Smooth(&took_us_, reading_.took_us);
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
  // Little's law, for the time that requests would take with a queue as long as it may be. One waits twice at least.
  const int64_t took_us = std::max<int64_t>(0, took_us_ - 2 * queue_us_) + 2 * rules.queue_us;
  const int64_t aim = std::max(FewOf(rules), ended_per_s_ * took_us / 1'000'000);
  // Payments are committed together, so a node serves most while a crowd waits, and each refusal takes from that. So the level holds the
  // crowd at its aim by itself, and the concurrency cap stands far enough above not to be met until something stalls.
  concurrency_cap_ = aim * kConcurrencyCapPercent / 100;
  const int64_t percent = std::max(kStepPercent * (aim - reading_.crowd) / aim, -kStepPercent);
  // What was served during a stall says little of what can be after it: the capacity is forgotten slowly, and the level is back at once.
  if (percent < 0) capacity_per_s_ -= capacity_per_s_ / 100;
  int64_t base = capacity_per_s_ * reading_.span_us / 1'000'000;
  // Where requests wait to be read, few have passed, and that is no room for more.
  if (percent < 0) base = std::min(base, level_.passed());
  level_.EndWindow(std::max(FewOf(rules), base * (100 + percent) / 100));
  // Where its threads wait for a core, the work that all nodes have took it, and another API server is no help.
  if (percent < 0)
    of_server_ = reading_.server_us > rules.queue_us && reading_.server_percent >= kFullPercent;
  if (level_.is_open()) {
    shares_ = {};
    of_server_ = false;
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
  of_server_ = false;
  concurrency_cap_ = INT64_MAX;
}

}  // namespace paxledger
