#pragma once

#include <unistd.h>

#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "base/https/connection.h"
#include "base/random.h"
#include "base/retry_budget.h"
#include "clients/cpp/client.h"
#include "clients/cpp/src/call.h"
#include "clients/cpp/src/combined_calls.h"
#include "clients/cpp/src/door.h"
#include "clients/cpp/src/door_list.h"
#include "clients/cpp/src/hedging.h"
#include "clients/cpp/src/shedding.h"

/// Part of client.cc, as connection.h: the state of a client.
namespace paxledger {

/// Owns:  everything of the client.
class Client::Pool : public ClientConnection::Owner {
 public:
  explicit Pool(ClientOptions options)
      : options_(std::move(options)),
        budget_(options_.retries_burst, options_.retries_per_second, options_.retries_per_answer),
        random_(std::random_device{}()),
        doors_(options_.endpoints, options_.data_centre) {}

  ~Pool() override {
    for (auto& endpoint : endpoints_) {
      for (auto& connection : endpoint->connections) connection->Close();
    }
  }

  absl::Status Start();
  void Send(ClientRequest request, absl::AnyInvocable<void(ClientAnswer)> done);
  void After(absl::Duration delay, absl::AnyInvocable<void()> then);
  void Run() {
    io_.restart();
    io_.run();
  }
  void Stop() { io_.stop(); }
  void Connect(size_t count);

  void OnReady(ClientConnection& connection) override;
  void OnPiece(ClientConnection& connection, std::string_view piece) override;
  void OnResponse(ClientConnection& connection, ClientResponse response) override;
  void OnLost(ClientConnection& connection, DoorTrouble why) override;

  /// It was created before a fork, so its sockets and its epoll instance are shared with another process.
  bool is_inherited() const { return process_ != getpid(); }
  /// A started pool with the same options and trusted certificates.
  std::unique_ptr<Pool> Renewed();

  size_t endpoints() const { return endpoints_.size(); }
  const std::string& endpoint(size_t i) const { return endpoints_[i]->address.url; }
  const ClientCounters& counters() const { return counters_; }

 private:
  using CallPtr = std::shared_ptr<ClientCall>;
  struct Endpoint {
    ClientEndpointAddress address;
    std::string header;  // the fields that are the same in every request
    std::deque<CallPtr> queue;
    std::vector<std::shared_ptr<ClientConnection>> connections;
    std::vector<ClientConnection*> idle;  // the last one used last
    size_t opening = 0;
    bool is_pump_posted = false;
    bool is_foreign = false;  // its last response was a proxy's own error or page
    CallPtr probe;            // under way; null: none
    DoorWatch watch;
    Shedding shedding;
    DoorTrouble trouble;  // why the last connection could not be opened; none since one could
  };

  static constexpr int64_t kDoorsAgainUs = 500'000;    // between two questions for the list of doors
  static constexpr int64_t kDoorsIdleUs = 30'000'000;  // without an answer that tells its version

  static int64_t NowMicros() {
    return std::chrono::duration_cast<std::chrono::microseconds>(
               std::chrono::steady_clock::now().time_since_epoch())
        .count();
  }

  absl::Status StartWithTrust();
  absl::Status AddEndpoint(const std::string& url);
  void SendOwn(size_t index, std::string target, absl::AnyInvocable<void(ClientAnswer)> done);
  void FollowDoors(int64_t now_us);
  void LearnDoors(const ClientAnswer& answer);
  size_t NextInTurn(std::optional<size_t> but);
  bool MayReachNode() const;
  void Dispatch(CallPtr call);
  bool IsShed(ClientCall& call, int64_t now_us);
  void HoldBack(CallPtr call, int64_t now_us);
  void Pump(size_t index);
  void Open(size_t index);
  static void CloseIdle(Endpoint& endpoint);
  void Begin(ClientConnection& connection, CallPtr call);
  /// Takes the next call from `queue`, combined with those behind it that fit.
  CallPtr TakeNext(std::deque<CallPtr>& queue) const;
  void EndCombined(const CallPtr& carrier, const ClientConnection& from, const ClientResponse& response);
  void ExpireParts(int64_t now_us);
  void TakeResponse(CallPtr call, const ClientConnection& from, ClientResponse response);
  void TakeSilence(CallPtr call, size_t index, const std::string& why);
  void Judge(CallPtr call, const ClientConnection& from, ClientResponse response);
  void TakeFault(CallPtr call, ClientAnswer answer);
  void TakeRejection(CallPtr call, const ClientAnswer& answer);
  void TakeRefusal(CallPtr call, const ClientConnection& from, const ClientResponse& response);
  void TryAgain(CallPtr call, int64_t pause_us_min);
  void TryAtOnce(CallPtr call);
  bool UnderWayElsewhere(ClientCall& call);
  void Resume(CallPtr call, int64_t pause_us);
  void TakeDown(size_t index, const DoorTrouble& why);
  void MoveExchanges(size_t index, const DoorTrouble& why);
  void Blame(ClientCall& call, std::string trouble);
  bool InVain(const ClientCall& call, int64_t now_us) const;
  std::string AllTroubles() const;
  void GiveUp(CallPtr call);
  void Finish(CallPtr call, ClientAnswer answer);
  int64_t Pause(const ClientCall& call);
  void ArmTick();
  void Tick();
  void ExcuseDoors(int64_t now_us);
  void Hedge(int64_t now_us);
  void NotePace(const ClientCall& call, const ClientConnection& from);
  void ExpireConnections(int64_t now_us);
  void Probe(size_t index, int64_t now_us);
  void ProbeEnded(size_t index, const ClientAnswer& answer);
  size_t Other(size_t than) { return NextInTurn(than); }
  std::optional<size_t> UpEndpoint(size_t wished, int64_t now_us, std::optional<size_t> but = {});

  const pid_t process_ = getpid();
  ClientOptions options_;
  boost::asio::io_context io_{1};
  boost::asio::ssl::context tls_{boost::asio::ssl::context::tls_client};
  boost::asio::steady_timer tick_{io_};
  RetryBudget budget_;
  Random random_;
  Hedging hedging_;
  DoorList doors_;                    // by the positions of `endpoints_`
  int64_t ask_doors_us_ = INT64_MAX;  // when the list is to be asked for...
  int64_t asked_doors_us_ = 0;        // ...and was last
  size_t told_doors_ = 0;             // who told of it
  std::vector<std::unique_ptr<Endpoint>> endpoints_;
  std::multimap<int64_t, CallPtr> later_;  // by the time of their next attempt
  ClientCounters counters_;
  size_t turn_ = 0;
  bool reached_ = false;   // any door, at any time
  int64_t looked_us_ = 0;  // when `Tick` ran last; 0: never
  int64_t told_us_ = 0;    // when `on_waiting` was called last; 0: never
};

}  // namespace paxledger
