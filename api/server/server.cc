#include "api/server/server.h"

#include <fcntl.h>
#include <openssl/ssl.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <condition_variable>
#include <mutex>
#include <random>
#include <string_view>
#include <thread>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/admission/refusals.h"
#include "api/handlers/jobs_anywhere.h"
#include "api/server/connection_list.h"
#include "api/server/http_connection.h"
#include "api/server/http_metrics.h"
#include "api/vault/custody.h"
#include "base/check.h"
#include "base/log.h"

namespace paxledger {

namespace asio = boost::asio;
using asio::ip::tcp;
using ErrorCode = boost::system::error_code;

namespace {

constexpr auto kTick = std::chrono::milliseconds(50);
constexpr auto kAcceptPause = std::chrono::milliseconds(100);  // where the machine refuses
constexpr int kTurnedAwayAtOnce = 64;                          // where there is no descriptor for them
constexpr int64_t kWarningsApartUs = 60'000'000;
constexpr int64_t kKeyRepairsApartUs = 2'000'000;
constexpr int64_t kKeyRepairUsMax = 30'000'000;

uint64_t RandomSeed() {
  std::random_device device;
  return (uint64_t{device()} << 32) | device();
}

/// "Sun, 06 Nov 1994 08:49:37 GMT".
std::string HttpDate(int64_t wall_us) {
  return absl::FormatTime("%a, %d %b %Y %H:%M:%S GMT", absl::FromUnixMicros(wall_us), absl::UTCTimeZone());
}

int SelectHttp11(SSL*, const unsigned char** out, unsigned char* out_size, const unsigned char* in,
                 unsigned in_size, void*) {
  static constexpr unsigned char kProtocols[] = "\x08http/1.1";
  unsigned char* chosen = nullptr;
  const int result =
      SSL_select_next_proto(&chosen, out_size, kProtocols, sizeof(kProtocols) - 1, in, in_size);
  *out = chosen;
  return result == OPENSSL_NPN_NEGOTIATED ? SSL_TLSEXT_ERR_OK : SSL_TLSEXT_ERR_NOACK;
}

absl::Status ReadCertificate(const ApiServerOptions& options, asio::ssl::context* tls) {
  ErrorCode error;
  // OpenSSL would ask the terminal for the pass phrase of an encrypted key, and wait.
  tls->set_password_callback([](size_t, asio::ssl::context::password_purpose) { return std::string(); },
                             error);
  tls->use_certificate_chain_file(options.certificate_path, error);
  if (error) {
    return absl::InvalidArgumentError(
        absl::StrCat("cannot use the certificate '", options.certificate_path, "': ", error.message()));
  }
  tls->use_private_key_file(options.key_path, asio::ssl::context::pem, error);
  if (error) {
    return absl::InvalidArgumentError(
        absl::StrCat("cannot use the private key '", options.key_path, "': ", error.message()));
  }
  if (SSL_CTX_check_private_key(tls->native_handle()) != 1) {
    return absl::InvalidArgumentError(absl::StrCat("the private key '", options.key_path,
                                                   "' does not belong to the certificate '",
                                                   options.certificate_path, "'"));
  }
  return absl::OkStatus();
}

void Harden(asio::ssl::context* tls) {
  SSL_CTX* context = tls->native_handle();
  SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION);
  SSL_CTX_set_options(context,
                      SSL_OP_NO_RENEGOTIATION | SSL_OP_CIPHER_SERVER_PREFERENCE | SSL_OP_NO_COMPRESSION);
  SSL_CTX_set_cipher_list(context, "ECDHE+AESGCM:ECDHE+CHACHA20");
  // Thousands of idle connections should not each keep 34 KB of buffers.
  SSL_CTX_set_mode(context, SSL_MODE_RELEASE_BUFFERS);
  // Tickets resume sessions without a table of them here.
  SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_alpn_select_cb(context, SelectHttp11, nullptr);
}

/// An error of the connection that was to be accepted, not of the machine: the next one may be sound (accept(2)).
bool IsOfTheClient(const ErrorCode& error) {
  static constexpr int kOfTheClient[] = {ECONNABORTED, EPROTO,       ENETDOWN,   ENOPROTOOPT, EHOSTDOWN,
                                         ENONET,       EHOSTUNREACH, EOPNOTSUPP, ENETUNREACH, EPERM};
  return std::find(std::begin(kOfTheClient), std::end(kOfTheClient), error.value()) != std::end(kOfTheClient);
}

/// Kept open for nothing, so that there is one to accept a client with when all others are in use: he is closed then, and does not
/// wait in vain.
class SpareDescriptor {
 public:
  SpareDescriptor() { Take(); }
  ~SpareDescriptor() { Give(); }
  SpareDescriptor(const SpareDescriptor&) = delete;
  SpareDescriptor& operator=(const SpareDescriptor&) = delete;

