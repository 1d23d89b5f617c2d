#include "base/async/asio_executor.h"

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <cstdint>
#include <deque>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

#include "absl/container/btree_set.h"
#include "base/async/loop_waker.h"
#include "base/async/timer_wheel.h"
#include "base/limits.h"
#include "base/metrics/turn_meter.h"
#include "base/system_clock.h"

namespace paxledger {
namespace {

constexpr int64_t kTickMicros = 1000;
constexpr int64_t kNotArmed = INT64_MAX;
// A burst longer than this would keep its capacity for good.
constexpr size_t kKeptCapacity = 16384;
// How long other work may keep low-priority work from running.
constexpr int64_t kOvertakenUs = 1000;
constexpr int64_t kSliceUs = 250;

using Work = absl::AnyInvocable<void()>;

}  // namespace

struct AsioExecutor::State : std::enable_shared_from_this<AsioExecutor::State> {
  explicit State(boost::asio::io_context& c)
      : context(c), timer(c), wheel(clock.MonotonicMicros(), kTickMicros) {}

  int64_t BeginSlice() { return slice_began_us = clock.MonotonicMicros(); }

  void Drain() {
    const Turn turn;
    if (next_running == running.size()) TakePosted();
    const int64_t until_us = BeginSlice() + limits::kPostedPerTurnUs;
    while (next_running < running.size() && !closed) {
      running[next_running++]();
      if (BeginSlice() >= until_us) break;
    }
    if (next_running == running.size() || closed) {
      running.clear();
      next_running = 0;
      if (running.capacity() > kKeptCapacity) running.shrink_to_fit();
    }
    if (!low_priority.empty()) RunLowPriority();
    if (running.empty()) {
      std::lock_guard lock(mutex);
      drain_posted = (!queue.empty() || !low_priority.empty()) && !closed;
      if (!drain_posted) return;
    }
    // The rest, and what was posted meanwhile, wait behind the sockets' handlers, so that neither starves the other.
    PostDrain();
  }

  bool HasPosted() {
    std::lock_guard lock(mutex);
    return !running.empty() || !queue.empty();
  }

  /// Runs one slice when nothing else is ready. On a busy loop, the slices get up to a third of the time.
  void RunLowPriority() {
    const int64_t now_us = slice_began_us;
    const int64_t waited_us = now_us - overtaken_since_us;
    if (waited_us < kOvertakenUs && HasPosted()) return;
    const int64_t until_us = now_us + std::min(waited_us / 2, limits::kPostedPerTurnUs);
    do {
      if (closed) return;
      low_priority.front()();
      low_priority.pop_front();
      overtaken_since_us = BeginSlice();
    } while (!low_priority.empty() && overtaken_since_us < until_us);
  }

  void TakePosted() {
    std::lock_guard lock(mutex);
    running.swap(queue);
  }

  void PostDrain() {
    if (waker.has_value()) return waker->Wake();
    boost::asio::post(context, [self = shared_from_this()] { self->Drain(); });
  }

  /// Wakes at the first tick for which a timer was set.
  void Arm() {
    int64_t next = ticks.empty() ? kNotArmed : *ticks.begin();
    if (next >= armed_tick) return;
    armed_tick = next;
    timer.expires_at(std::chrono::steady_clock::time_point(std::chrono::microseconds(next * kTickMicros)));
    timer.async_wait([self = shared_from_this(), next](const boost::system::error_code& error) {
      if (error || self->closed || self->armed_tick != next) return;
      self->armed_tick = kNotArmed;
      self->Tick();
    });
  }

  void Tick() {
    const Turn turn;
    int64_t now_us = clock.MonotonicMicros();
    ticks.erase(ticks.begin(), ticks.upper_bound(now_us / kTickMicros));
    wheel.Advance(now_us);
    // Most timers are deadlines that were cancelled. Waking for each costs several system calls.
    while (!ticks.empty() && !wheel.MayFireIn(*ticks.begin())) ticks.erase(ticks.begin());
    if (!closed) Arm();
  }

  boost::asio::io_context& context;
  SystemClock clock;
  std::optional<LoopWaker> waker;

  std::mutex mutex;
  std::vector<Work> queue;    // guarded by mutex
  bool drain_posted = false;  // guarded by mutex

  // The strand's own.
  std::vector<Work> running;
  size_t next_running = 0;
  std::deque<Work> low_priority;
  int64_t overtaken_since_us = 0;
  int64_t slice_began_us = 0;
  boost::asio::steady_timer timer;
  TimerWheel wheel;
  absl::btree_set<int64_t> ticks;
  int64_t armed_tick = kNotArmed;
  bool closed = false;
};

AsioExecutor::AsioExecutor(boost::asio::io_context& context) : state_(std::make_shared<State>(context)) {}

AsioExecutor::~AsioExecutor() {
  State& state = *state_;
  std::vector<Work> dropped;
  {
    std::lock_guard lock(state.mutex);
    state.closed = true;
    dropped.swap(state.queue);
  }
  state.timer.cancel();
  if (state.waker.has_value()) state.waker->Stop();
}

void AsioExecutor::KeepRunning() {
  state_->waker.emplace(state_->context, [state = state_.get()] { state->shared_from_this()->Drain(); });
}

void AsioExecutor::Post(Work work) {
  State& state = *state_;
  {
    std::lock_guard lock(state.mutex);
    state.queue.push_back(std::move(work));
    if (std::exchange(state.drain_posted, true)) return;
  }
  state.PostDrain();
}

void AsioExecutor::PostLowPriority(Work work) {
  State& state = *state_;
  if (state.low_priority.empty()) state.overtaken_since_us = state.clock.MonotonicMicros();
  state.low_priority.push_back(std::move(work));
  {
    std::lock_guard lock(state.mutex);
    if (std::exchange(state.drain_posted, true)) return;
  }
  state.PostDrain();
}

bool AsioExecutor::IsSliceOver() {
  return state_->clock.MonotonicMicros() - state_->slice_began_us >= kSliceUs;
}

TimerId AsioExecutor::After(absl::Duration delay, Work work) {
  State& state = *state_;
  int64_t delay_us = std::max<int64_t>(absl::ToInt64Microseconds(delay), 0);
  int64_t now_us = state.clock.MonotonicMicros();
  int64_t at_us = delay_us > INT64_MAX / 2 ? INT64_MAX / 2 : now_us + delay_us;
  // The wheel looks at a timer in the tick after its time.
  state.ticks.insert(at_us / kTickMicros + 1);
  TimerId id = state.wheel.Set(at_us, std::move(work));
  state.Arm();
  return id;
}

void AsioExecutor::Cancel(TimerId timer) { state_->wheel.Cancel(timer); }

}  // namespace paxledger
