#pragma once

#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <thread>
#include <vector>

#include "api/http/server/connection_list.h"
#include "api/http/server/exchange.h"
#include "api/http/server/refusals.h"
#include "api/middleware/overload/background.h"
#include "base/async/loop_waker.h"

namespace paxledger {

/// What all threads of an API server have in common. It outlives them.
struct DoorParts {
  const ApiServerOptions& options;
  const ApiDependencies& api;
  OverloadGate& gate;
  boost::asio::ssl::context& tls;
  DoorRoom& room;
  const ClientAuthorities& client_authorities;
};

/// One thread with its connections.
/// Threads: the server's caller, but for what says otherwise.
class ApiLoop : private BackgroundPace {
 public:
  ApiLoop(const DoorParts& parts, size_t thread, uint64_t seed);

  boost::asio::io_context& io() { return io_; }
  HttpMetrics& http_metrics() { return http_metrics_; }

  void Start();
  /// Takes a new client; on the loop's own thread.
  void Adopt(boost::asio::ip::tcp::socket socket);
  /// Of a client for whom there is no room; on the loop's own thread.
  void TurnAway(boost::asio::ip::tcp::socket socket);
  void Drain();
  void Stop();

 private:
  int64_t RestAfter(int64_t worked_us) override;
  void WakeAfter(int64_t rest_us, absl::AnyInvocable<void(bool)> wake) override;

  Task<void> Serve(std::unique_ptr<HttpConnection> connection, int socket);
  void Tick();
  /// Measures how long work waits for this thread and for the strand, for as long as the gate wants to know.
  void Probe();
  void NoteLateness(const boost::asio::steady_timer& timer);
  void NoteWork();
  void FinishIfStopped();

  boost::asio::io_context io_{1};
  HttpMetrics http_metrics_;
  LoopWaker waker_;
  std::shared_ptr<HandoverQueue> queue_;
  ConnectionShared shared_;
  boost::asio::ssl::context& tls_;
  DoorRoom& room_;
  ConnectionList connections_;
  ConnectionRejections refusals_;
  boost::asio::steady_timer tick_;
  boost::asio::steady_timer beat_;  // of probes
  TaskGroup tasks_;
  bool stopping_ = false;
  bool probing_ = false;
  int64_t cpu_us_ = 0;          // of this thread, at the last tick
  bool awaits_strand_ = false;  // a probe is on its way
  std::thread thread_;
};

}  // namespace paxledger