  void Take() {
    if (descriptor_ < 0) descriptor_ = ::open("/dev/null", O_RDONLY | O_CLOEXEC);
  }
  void Give() {
    if (descriptor_ >= 0) ::close(std::exchange(descriptor_, -1));
  }

 private:
  int descriptor_ = -1;
};

}  // namespace

/// One thread with its connections.
class ApiLoop {
 public:
  ApiLoop(const ApiServerOptions& options, LedgerService& service, Clock& clock, Metrics& metrics,
          audit::JobTable& jobs, const Authenticator& authenticator, const std::atomic<bool>& draining,
          asio::ssl::context& tls, DoorRoom& room, size_t thread)
      : http_metrics_(metrics, thread),
        queue_(std::make_shared<HandoverQueue>([this] { asio::post(io_, [this] { queue_->Run(); }); })),
        shared_{ApiContext{service,
                           clock,
                           metrics,
                           jobs,
                           draining,
                           options.data_centre,
                           queue_,
                           IdMaker(RandomSeed()),
                           {}},
                authenticator, options, http_metrics_},
        tls_(tls),
        room_(room),
        connections_(room),
        refusals_(tls, room.max, (options.refusals_max + options.threads - 1) / options.threads),
        guard_(asio::make_work_guard(io_)),
        tick_(io_) {
    const size_t threads = options.threads;
    shared_.requests_in_flight_max = std::max<size_t>(1, options.requests_in_flight_max / threads);
    shared_.body_bytes_in_flight_max =
        std::max(options.body_bytes_in_flight_max / threads, limits::kBodyBytesMax);
    shared_.date = HttpDate(clock.WallMicros());
    shared_.api.reports = options.reports;
    shared_.api.monitor = options.monitor;
    shared_.api.vault = options.vault;
    shared_.api.cluster_id = options.cluster_id;
    shared_.api.origin = options.origin;
    shared_.api.signing_key = options.signing_key.get();
    shared_.api.aside = std::make_shared<WorkThread>();
  }

  asio::io_context& io() { return io_; }
  HttpMetrics& http_metrics() { return http_metrics_; }

