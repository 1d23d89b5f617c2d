#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "api/http/server/http_metrics.h"
#include "api/http/server/server.h"
#include "api/middleware/overload/gate.h"
#include "api/v1/common/handlers.h"
#include "base/async/task.h"
#include "services/auth/client_authorities.h"
#include "services/tracing/trace.h"

namespace paxledger {

inline constexpr size_t kVitalRequestsMax = 16;

/// What the connections of one thread share.
/// Threads: that thread.
struct ConnectionShared {
  ApiContext api;
  const ApiServerOptions& options;
  HttpMetrics& metrics;
  OverloadGate& gate;
  const ClientAuthorities& client_authorities;
  // This thread's part of the limit in `options`, and as many again for responses that a sandbox is asked to delay.
  Slots requests{limits::kRequestsInFlightMax};
  Slots delayed{limits::kRequestsInFlightMax};
  // For probes and operators' commands that found no room among the requests.
  Slots vital{kVitalRequestsMax};
  bool closing = false;   // no further request is read
  std::string date = {};  // of the Date header, renewed by the thread's tick
};

/// The path of a request; empty where it cannot be shown.
std::string_view PathOf(const HttpRequest& head);

/// One request and its answer, apart from the socket: whether there is room for it, its handler, and all that is counted, traced and logged.
/// Borrows: `shared`, and the head, which may not have come yet.
/// Threads: the thread of `shared`.
class Exchange {
 public:
  Exchange(ConnectionShared& shared, const HttpRequest& head) : shared_(shared), head_(head) {}
  Exchange(const Exchange&) = delete;
  Exchange& operator=(const Exchange&) = delete;

  /// The head has come.
  void Open();
  /// Its caller may make this call. It counts for the call's ledger from now on.
  void Attribute(const Call& call);
  /// It is a combined request, whose parts count instead.
  void LeaveCountingToParts() { ledger_.clear(); }
  const Claimant& claimant() const { return claimant_; }
  /// What overload and quotas have against it; see OverloadGate::Judge.
  std::optional<HttpResponse> Judge(const Call& call, uint64_t body_bytes);
  /// Of a call that `Judge` has let pass.
  Task<HttpResponse> Answer(Call call);
  /// For every answer, before it is written: adds the fields that all have.
  void Close(HttpResponse* response);

 private:
  /// nullptr: there is no room for the call.
  Slots::Slot TakeSlot(const Call& call);
  void NameRequest();
  void AddFields(const FleetView& fleet, HttpResponse* response) const;

  ConnectionShared& shared_;
  const HttpRequest& head_;
  GatePass pass_;
  Claimant claimant_;
  const RouteSpec* route_ = nullptr;  // null: it was refused before it was a call
  std::string ledger_;                // empty: it names none of its caller's
  bool staged_ = false;               // a test asked for its outcome, so it is no failure of the node
  std::string request_id_;
  std::optional<Trace> trace_;
  std::optional<int64_t> took_us_;  // nullopt: it was refused before it was begun
};

}  // namespace paxledger
