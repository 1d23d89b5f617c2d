#include "api/http/server/exchange.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/middleware/authentication/cors.h"
#include "api/middleware/sandbox/sandbox_outcome.h"
#include "api/v1/common/routes.h"
#include "base/log.h"
#include "cluster/settings.h"
#include "services/access_log/refusal_sums.h"
#include "services/tracing/tracer.h"

namespace paxledger {
namespace {

bool IsPoll(const Call& call) {
  return call.route == RouteId::kListEvents && call.Parameter("wait") != nullptr;
}

bool IsDelayed(const Call& call) {
  return !call.sandbox_outcome.empty() &&
         ParseSandboxOutcome(call.sandbox_outcome).value_or(SandboxOutcome{}).late_ms > 0;
}

std::string WhyNoRoom(const Call& call) {
  if (IsPoll(call)) return "too many requests are waiting for events. Retry in a moment";
  return absl::StrCat("too many concurrent requests", IsDelayed(call) ? " with Sandbox-Outcome: late" : "",
                      "; this attempt had no effect. Retry in a moment");
}

}  // namespace

std::string_view PathOf(const HttpRequest& head) {
  const std::string_view target = head.target;
  const bool printable =
      std::all_of(target.begin(), target.end(), [](char c) { return c > 0x20 && c < 0x7F; });
  return printable ? target.substr(0, target.find('?')) : std::string_view();
}

void Exchange::Open() {
  const std::string& given = head_.request_id.empty() ? head_.proxy_request_id : head_.request_id;
  if (IsRequestId(given)) request_id_ = given;
  if (shared_.options.tracer != nullptr)
    trace_ = shared_.options.tracer->Begin(head_.traceparent, head_.tracestate);
}

void Exchange::NameRequest() {
  if (request_id_.empty()) request_id_ = shared_.api.ids.RequestId();
}

void Exchange::Attribute(const Call& call) {
  ledger_ = call.ledger;
  claimant_ = ClaimantOf(call);
  staged_ = !call.sandbox_outcome.empty();
}

std::optional<HttpResponse> Exchange::Judge(const Call& call, uint64_t body_bytes) {
  route_ = call.spec;
  std::optional<HttpResponse> refused =
      shared_.gate.Judge(call, body_bytes, *shared_.api.node.fleet(), &pass_);
  // Who runs into his quota is served as was agreed: nobody is to be paged for that.
  if (refused.has_value() && !pass_.over_quota) shared_.metrics.CountRefusal(*route_);
  return refused;
}

Slots::Slot Exchange::TakeSlot(const Call& call) {
  // Requests that only wait take no room from those that work.
  if (IsPoll(call)) return shared_.api.event_streams.Take(claimant_);
  if (IsDelayed(call)) return shared_.delayed.Take(claimant_);
  Slots::Slot slot = shared_.requests.Take(claimant_);
  if (slot == nullptr && pass_.work == WorkClass::kVital) slot = shared_.vital.Take(claimant_);
  return slot;
}

Task<HttpResponse> Exchange::Answer(Call call) {
  // The handler takes the slot of an event stream, because the stream outlives this function.
  const bool needs_slot = call.route != RouteId::kListEvents || !call.wants_event_stream;
  Slots::Slot slot = needs_slot ? TakeSlot(call) : nullptr;
  if (needs_slot && slot == nullptr) {
    shared_.metrics.CountAnswer(*route_, 429, 0);
    co_return ProblemAt(ApiCode::kOverloaded, call.path, WhyNoRoom(call));
  }
  NameRequest();
  call.request_id = request_id_;
  call.client_address = head_.client_address;
  if (trace_.has_value()) call.trace = &*trace_;
  const int64_t began_us = shared_.api.clock.MonotonicMicros();
  shared_.gate.Begin(call, pass_, began_us);
  HttpResponse response = co_await Handle(shared_.api, std::move(call));
  const int64_t took_us = shared_.api.clock.MonotonicMicros() - began_us;
  took_us_ = took_us;
  shared_.gate.End(pass_, took_us, began_us + took_us, &response);
  if (!staged_) {
    shared_.metrics.request_seconds.Record(took_us);
    shared_.metrics.CountAnswer(*route_, response.status, took_us);
  }
  slot.reset();
  co_return response;
}

void Exchange::AddFields(const FleetView& fleet, HttpResponse* response) const {
  response->AddHeader("Request-Id", request_id_);
  if (trace_.has_value() && trace_->exports) {
    response->AddHeader("traceparent", trace_->traceparent());
  } else if (IsTraceparent(head_.traceparent)) {
    response->AddHeader("traceparent", head_.traceparent);
  }
  if (!fleet.books.empty()) response->AddHeader("Doors-Version", absl::StrCat(fleet.doors_version));
  if (shared_.api.draining.load(std::memory_order_relaxed)) response->AddHeader("Door-Closing", "true");
  if (!head_.origin.empty()) AddCorsHeaders(head_, fleet, response, shared_.options.public_origins);
}

void Exchange::Close(HttpResponse* response) {
  const std::shared_ptr<const FleetView> fleet = shared_.api.node.fleet();
  NameRequest();
  AddFields(*fleet, response);
  const int status = response->status;
  shared_.metrics.CountRequest(status);
  if (!ledger_.empty()) {
    // A handler's 503 is a failure, and not a rejection.
    const bool rejected = took_us_.has_value() ? status == 429 && !staged_ : status == 429 || status == 503;
    shared_.gate.CountRequest(ledger_,
                              rejected ? LedgerTraffic::Result::kRejected : LedgerTraffic::Result::kServed);
  }
  const bool admitted = route_ != nullptr;
  const RouteSpec* route = admitted ? route_ : MatchRoute(Routes(), head_.method, PathOf(head_)).route;
  const std::string_view pattern = route == nullptr ? std::string_view() : route->pattern;
  // Before a call is admitted, a route answers 404 only for a ledger that is none of the caller's.
  const bool denied = status == 401 || status == 403 || (status == 404 && !admitted && route != nullptr);
  const bool always =
      took_us_.has_value() && route != nullptr &&
      (route->scope == Scope::kClusterWrite || route->scope == Scope::kAccessWrite || status == 500);
  const bool logged = always || fleet->settings.Of(Setting::kLogRequests) != 0;
  if (!admitted && (denied || logged || trace_.has_value()))
    pass_.caller = shared_.api.authenticator.NameOf(CredentialsOf(head_));
  if (denied) shared_.api.refusals.Count(pass_.caller, pattern, status, shared_.api.clock.WallMicros());
  if (trace_.has_value())
    shared_.options.tracer->End(*trace_, {head_.method, pattern, request_id_, status, pass_.caller});
  if (!logged) return;
  Log line(LogLevel::kInfo, "api", "answered");
  line.With("request_id", request_id_)
      .With("method", head_.method)
      .With("path", PathOf(head_))
      .With("status", status)
      .With("key", pass_.caller);
  if (!head_.client_address.empty()) line.With("client_address", head_.client_address);
  if (took_us_.has_value()) line.With("took_us", *took_us_);
}

}  // namespace paxledger