  /// Answers the doors of other nodes, from now on.
  void ServeNeighbours() {
    if (shared_.api.vault != nullptr) queue_->Post([this] { repair_keys_at_us_ = 0; });
    shared_.api.service.AnswerNeighbours(
        [this, queue = queue_, vault = shared_.api.vault](std::string question,
                                                          absl::AnyInvocable<void(std::string)> reply) {
          if (vault != nullptr && IsAboutKeys(question)) return vault->Answer(question, std::move(reply));
          queue->Post([this, question = std::move(question), reply = std::move(reply)]() mutable {
            tasks_.Spawn(AnswerNeighbour(shared_.api, std::move(question), std::move(reply)));
          });
        });
  }
  void Start() {
    Tick();
    thread_ = std::thread([this] { http_metrics_.turns.Run(io_); });
  }
  /// Takes a new client; on the loop's own thread.
  void Adopt(tcp::socket socket) {
    if (shared_.closing) {
      --room_.open;
      return;
    }
    const int descriptor = socket.native_handle();
    tasks_.Spawn(Serve(std::make_unique<HttpConnection>(std::move(socket), tls_, shared_), descriptor));
  }
  /// Of a client for whom there is no room; on the loop's own thread.
  void TurnAway(tcp::socket socket) {
    if (shared_.closing) return;
    refusals_.Refuse(std::move(socket), shared_.date, shared_.api.ids.RequestId());
  }
  void Drain() {
    asio::post(io_, [this] {
      shared_.closing = true;
      connections_.DrainAll();
    });
  }
  void Stop() {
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

 private:
  Task<void> Serve(std::unique_ptr<HttpConnection> connection, int socket) {
    const ConnectionList::Place place = connections_.Add(*connection, socket);
    http_metrics_.connections_total.Add();
    co_await connection->Run();
    connections_.Remove(place);
    --room_.open;
    if (stopping_) asio::post(io_, [this] { FinishIfStopped(); });
  }

  Task<void> RepairKeys() {
    ApiContext& api = shared_.api;
    repair_keys_at_us_ = INT64_MAX;
    Custody custody(api.service, *api.vault, api.clock, queue_,
                    Deadline{api.clock.MonotonicMicros() + kKeyRepairUsMax});
    const absl::Status repaired = co_await custody.Repair(&destructions_read_to_);
    if (!repaired.ok())
      Log(LogLevel::kDebug, "keys", "a round of repair was not finished")
          .With("why", ToStd(repaired.message()));
    repair_keys_at_us_ = api.clock.MonotonicMicros() + kKeyRepairsApartUs;
  }

  void FinishIfStopped() {
    if (!stopping_ || tasks_.running() > 0) return;
    tick_.cancel();
    guard_.reset();
  }

  void Tick() {
    tick_.expires_after(kTick);
    tick_.async_wait([this](ErrorCode error) {
      if (error) return;
      shared_.date = HttpDate(shared_.api.clock.WallMicros());
      http_metrics_.connections.Set(static_cast<int64_t>(connections_.size()));
      connections_.Tick(shared_.api.clock.MonotonicMicros());
      if (!shared_.closing && shared_.api.clock.MonotonicMicros() >= repair_keys_at_us_)
        tasks_.Spawn(RepairKeys());
      if (!stopping_ || tasks_.running() > 0) Tick();
    });
  }

  asio::io_context io_{1};
  HttpMetrics http_metrics_;
  std::shared_ptr<HandoverQueue> queue_;
  ConnectionShared shared_;
  asio::ssl::context& tls_;
  DoorRoom& room_;
  ConnectionList connections_;
  DoorRefusals refusals_;
  asio::executor_work_guard<asio::io_context::executor_type> guard_;
  asio::steady_timer tick_;
  TaskGroup tasks_;
  bool stopping_ = false;
  int64_t repair_keys_at_us_ = INT64_MAX;  // never, but in the loop that serves the neighbours
  std::optional<SubjectId> destructions_read_to_;
  std::thread thread_;
};

class ApiServer::State {
 public:
  State(ApiServerOptions options, LedgerService& service, Clock& clock, Metrics& metrics)
      : options_(std::move(options)),
        service_(service),
        clock_(clock),
        metrics_(metrics),
        jobs_(clock),
        room_(options_.connections_max) {
    options_.threads = std::max<size_t>(1, options_.threads);
    metrics_.gauge("paxledger_http_connections_max").Set(static_cast<int64_t>(room_.max));
  }

  absl::Status Listen() {
    absl::StatusOr<Authenticator> authenticator = Authenticator::Create(options_.keys);
    if (!authenticator.ok()) return authenticator.status();
    authenticator_ = *std::move(authenticator);
    absl::Status certificate = ReadCertificate(options_, &tls_);
    if (!certificate.ok()) return certificate;
    Harden(&tls_);
    SSL_CTX_set_cert_cb(tls_.native_handle(), ShowNewest, this);
    for (size_t i = 0; i < options_.threads; ++i) {
      loops_.push_back(std::make_unique<ApiLoop>(options_, service_, clock_, metrics_, jobs_, authenticator_,
                                                 draining_, tls_, room_, i));
    }
    return TakePort();
  }

  uint16_t port() const { return port_; }

