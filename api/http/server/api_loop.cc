#include "api/http/server/api_loop.h"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <chrono>
#include <ctime>
#include <random>
#include <string>
#include <utility>

#include "api/http/server/http_connection.h"
#include "api/http/server/signing_secret_check.h"
#include "api/http/wire/limits.h"
#include "api/v1/audit/jobs_anywhere.h"
#include "base/log.h"
#include "services/tracing/tracer.h"

namespace paxledger {

namespace asio = boost::asio;
using asio::ip::tcp;
using ErrorCode = boost::system::error_code;

namespace {

constexpr auto kTick = std::chrono::milliseconds(50);
constexpr auto kBeat = std::chrono::milliseconds(10);
constexpr int64_t kKeyRepairsApartUs = 2'000'000;
constexpr int64_t kKeyRepairUsMax = 30'000'000;
constexpr absl::Duration kNewsDeadline = absl::Seconds(1);

uint64_t RandomSeed() {
  std::random_device device;
  return (uint64_t{device()} << 32) | device();
}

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

ApiLoop::ApiLoop(const DoorParts& parts, size_t thread)
    : http_metrics_(parts.metrics, thread),
      queue_(std::make_shared<HandoverQueue>([this] { asio::post(io_, [this] { queue_->Run(); }); })),
      shared_{ApiContext{parts.service,
                         parts.clock,
                         parts.metrics,
                         parts.jobs,
                         parts.draining,
                         parts.options.data_centre,
                         queue_,
                         IdMaker(RandomSeed()),
                         {}},
              parts.authenticator,
              parts.options,
              http_metrics_,
              parts.gate,
              parts.client_authorities},
      tls_(parts.tls),
      room_(parts.room),
      connections_(parts.room),
      refusals_(parts.tls, parts.room.max,
                (parts.options.refusals_max + parts.options.threads - 1) / parts.options.threads),
      guard_(asio::make_work_guard(io_)),
      tick_(io_),
      beat_(io_) {
  const ApiServerOptions& options = parts.options;
  shared_.requests_in_flight_max = std::max<size_t>(1, options.requests_in_flight_max / options.threads);
  shared_.body_bytes_in_flight_max =
      std::max(options.body_bytes_in_flight_max / options.threads, limits::kBodyBytesMax);
  shared_.date = HttpDate(parts.clock.WallMicros());
  ApiContext& api = shared_.api;
  api.reports = options.reports;
  api.monitor = options.monitor;
  api.vault = options.vault;
  api.cluster_id = options.cluster_id;
  api.origin = options.origin;
  api.signing_key = options.signing_key.get();
  api.aside = std::make_shared<WorkThread>();
  api.authenticator = &parts.authenticator;
  api.door_key = options.door_key;
  api.outbound = options.outbound;
  api.webhook_options = &options.webhooks;
  api.refusals = &parts.refusals;
  api.background = this;
}

void ApiLoop::Start() {
  Tick();
  thread_ = std::thread([this] { http_metrics_.turns.Run(io_); });
}

void ApiLoop::Lead() {
  queue_->Post([this] {
    leads_ = true;
    if (shared_.api.vault != nullptr) repair_keys_at_us_ = 0;
    // Without a cluster behind the service there is no book of access that they could follow.
    if (shared_.api.service.fleet() != nullptr)
      rounds_ = {{FollowAccess},     {SendWebhooks},          {FinishApprovals},
                 {WriteRefusalSums}, {CompareSigningSecrets}, {SaveSettings}};
  });
  shared_.api.service.AnswerNeighbours(
      [this, queue = queue_, vault = shared_.api.vault](std::string question,
                                                        absl::AnyInvocable<void(std::string)> reply) {
        if (vault != nullptr && IsAboutKeys(question)) return vault->Answer(question, std::move(reply));
        queue->Post([this, question = std::move(question), reply = std::move(reply)]() mutable {
          if (LogRequestsOfNeighbour(question)) return reply("");
          if (question == kSigningSecretQuestion) return reply(DescribeSigningSecret(shared_.api));
          tasks_.Spawn(AnswerNeighbour(shared_.api, std::move(question), std::move(reply)));
        });
      });
}

void ApiLoop::Adopt(tcp::socket socket) {
  if (shared_.closing) {
    --room_.open;
    return;
  }
  const int descriptor = socket.native_handle();
  tasks_.Spawn(Serve(std::make_unique<HttpConnection>(std::move(socket), tls_, shared_), descriptor));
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
  shared_.api.errands = nullptr;
  queue_->Close();
}

int64_t ApiLoop::RestAfter(int64_t worked_us) { return stopping_ ? 0 : shared_.gate.RestAfter(worked_us); }

void ApiLoop::WakeAfter(int64_t rest_us, absl::AnyInvocable<void(bool)> wake) {
  auto timer = std::make_unique<asio::steady_timer>(io_, std::chrono::microseconds(rest_us));
  asio::steady_timer& armed = *timer;
  armed.async_wait([timer = std::move(timer), wake = std::move(wake)](ErrorCode) mutable { wake(true); });
}

Task<void> ApiLoop::Serve(std::unique_ptr<HttpConnection> connection, int socket) {
  const ConnectionList::Place place = connections_.Add(*connection, socket);
  http_metrics_.connections_total.Add();
  co_await connection->Run();
  connections_.Remove(place);
  --room_.open;
  if (stopping_) asio::post(io_, [this] { FinishIfStopped(); });
}

Task<void> ApiLoop::RepairKeys() {
  ApiContext& api = shared_.api;
  repair_keys_at_us_ = INT64_MAX;
  Custody custody(api.service, *api.vault, api.clock, queue_,
                  Deadline{api.clock.MonotonicMicros() + kKeyRepairUsMax});
  const absl::Status repaired = co_await custody.Repair(&destructions_read_to_);
  if (!repaired.ok())
    Log(LogLevel::kDebug, "keys", "a key repair round did not finish").With("why", ToStd(repaired.message()));
  repair_keys_at_us_ = api.clock.MonotonicMicros() + kKeyRepairsApartUs;
}

Task<void> ApiLoop::Do(Round& round) {
  round.due_us = INT64_MAX;
  const int64_t pause_us = co_await round.duty(shared_.api);
  const int64_t now_us = shared_.api.clock.MonotonicMicros();
  round.due_us = now_us + std::min(pause_us, INT64_MAX - now_us);
}

void ApiLoop::Tick() {
  tick_.expires_after(kTick);
  tick_.async_wait([this](ErrorCode error) {
    if (error) return;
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
    shared_.gate.Tick(*FleetOf(shared_.api));
    if (!probing_) Probe();
    if (leads_) LeadOnce(now_us);
    Tick();
  });
}

void ApiLoop::LeadOnce(int64_t now_us) {
  if (!shared_.closing && now_us >= repair_keys_at_us_) tasks_.Spawn(RepairKeys());
  for (Round& round : rounds_) {
    if (now_us >= round.due_us) tasks_.Spawn(Do(round));
  }
  if (shared_.options.tracer == nullptr) return;
  std::string news = shared_.options.tracer->Flush();
  if (news.empty()) return;
  shared_.api.service.AskNeighbours(std::move(news), std::nullopt,
                                    DeadlineAfter(shared_.api.clock, kNewsDeadline),
                                    [](const std::vector<NeighbourAnswer>&) {});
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
  shared_.gate.NoteDoorWait(MicrosSince(timer.expiry()));
}

void ApiLoop::NoteWork() {
  const int64_t cpu_us = ThreadCpuMicros();
  shared_.gate.NoteDoorWork(100 * (cpu_us - std::exchange(cpu_us_, cpu_us)) /
                            MicrosSince(tick_.expiry() - kTick));
}

void ApiLoop::FinishIfStopped() {
  if (!stopping_ || tasks_.running() > 0) return;
  tick_.cancel();
  beat_.cancel();
  guard_.reset();
}

}  // namespace paxledger
