#include "api/http/server/server.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <condition_variable>
#include <mutex>
#include <random>
#include <string_view>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/http/server/api_loop.h"
#include "api/http/server/background.h"
#include "api/http/server/server_tls.h"
#include "base/check.h"
#include "base/log.h"
#include "services/access_log/refusal_sums.h"
#include "services/auth/client_certificate.h"

namespace paxledger {

namespace asio = boost::asio;
using asio::ip::tcp;
using ErrorCode = boost::system::error_code;

namespace {

constexpr auto kAcceptPause = std::chrono::milliseconds(100);  // where the machine refuses, or load is shed
constexpr int kAcceptedAtOnce = 32;    // while load is shed: a handshake costs as much as several payments
constexpr int kTurnedAwayAtOnce = 64;  // where there is no descriptor for them
constexpr int64_t kWarningsApartUs = 60'000'000;

uint64_t RandomSeed() {
  std::random_device device;
  return (uint64_t{device()} << 32) | device();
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

  /// False: no descriptor is free.
  bool Take() {
    if (descriptor_ < 0) descriptor_ = ::open("/dev/null", O_RDONLY | O_CLOEXEC);
    return descriptor_ >= 0;
  }
  void Give() {
    if (descriptor_ >= 0) ::close(std::exchange(descriptor_, -1));
  }

 private:
  int descriptor_ = -1;
};

}  // namespace

class ApiServer::State {
 public:
  State(ApiServerOptions options, LedgerService& service, Clock& clock, Metrics& metrics)
      : options_(std::move(options)),
        service_(service),
        clock_(clock),
        metrics_(metrics),
        gate_(clock, metrics),
        jobs_(clock, [this](int64_t worked_us) { return gate_.RestAfter(worked_us); }),
        room_(options_.connections_max, options_.body_bytes_in_flight_max) {
    options_.threads = std::max<size_t>(1, options_.threads);
    metrics_.gauge("paxledger_http_connections_max").Set(static_cast<int64_t>(room_.max));
  }

  absl::Status Listen() {
    absl::StatusOr<Authenticator> authenticator = Authenticator::Create(options_.keys);
    if (!authenticator.ok()) return authenticator.status();
    authenticator_ = *std::move(authenticator);
    authenticator_.set_tokens(options_.tokens);
    authenticator_.set_door_key(options_.door_key);
    authenticator_.set_clock(&clock_);
    if (absl::Status loaded = RenewCertificate(); !loaded.ok()) return loaded;
    server_tls_.Configure(tls_.native_handle());
    if (!options_.client_ca_path.empty()) {
      absl::Status asks = AskForClientCertificates(tls_.native_handle(), options_.client_ca_path);
      if (!asks.ok()) return asks;
    }
    ApiDependencies api{service_,
                        clock_,
                        metrics_,
                        jobs_,
                        authenticator_,
                        refusals_,
                        draining_,
                        options_.data_centre,
                        options_.cluster_id,
                        options_.origin,
                        options_.webhooks,
                        options_.reports,
                        options_.signing_key.get(),
                        options_.monitor,
                        options_.vault,
                        options_.door_key,
                        options_.outbound,
                        options_.console_sign_ins,
                        &gate_};
    if (options_.write_gate != nullptr) api.write_gate = options_.write_gate;
    api.undelete_us = options_.undelete_us.value_or(api.undelete_us);
    const DoorParts parts{options_, api, gate_, tls_, room_, client_authorities_};
    for (size_t i = 0; i < options_.threads; ++i)
      loops_.push_back(std::make_unique<ApiLoop>(parts, i, RandomSeed()));
    background_.emplace(api, options_.tracer, RandomSeed());
    return TakePort();
  }

  uint16_t port() const { return port_; }

  absl::Status ReplaceKeys(const std::vector<ApiKey>& keys) { return authenticator_.Replace(keys); }

  void LimitConnections(size_t connections_max) {
    room_.LimitConnections(connections_max);
    metrics_.gauge("paxledger_http_connections_max").Set(static_cast<int64_t>(connections_max));
  }

  absl::Status RenewCertificate() {
    return server_tls_.LoadCertificate({.certificate = options_.certificate_path, .key = options_.key_path});
  }

  absl::Status ReplaceClientAuthorities(const std::string& path) { return client_authorities_.Load(path); }

  void Start() {
    Check(acceptor_.has_value(), "the server listens before it starts");
    Accept();
    for (auto& loop : loops_) loop->Start();
    background_->Start();
    running_ = true;
  }

  void AnnounceStop() {
    if (!draining_.exchange(true)) service_.EndEventWaits();
  }

  absl::Status Drain(absl::Duration timeout) {
    if (!running_) return absl::OkStatus();
    AnnounceStop();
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
    background_->Stop();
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
      if (++accepted_ % kAcceptedAtOnce == 0 && gate_.sheds()) return AcceptAfterPause();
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
    Warn("rejected a client connection: all client connections are in use", "connections_max",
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
      for (int i = 0; i < kTurnedAwayAtOnce; ++i) {
        tcp::socket socket(loops_.front()->io());
        acceptor_->accept(socket, error);
        if (error) break;
        if (spare_.Take()) {  // the shortage is over, so this client is served
          Assign(std::move(socket), *loops_.front());
          break;
        }
        loops_.front()->http_metrics().connections_refused.Add();
      }
      spare_.Take();
    }
    AcceptAfterPause();
  }

  void AcceptAfterPause() {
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
  OverloadGate gate_;
  audit::JobTable jobs_;
  Authenticator authenticator_;
  RefusalSums refusals_;
  DoorRoom room_;
  ClientAuthorities client_authorities_;
  ServerTls server_tls_{clock_};
  asio::ssl::context tls_{asio::ssl::context::tls_server};
  std::atomic<bool> draining_{false};
  std::vector<std::unique_ptr<ApiLoop>> loops_;
  std::optional<ApiBackground> background_;
  std::optional<tcp::acceptor> acceptor_;
  size_t next_loop_ = 0;
  int64_t accepted_ = 0;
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
absl::Status ApiServer::ReplaceClientAuthorities(const std::string& path) {
  return state_->ReplaceClientAuthorities(path);
}
void ApiServer::LimitConnections(size_t connections_max) { state_->LimitConnections(connections_max); }
void ApiServer::AnnounceStop() { state_->AnnounceStop(); }
absl::Status ApiServer::Drain(absl::Duration timeout) { return state_->Drain(timeout); }
void ApiServer::Stop() { state_->Stop(); }

}  // namespace paxledger