  absl::Status ReplaceKeys(const std::vector<ApiKey>& keys) { return authenticator_.Replace(keys); }

  void LimitConnections(size_t connections_max) {
    room_.max = connections_max;
    metrics_.gauge("paxledger_http_connections_max").Set(static_cast<int64_t>(connections_max));
  }

  absl::Status RenewCertificate() {
    auto fresh = std::make_shared<asio::ssl::context>(asio::ssl::context::tls_server);
    if (absl::Status read = ReadCertificate(options_, fresh.get()); !read.ok()) return read;
    std::lock_guard lock(renewed_mutex_);
    renewed_ = std::move(fresh);
    return absl::OkStatus();
  }

  void Start() {
    Check(acceptor_.has_value(), "the server listens before it starts");
    Accept();
    for (auto& loop : loops_) loop->Start();
    loops_.front()->ServeNeighbours();
    running_ = true;
  }

  void AnnounceStop() { draining_ = true; }

  absl::Status Drain(absl::Duration timeout) {
    if (!running_) return absl::OkStatus();
    draining_ = true;
    CloseAcceptor();
    for (auto& loop : loops_) loop->Drain();
    const int64_t until_us = clock_.MonotonicMicros() + absl::ToInt64Microseconds(timeout);
    std::unique_lock lock(mutex_);
    while (room_.open > 0) {
      if (clock_.MonotonicMicros() >= until_us) {
        return absl::DeadlineExceededError(absl::StrCat(room_.open.load(), " connections were still open"));
      }
      // The count falls on other threads without a signal: a look now and then is enough for a shutdown.
      changed_.wait_for(lock, std::chrono::milliseconds(10));
    }
    return absl::OkStatus();
  }

  void Stop() {
    if (!running_) return;
    running_ = false;
    draining_ = true;
    CloseAcceptor();
    jobs_.Stop();
    service_.AnswerNeighbours(nullptr);
    for (auto& loop : loops_) loop->Stop();
  }

 private:
  absl::Status TakePort() {
    ErrorCode error;
    const asio::ip::address address = asio::ip::make_address(options_.address, error);
    if (error)
      return absl::InvalidArgumentError(absl::StrCat("'", options_.address, "' is not an IP address"));
    const tcp::endpoint endpoint(address, options_.port);
    acceptor_.emplace(loops_.front()->io());
    acceptor_->open(endpoint.protocol(), error);
    if (!error) acceptor_->set_option(tcp::acceptor::reuse_address(true), error);
    if (!error) acceptor_->bind(endpoint, error);
    if (!error) acceptor_->listen(1024, error);
    if (!error) acceptor_->non_blocking(true, error);
    if (error) {
      const std::string text =
          absl::StrCat("cannot listen on ", options_.address, ":", options_.port, ": ", error.message());
      acceptor_.reset();
      if (error == asio::error::address_in_use) return absl::AlreadyExistsError(text);
      return absl::UnavailableError(text);
    }
    port_ = acceptor_->local_endpoint(error).port();
    return absl::OkStatus();
  }

  /// On the first loop's thread, as all that touches the acceptor.
  void Accept() {
    ApiLoop& loop = *loops_[next_loop_];
    next_loop_ = (next_loop_ + 1) % loops_.size();
    acceptor_->async_accept(loop.io(), [this, &loop](ErrorCode error, tcp::socket socket) {
      if (!acceptor_->is_open()) return;
      if (error && !IsOfTheClient(error)) return AcceptLater(error);
      if (!error) Assign(std::move(socket), loop);
      Accept();
    });
  }

  void Assign(tcp::socket socket, ApiLoop& loop) {
    if (room_.open < room_.max) {
      ++room_.open;
      asio::post(loop.io(), [&loop, taken = std::move(socket)]() mutable { loop.Adopt(std::move(taken)); });
      return;
    }
    loops_.front()->http_metrics().connections_refused.Add();
    Warn("a client was refused: all client connections are in use", "connections_max",
         std::to_string(room_.max));
    asio::post(loop.io(), [&loop, taken = std::move(socket)]() mutable { loop.TurnAway(std::move(taken)); });
  }

