#pragma once

#include <atomic>
#include <memory>
#include <optional>
#include <semaphore>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "api/v1/common/handlers.h"
#include "api/v1/common/routes.h"
#include "api/v1/workers.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "base/digest.h"

namespace paxledger {

/// The HTTPS door below its sockets: admission, routing and handlers are those of the server, its thread is the caller's.
/// Owns:    the requests under way. Borrows clock and service, which may answer from another thread.
class HandlerDoor {
 public:
  /// `keys`: that are known beside the one that may do everything.
  HandlerDoor(LedgerService& service, Clock& clock, std::vector<ApiKey> keys = {})
      : clock_(clock), jobs_(clock), service_(service), authenticator_(AuthenticatorOf(std::move(keys))) {
    authenticator_.set_clock(&clock);
  }
  ~HandlerDoor() {
    jobs_.Stop();
    queue_->Close();
    tasks_.Abandon();
  }
  HandlerDoor(const HandlerDoor&) = delete;
  HandlerDoor& operator=(const HandlerDoor&) = delete;

  /// Of a request that is under way; nullopt until it is there.
  using Awaited = std::shared_ptr<std::optional<HttpResponse>>;

  static HttpRequest Request(std::string method, std::string target, std::string body = "") {
    HttpRequest request;
    request.method = std::move(method);
    request.target = std::move(target);
    request.host = "localhost";
    request.authorization = std::string("Bearer ") + kKey;
    request.content_type = "application/json";
    request.body = std::move(body);
    return request;
  }

  /// Begins it, as far as it goes without an answer of the service.
  Awaited Send(HttpRequest request) {
    auto answer = std::make_shared<std::optional<HttpResponse>>();
    std::variant<Call, HttpResponse> admitted = Admit(request, Routes(), authenticator_, clock_);
    if (auto* refused = std::get_if<HttpResponse>(&admitted)) {
      *answer = std::move(*refused);
      return answer;
    }
    Call call = std::get<Call>(std::move(admitted));
    call.body = std::move(request.body);
    tasks_.Spawn(Serve(std::move(call), answer));
    return answer;
  }
  HttpResponse Await(const Awaited& answer) {
    RunUntil([&] { return answer->has_value(); });
    return **answer;
  }
  HttpResponse Ask(HttpRequest request) { return Await(Send(std::move(request))); }

  /// The next piece of a body that is streamed; nullopt: it ended.
  std::optional<std::string> Next(BodyStream& stream) {
    std::optional<std::optional<std::string>> piece;
    tasks_.Spawn(ReadPiece(stream, &piece));
    RunUntil([&] { return piece.has_value(); });
    return *std::move(piece);
  }

  /// One round of `AccessRefresher`. Before the first the door takes the keys of its file alone.
  void Follow() {
    bool done = false;
    tasks_.Spawn(FollowOnce(&done));
    RunUntil([&] { return done; });
  }

  ApiContext& context() { return context_; }
  /// They take the context as it is at the first call.
  ApiWorkers& workers() { return workers_.has_value() ? *workers_ : workers_.emplace(context_); }
  /// Before what they borrow is gone.
  void StopJobs() { jobs_.Stop(); }

 private:
  static constexpr char kKey[] = "door-key";

  static Authenticator AuthenticatorOf(std::vector<ApiKey> keys) {
    keys.push_back(ApiKey{"door", Sha256(kKey), {"*"}});
    return *Authenticator::Create(keys);
  }
  Task<void> Serve(Call call, Awaited answer) {
    HttpResponse response = co_await Handle(context_, std::move(call));
    *answer = std::move(response);
  }
  Task<void> FollowOnce(bool* done) {
    const int64_t pause_us = co_await workers().access.RunOnce();
    *done = pause_us > 0;
  }
  static Task<void> ReadPiece(BodyStream& stream, std::optional<std::optional<std::string>>* out) {
    std::optional<std::string> piece = co_await stream.Next();
    *out = std::move(piece);
  }
  template <class Condition>
  void RunUntil(Condition condition) {
    while (!condition()) {
      woken_.acquire();
      queue_->Run();
    }
  }

  Clock& clock_;
  Metrics metrics_;
  audit::JobTable jobs_;
  LedgerService& service_;
  std::atomic<bool> draining_ = false;
  std::counting_semaphore<> woken_{0};
  Authenticator authenticator_;
  std::shared_ptr<HandoverQueue> queue_ = std::make_shared<HandoverQueue>([this] { woken_.release(); });
  RefusalSums refusals_;
  ApiContext context_{
      {service_, clock_, metrics_, jobs_, authenticator_, refusals_, draining_, "dc1"}, queue_, 1};
  std::optional<ApiWorkers> workers_;
  TaskGroup tasks_;
};

}  // namespace paxledger
