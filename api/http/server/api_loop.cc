#include "api/http/server/api_loop.h"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <chrono>
#include <ctime>
#include <string>
#include <utility>

#include "api/http/server/http_connection.h"
#include "base/metrics/turn_meter.h"

namespace paxledger {

namespace asio = boost::asio;
using asio::ip::tcp;
using ErrorCode = boost::system::error_code;

namespace {

constexpr auto kTick = std::chrono::milliseconds(50);
constexpr auto kBeat = std::chrono::milliseconds(10);

int64_t MicrosSince(std::chrono::steady_clock::time_point then) {
  return std::chrono::duration_cast<std::chrono::microseconds>(std::chrono::steady_clock::now() - then)
      .count();
}

int64_t ThreadCpuMicros() {
  timespec time{};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
  return absl::ToInt64Microseconds(absl::DurationFromTimespec(time));
}

/// "Sun, 06 Nov 1994 08:49:37 GMT".
std::string HttpDate(int64_t wall_us) {
  return absl::FormatTime("%a, %d %b %Y %H:%M:%S GMT", absl::FromUnixMicros(wall_us), absl::UTCTimeZone());
}

}  // namespace

ApiLoop::ApiLoop(const DoorParts& parts, size_t thread, uint64_t seed)
    : http_metrics_(parts.api.metrics, thread),
      waker_(io_,
             [this] {
               const Turn turn;
               queue_->Run();
             }),
      queue_(std::make_shared<HandoverQueue>([this] { waker_.Wake(); })),
      shared_{ApiContext(parts.api, queue_, seed), parts.options, http_metrics_, parts.gate,
              parts.client_authorities},
      tls_(parts.tls),
      room_(parts.room),
      connections_(parts.room),
      refusals_(parts.tls, parts.room.max,
                (parts.options.refusals_max + parts.options.threads - 1) / parts.options.threads),
      tick_(io_),
      beat_(io_) {
  const ApiServerOptions& options = parts.options;
  const size_t requests_max = std::max<size_t>(1, options.requests_in_flight_max / options.threads);
  shared_.requests.set_limit(requests_max);
  shared_.delayed.set_limit(requests_max);
  // A quarter of the connections stays for other requests.
  shared_.api.event_streams.set_limit(std::max<size_t>(
      1, std::min(options.event_streams_max, options.connections_max / 4 * 3) / options.threads));
  shared_.date = HttpDate(parts.api.clock.WallMicros());
  shared_.api.aside = std::make_unique<WorkThread>();
  shared_.api.background = this;
}

void ApiLoop::Start() {
  Tick();
  thread_ = std::thread([this] { http_metrics_.turns.Run(io_); });
}

void ApiLoop::Adopt(tcp::socket socket) {
  if (shared_.closing) {
    --room_.open;
    return;
  }
  const int descriptor = socket.native_handle();
  tasks_.Spawn(Serve(std::make_unique<HttpConnection>(std::move(socket), tls_, shared_, room_), descriptor));
}

void ApiLoop::TurnAway(tcp::socket socket) {
  if (shared_.closing) return;
  refusals_.Refuse(std::move(socket), shared_.date, shared_.api.ids.RequestId());
}

void ApiLoop::Drain() {
  asio::post(io_, [this] {
    shared_.closing = true;
    connections_.DrainAll();
  });
}

void ApiLoop::Stop() {
  asio::post(io_, [this] {
    shared_.closing = true;
    stopping_ = true;
    connections_.CutAll();
    refusals_.CutAll();
    queue_->AbandonAll();
    FinishIfStopped();
  });
  if (thread_.joinable()) thread_.join();
  shared_.api.errands.Stop();
  queue_->Close();
}

int64_t ApiLoop::RestAfter(int64_t worked_us) { return stopping_ ? 0 : shared_.gate.RestAfter(worked_us); }

void ApiLoop::WakeAfter(int64_t rest_us, absl::AnyInvocable<void(bool)> wake) {
  auto timer = std::make_unique<asio::steady_timer>(io_, std::chrono::microseconds(rest_us));
  asio::steady_timer& armed = *timer;
  armed.async_wait([timer = std::move(timer), wake = std::move(wake)](ErrorCode) mutable {
    const Turn turn;
    wake(true);
  });
}

Task<void> ApiLoop::Serve(std::unique_ptr<HttpConnection> connection, int socket) {
  const ConnectionList::Place place = connections_.Add(*connection, socket);
  http_metrics_.connections_total.Add();
  co_await connection->Run();
  connections_.Remove(place);
  --room_.open;
  if (stopping_) asio::post(io_, [this] { FinishIfStopped(); });
}

void ApiLoop::Tick() {
  tick_.expires_after(kTick);
  tick_.async_wait([this](ErrorCode error) {
    if (error) return;
    const Turn turn;
    if (stopping_) {
      // Whoever was told that no answer would come may have asked again since.
      queue_->AbandonAll();
      if (tasks_.running() > 0) Tick();
      return FinishIfStopped();
    }
    NoteLateness(tick_);
    NoteWork();
    const int64_t now_us = shared_.api.clock.MonotonicMicros();
    shared_.date = HttpDate(shared_.api.clock.WallMicros());
    http_metrics_.connections.Set(static_cast<int64_t>(connections_.size()));
    connections_.Tick(now_us);
    shared_.gate.Tick(*shared_.api.node.fleet());
    if (!probing_) Probe();
    Tick();
  });
}

void ApiLoop::Probe() {
  probing_ = !stopping_ && shared_.gate.wants_probes();
  if (!probing_) return;
  if (!std::exchange(awaits_strand_, true)) {
    // The strand may answer when this loop is gone: then the queue drops it.
    shared_.api.service.Ready(
        [this, queue = queue_, sent = std::chrono::steady_clock::now()](const absl::Status&) {
          queue->Post([this, wait_us = MicrosSince(sent)] {
            awaits_strand_ = false;
            shared_.gate.NoteNodeWait(wait_us);
          });
        });
  }
  beat_.expires_after(kBeat);
  beat_.async_wait([this](ErrorCode error) {
    if (error) return;
    NoteLateness(beat_);
    Probe();
  });
}

void ApiLoop::NoteLateness(const asio::steady_timer& timer) {
  shared_.gate.NoteServerWait(MicrosSince(timer.expiry()));
}

void ApiLoop::NoteWork() {
  const int64_t cpu_us = ThreadCpuMicros();
  shared_.gate.NoteServerWork(100 * (cpu_us - std::exchange(cpu_us_, cpu_us)) /
                              MicrosSince(tick_.expiry() - kTick));
}

void ApiLoop::FinishIfStopped() {
  if (!stopping_ || tasks_.running() > 0) return;
  tick_.cancel();
  beat_.cancel();
  waker_.Stop();
}

}  // namespace paxledger
