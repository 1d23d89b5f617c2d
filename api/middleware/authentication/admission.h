#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "api/http/routing/router.h"
#include "api/http/wire/message.h"
#include "api/http/wire/problem.h"
#include "base/clock.h"
#include "base/strong_id.h"
#include "services/auth/auth.h"
#include "txn/context/read_requests.h"
#include "txn/context/write_requests.h"

namespace paxledger {

class Trace;

/// A request that may be done: its route is known, its key allows it, its parameters and headers make sense.
struct Call {
  RouteId route = RouteId::kLive;
  const RouteSpec* spec = nullptr;  // of `route`
  Permit permit;                    // of the client's key
  std::string path;                 // as it came, for `instance`
  std::string ledger;
  std::string id;
  std::vector<QueryParameter> query;
  std::string idempotency_key;
  /// If-Match: the versions that an account may have to be changed; nullopt: any. A tag that is none of ours is none of these.
  std::optional<std::vector<uint64_t>> if_match;
  bool dry_run = false;
  Deadline deadline;
  std::optional<uint64_t> preferred_wait_s;  // Prefer: wait, which the deadline heeds
  LogTime after;                             // of the Consistency-Token; 0: none
  ReadMode mode = ReadMode::kStrong;
  bool wants_event_stream = false;  // Accept: text/event-stream
  std::string accept;               // the header
  std::string last_event_id;
  std::string body;
  std::string books_id{};  // the books that the client means; empty: any
  /// When it came, where the client named no time limit: then that of the cluster's settings holds.
  std::optional<int64_t> unlimited_since_us{};
  int64_t began_us = 0;           // when its head arrived, by the monotonic clock; 0: not known
  std::string sandbox_outcome{};  // the header
  std::string accept_encoding{};  // the header, of a call for a file of the console
  std::string request_id{};
  Trace* trace = nullptr;                 // lives until the call is answered; null: none is made
  std::optional<MovedAmounts> ceiling{};  // see FollowUpRequest; the approval rules set it
  std::string client_address{};           // see HttpRequest
  Author approved_by{};                   // of an approved request that is carried out

  /// The value of a query parameter; nullptr: it was not given.
  const std::string* Parameter(std::string_view name) const;
  /// Whether it changes nothing, so that its response can be withheld.
  bool only_reads() const;
};

/// Judges everything but the body, before it is read. The order of checks is fixed: form of the header (400),
/// path (404), method (405), who calls (401, 503, 403; 404 for a ledger of others), parameters (400), headers (400), media type (415).
std::variant<Call, HttpResponse> Admit(const HttpRequest& head, std::span<const RouteSpec> routes,
                                       const Authenticator& authenticator, Clock& clock);

/// Checks the credential of an admitted call again. Returns the response if it has since expired, been revoked or lost permissions, or cannot
/// be verified now. That response says that the call had no effect, so it must not have changed anything yet.
std::optional<HttpResponse> RejectEndedCredential(const Permit& permit, std::string_view path);
inline std::optional<HttpResponse> RejectEndedCredential(const Call& call) {
  return RejectEndedCredential(call.permit, call.path);
}

inline bool TakesCombined(RouteId route) {
  return route == RouteId::kPostTransfer || route == RouteId::kPostTransaction;
}

inline Credentials CredentialsOf(const HttpRequest& head) {
  return {head.authorization, head.certificate.get(), !head.origin.empty()};
}

/// Whether a list of media types names this one; wildcards name none.
bool Accepts(std::string_view accept, std::string_view media_type);

/// Of a Request-Id or traceparent that may be sent back as it is.
bool IsRequestId(std::string_view text);
bool IsTraceparent(std::string_view text);

/// A problem about the path of a request.
HttpResponse ProblemAt(ApiCode code, std::string_view path, std::string detail = "");

}  // namespace paxledger
