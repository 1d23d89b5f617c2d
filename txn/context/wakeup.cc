#include "txn/context/wakeup.h"

#include <algorithm>

#include "base/check.h"
#include "base/mark.h"
#include "base/metrics/turn_meter.h"
#include "txn/shard/limits.h"

namespace paxledger {

namespace {
constexpr int64_t kTickMicros = 2000;
constexpr int64_t kTicksAheadMax = 128;  // that one look goes through
}  // namespace

Timers::Timers(Executor& executor, Clock& clock)
    : executor_(executor), clock_(clock), wheel_(clock.MonotonicMicros(), kTickMicros) {}

Timers::~Timers() { executor_.Cancel(armed_); }

TimerId Timers::Set(int64_t at_us, absl::AnyInvocable<void()> work) {
  if (const int64_t tick = wheel_.TickOf(at_us); armed_ == 0 || tick < armed_tick_)
    Arm(std::min(tick, wheel_.TickOf(now_us()) + kTicksAheadMax));
  return wheel_.Set(at_us, std::move(work));
}

void Timers::Arm(int64_t tick) {
  if (armed_ != 0 && armed_tick_ <= tick) return;
  if (armed_ != 0) executor_.Cancel(armed_);
  armed_tick_ = tick;
  armed_ = executor_.After(absl::Microseconds(std::max<int64_t>(tick * kTickMicros - now_us(), 1)),
                           [this] { Advance(); });
}

void Timers::Advance() {
  armed_ = 0;
  wheel_.Advance(now_us());
  if (wheel_.empty()) return;
  int64_t tick = wheel_.TickOf(0);
  for (const int64_t last = tick + kTicksAheadMax; tick < last && !wheel_.MayFireIn(tick);) ++tick;
  Arm(tick);
}

void WakeQueue::Add(Wakeup* woken) {
  woken_.push_back(woken);
  if (woken_.size() > 1 || !resuming_.empty()) return;  // `Drain` is under way, or will be
  executor_.Post([this] { Drain(); });
}

void WakeQueue::WakeAll() {
  for (Wakeup* wakeup = first_waiting_; wakeup != nullptr; wakeup = wakeup->after_) {
    if (wakeup->queued_) continue;
    wakeup->queued_ = true;
    Add(wakeup);
  }
}

// What is woken meanwhile waits for the next hop, so that a storm of events does not hold the strand; and so does what is left of
// thousands that one entry decided.
void WakeQueue::Drain() {
  TurnPart part("resume");
  if (resuming_.empty()) {
    resuming_.swap(woken_);
    std::reverse(resuming_.begin(), resuming_.end());
  }
  for (size_t left = limits::kResumedPerTurn; left > 0 && !resuming_.empty(); --left) {
    resuming_.back()->Resume();
    resuming_.pop_back();
    if (Fault("txn.resumes_the_rest_later")) break;
  }
  if (resuming_.empty() && woken_.empty()) return;
  executor_.Post([this] { Drain(); });
}

void Wakeup::Set() {
  set_ = true;
  if (!awaiter_ || queued_) return;
  queued_ = true;
  queue_.Add(this);
}

void Wakeup::Suspend(std::coroutine_handle<> awaiter, int64_t until_us) {
  Check(!awaiter_, "one task waits on a wakeup");
  awaiter_ = awaiter;
  Link();
  timer_ = queue_.timers_.Set(until_us, [this] {
    timer_ = 0;
    if (queued_) return;
    queued_ = true;
    queue_.Add(this);
  });
}

void Wakeup::StopTimer() {
  if (timer_ != 0) queue_.timers_.Cancel(std::exchange(timer_, 0));
}

void Wakeup::Link() {
  before_ = std::exchange(queue_.last_waiting_, this);
  after_ = nullptr;
  (before_ == nullptr ? queue_.first_waiting_ : before_->after_) = this;
}

void Wakeup::Unlink() {
  (before_ == nullptr ? queue_.first_waiting_ : before_->after_) = after_;
  (after_ == nullptr ? queue_.last_waiting_ : after_->before_) = before_;
}

void Wakeup::Resume() {
  StopTimer();
  Unlink();
  queued_ = false;
  // The task may destroy this object while it runs.
  std::exchange(awaiter_, nullptr).resume();
}

}  // namespace paxledger