  void Warn(std::string_view what, std::string_view key, std::string_view value) {
    const int64_t now_us = clock_.MonotonicMicros();
    if (warned_us_.has_value() && now_us - *warned_us_ < kWarningsApartUs) return;
    warned_us_ = now_us;
    Log(LogLevel::kWarn, "api", what).With(key, value);
  }

  void AcceptLater(const ErrorCode& why) {
    Warn("cannot accept new client connections", "why", why.message());
    if (why.value() == EMFILE || why.value() == ENFILE) {
      spare_.Give();
      ErrorCode error;
      for (int i = 0; i < kTurnedAwayAtOnce && !error; ++i) {
        tcp::socket closed_at_once(loops_.front()->io());
        acceptor_->accept(closed_at_once, error);
        if (!error) loops_.front()->http_metrics().connections_refused.Add();
      }
      spare_.Take();
    }
    auto pause = std::make_shared<asio::steady_timer>(loops_.front()->io(), kAcceptPause);
    pause->async_wait([this, pause](ErrorCode error) {
      if (!error && acceptor_->is_open()) Accept();
    });
  }

  void CloseAcceptor() {
    asio::post(loops_.front()->io(), [this] {
      ErrorCode ignored;
      acceptor_->close(ignored);
    });
  }

  ApiServerOptions options_;
  LedgerService& service_;
  Clock& clock_;
  Metrics& metrics_;
  audit::JobTable jobs_;
  Authenticator authenticator_;
  DoorRoom room_;
  /// Called as a handshake chooses its certificate, on any thread.
  static int ShowNewest(SSL* connection, void* self) {
    std::shared_ptr<asio::ssl::context> renewed;
    {
      auto& state = *static_cast<State*>(self);
      std::lock_guard lock(state.renewed_mutex_);
      renewed = state.renewed_;
    }
    if (renewed == nullptr) return 1;
    SSL_CTX* from = renewed->native_handle();
    STACK_OF(X509)* chain = nullptr;
    SSL_CTX_get0_chain_certs(from, static_cast<void*>(&chain));
    return SSL_use_cert_and_key(connection, SSL_CTX_get0_certificate(from), SSL_CTX_get0_privatekey(from),
                                chain, 1);
  }

  std::mutex renewed_mutex_;
  std::shared_ptr<asio::ssl::context>
      renewed_;  // whose certificate is shown; null: that of `tls_`. Guarded by renewed_mutex_
  asio::ssl::context tls_{asio::ssl::context::tls_server};
  std::atomic<bool> draining_{false};
  std::vector<std::unique_ptr<ApiLoop>> loops_;
  std::optional<tcp::acceptor> acceptor_;
  size_t next_loop_ = 0;
  SpareDescriptor spare_;             // as what follows: of the first loop's thread
  std::optional<int64_t> warned_us_;  // when it was last said that clients are refused
  uint16_t port_ = 0;
  bool running_ = false;
  std::mutex mutex_;
  std::condition_variable changed_;
};

ApiServer::ApiServer(ApiServerOptions options, LedgerService& service, Clock& clock, Metrics& metrics)
    : state_(std::make_unique<State>(std::move(options), service, clock, metrics)) {}
ApiServer::~ApiServer() { state_->Stop(); }
absl::Status ApiServer::Listen() { return state_->Listen(); }
uint16_t ApiServer::port() const { return state_->port(); }
void ApiServer::Start() { state_->Start(); }
absl::Status ApiServer::ReplaceKeys(const std::vector<ApiKey>& keys) { return state_->ReplaceKeys(keys); }
absl::Status ApiServer::RenewCertificate() { return state_->RenewCertificate(); }
void ApiServer::LimitConnections(size_t connections_max) { state_->LimitConnections(connections_max); }
void ApiServer::AnnounceStop() { state_->AnnounceStop(); }
absl::Status ApiServer::Drain(absl::Duration timeout) { return state_->Drain(timeout); }
void ApiServer::Stop() { state_->Stop(); }

}  // namespace paxledger
