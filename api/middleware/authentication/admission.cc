#include "api/middleware/authentication/admission.h"

#include <algorithm>
#include <optional>

#include "absl/strings/ascii.h"
#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "api/http/routing/tokens.h"
#include "api/http/wire/limits.h"
#include "api/middleware/authentication/disclosure.h"
#include "base/bytes.h"
#include "base/text/fields.h"
#include "txn/shard/limits.h"

namespace paxledger {

namespace {

FieldError Wrong(FieldPlace place, std::string_view name, std::string_view reason) {
  return FieldError{ApiCode::kInvalidField, place, std::string(name), std::string(reason)};
}

bool IsPrintable(std::string_view text) {
  return std::all_of(text.begin(), text.end(), [](char c) { return c > 0x20 && c < 0x7F; });
}

HttpResponse RefuseStranger(const Identity& identity, std::string_view path) {
  if (identity.access == Access::kUnconfirmed)
    return ProblemAt(ApiCode::kAccessNotConfirmed, path, identity.cause);
  if (identity.access == Access::kClosed) return ProblemAt(ApiCode::kClusterClosed, path, identity.cause);
  const bool is_known = !identity.cause.empty();
  HttpResponse response = ProblemAt(
      ApiCode::kUnauthenticated, path,
      is_known ? identity.cause
               : "send a valid API key in the header Authorization: Bearer KEY. If you sent one, this "
                 "cluster does not know it, or it was revoked");
  response.AddHeader("WWW-Authenticate", is_known ? R"(Bearer realm="paxledger", error="invalid_token")"
                                                  : R"(Bearer realm="paxledger")");
  return response;
}

/// The scope by which `has` opens the route; nullopt: none does.
std::optional<Scope> OpeningScope(const RouteSpec& route, Scopes has, std::string_view query) {
  if (has.Has(route.scope)) return route.scope;
  using enum Scope;
  if (route.id == RouteId::kReadLedger) {
    // Whoever works with a ledger needs to know how it is placed.
    for (const Scope scope :
         {kTransfersPost, kTransfersCorrect, kAccountsOpen, kAccountsCorrect, kLedgersWrite, kApprovalsWrite,
          kWebhooksWrite, kAccessWrite, kTransfersAnnotate, kTransfersPropose}) {
      if (has.Has(scope)) return scope;
    }
  } else if (route.id == RouteId::kReadTransfer || route.id == RouteId::kReadTransaction) {
    // The token of a 202 has the digest of the body: who shows it, sent it.
    std::vector<QueryParameter> parameters;
    if (!ParseQuery(query, &parameters)) return std::nullopt;
    DropDefaults(route, &parameters);
    if (parameters.size() != 1 || parameters.front().name != "recovery" || parameters.front().value.empty())
      return std::nullopt;
    for (const Scope scope : {kTransfersPost, kTransfersCorrect, kTransfersPropose}) {
      if (has.Has(scope)) return scope;
    }
  } else if (route.id == RouteId::kCancelTransfer || route.id == RouteId::kCancelTransaction) {
    if (has.Has(kTransfersCorrect)) return kTransfersCorrect;  // the id may be that of a refund
  } else if (route.id == RouteId::kPostTransfer || route.id == RouteId::kPostTransaction) {
    if (has.Has(kTransfersPropose)) return kTransfersPropose;  // see IsProposal
  }
  return std::nullopt;
}

/// Of a route without a ledger in its path: whether its handler keeps to the caller's ledgers.
bool KeepsToLedgers(RouteId route) {
  using enum RouteId;
  constexpr RouteId kRoutes[] = {kListLedgers, kPostLedger, kDoors,   kReadSelf,  kPostToken,
                                 kListKeys,    kPostKey,    kReadKey, kRotateKey, kRevokeKey};
  return std::ranges::find(kRoutes, route) != std::end(kRoutes);
}

/// Gives `permit`, or says why not. A ledger of others is answered like one that is not there.
std::optional<HttpResponse> Authorize(Identity identity, const RouteMatch& match, std::string_view target,
                                      Permit* permit) {
  const size_t question = target.find('?');
  const std::string_view path = target.substr(0, question);
  if (identity.access != Access::kGranted) return RefuseStranger(identity, path);
  const std::optional<Scope> scope =
      OpeningScope(*match.route, identity.principal->scopes,
                   question == std::string_view::npos ? "" : target.substr(question + 1));
  if (!scope.has_value()) return RefuseScope(match.route->scope, path);
  permit->scope = *scope;
  permit->key_name = identity.principal->name;
  permit->principal = std::move(identity.principal);
  if (!match.ledger.empty()) {
    if (!IsId(match.ledger) || !permit->Covers(match.ledger))
      return ProblemAt(ApiCode::kLedgerNotFound, path);
  } else if (!permit->covers_all() && !KeepsToLedgers(match.route->id)) {
    return RefuseOtherLedgers(path);
  }
  return std::nullopt;
}

bool TakesMergePatch(RouteId route) {
  return route == RouteId::kChangeAccount || route == RouteId::kChangeAnnotations;
}

/// "application/json", perhaps with charset=utf-8; a change may also call itself what it is.
bool IsJsonMediaType(RouteId route, std::string_view content_type) {
  if (content_type == "application/json") return true;
  const std::string lower = absl::AsciiStrToLower(ToAbsl(content_type));
  const std::vector<std::string> parts = absl::StrSplit(lower, ';');
  const absl::string_view type = absl::StripAsciiWhitespace(parts.front());
  const bool patches = TakesMergePatch(route) && type == "application/merge-patch+json";
  if (type != "application/json" && !patches) return false;
  for (size_t i = 1; i < parts.size(); ++i) {
    const absl::string_view parameter = absl::StripAsciiWhitespace(parts[i]);
    if (parameter != "charset=utf-8" && parameter != "charset=\"utf-8\"") return false;
  }
  return true;
}

std::string WhyNotAllowed(std::string_view method, std::string_view path, const std::string& allow) {
  const bool edits = method == "PATCH" || method == "PUT" || method == "DELETE";
  const bool is_booked = (path.find("/transfers/") != std::string_view::npos ||
                          path.find("/transactions/") != std::string_view::npos) &&
                         !path.ends_with("/annotations");
  return absl::StrCat(edits && is_booked ? "a transfer never changes. To correct one, refund it and book "
                                           "another; to change a hold, use /adjust or /void; to add a note, "
                                           "PATCH /transactions/{id}/annotations. Methods "
                                         : "",
                      "allowed: ", allow);
}

void ReadDryRun(const std::string& text, Call* call, std::vector<FieldError>* errors) {
  if (text != "true" && text != "false") {
    errors->push_back(Wrong(FieldPlace::kQuery, "dry_run", "must be true or false"));
  } else if (text == "true" && call->spec->Is(kBatch)) {
    errors->push_back(
        Wrong(FieldPlace::kQuery, "dry_run",
              "is not supported for batches: send a dry run of a single item or of a transaction"));
  } else {
    call->dry_run = text == "true";
  }
}

void ReadQuery(const RouteSpec& route, Call* call, std::vector<FieldError>* errors) {
  // An identity provider sends the browser back to the console with parameters of its own choice. Only the page reads them.
  const auto is_state = [](const auto& parameter) { return parameter.name == "state"; };
  if (route.id == RouteId::kFrontPage && std::ranges::any_of(call->query, is_state)) return;
  UseDottedNames(route, &call->query);
  for (size_t i = 0; i < call->query.size() && errors->size() < limits::kFieldErrorsMax; ++i) {
    const std::string& name = call->query[i].name;
    if (!route.Knows(name)) {
      errors->push_back(FieldError{ApiCode::kUnknownField, FieldPlace::kQuery,
                                   IsPrintable(name) ? name : std::string("?"),
                                   "is not a parameter of this request"});
      continue;
    }
    if (route.id == RouteId::kReadBalances && name == "account") continue;  // a list
    if (name == "rate" || name == "average_rate" || name == "historical_rate")
      continue;  // one for each asset
    for (size_t j = 0; j < i; ++j) {
      if (call->query[j].name == name) errors->push_back(Wrong(FieldPlace::kQuery, name, "is given twice"));
    }
  }
  DropDefaults(route, &call->query);
  if (const std::string* consistency = call->Parameter("consistency")) {
    if (*consistency == "local") {
      call->mode = ReadMode::kLocal;
    } else if (*consistency == "snapshot") {
      call->mode = ReadMode::kSnapshot;
    } else if (*consistency != "strong") {
      errors->push_back(
          Wrong(FieldPlace::kQuery, "consistency", R"(must be "strong", "snapshot" or "local")"));
    }
  }
  if (const std::string* dry_run = call->Parameter("dry_run")) ReadDryRun(*dry_run, call, errors);
}

/// The n of "wait=n" in a Prefer header (RFC 7240); preferences that are not understood are ignored, as it
/// demands.
std::optional<uint64_t> PreferredWait(std::string_view prefer) {
  for (absl::string_view part : absl::StrSplit(ToAbsl(prefer), absl::ByAnyChar(",;"))) {
    part = absl::StripAsciiWhitespace(part);
    if (!absl::StartsWithIgnoreCase(part, "wait=")) continue;
    return ParseUint64(ToStd(part.substr(5)));
  }
  return std::nullopt;
}

void ReadDeadline(const HttpRequest& head, Clock& clock, Call* call, std::vector<FieldError>* errors) {
  int64_t timeout_us = limits::kRequestTimeoutDefaultUs;
  if (!head.request_timeout_ms.empty()) {
    std::optional<uint64_t> ms = ParseUint64(head.request_timeout_ms);
    constexpr uint64_t kMin = limits::kRequestTimeoutMinUs / 1000;
    constexpr uint64_t kMax = limits::kRequestTimeoutMaxUs / 1000;
    if (!ms.has_value() || *ms < kMin || *ms > kMax) {
      errors->push_back(Wrong(FieldPlace::kHeader, "Request-Timeout-Ms",
                              absl::StrCat("must be an integer from ", kMin, " to ", kMax)));
    } else {
      timeout_us = static_cast<int64_t>(*ms) * 1000;
    }
  }
  if (!head.prefer.empty()) {
    if (std::optional<uint64_t> wait = PreferredWait(head.prefer)) {
      constexpr uint64_t kMaxSeconds = limits::kRequestTimeoutMaxUs / 1'000'000;
      const int64_t wait_us = static_cast<int64_t>(std::min(*wait, kMaxSeconds)) * 1'000'000;
      timeout_us = std::min(timeout_us, std::max(wait_us, limits::kRequestTimeoutMinUs));
      if (*wait <= kMaxSeconds) call->preferred_wait_s = wait;
    }
  }
  call->began_us = clock.MonotonicMicros();
  call->deadline = Deadline{call->began_us + timeout_us};
  if (head.request_timeout_ms.empty() && !call->preferred_wait_s.has_value())
    call->unlimited_since_us = call->began_us;
}

void ReadToken(const HttpRequest& head, Call* call, std::vector<FieldError>* errors) {
  if (head.consistency_token.empty()) return;
  std::optional<LogTime> at = DecodeConsistencyToken(head.consistency_token);
  if (!at.has_value()) {
    errors->push_back(Wrong(FieldPlace::kHeader, "Consistency-Token",
                            "must be the Consistency-Token of an earlier response"));
  } else {
    call->after = *at;
  }
}

/// The key itself, or in the quotes of a structured field.
void ReadIdempotencyKey(const HttpRequest& head, Call* call, std::vector<FieldError>* errors) {
  std::string_view key = head.idempotency_key;
  if (key.empty()) return;
  if (call->spec->Is(kBatch)) {
    errors->push_back(
        Wrong(FieldPlace::kHeader, "Idempotency-Key", "is not supported for batches: give each item an id"));
    return;
  }
  if (key.size() >= 2 && key.front() == '"' && key.back() == '"') key = key.substr(1, key.size() - 2);
  constexpr Scopes kOfLongIds{Scope::kTransfersPost, Scope::kTransfersCorrect, Scope::kAccountsOpen};
  const size_t most = kOfLongIds.Has(call->spec->scope) ? limits::kLongIdBytesMax : limits::kIdBytesMax;
  if (!IsLongId(key) || key.size() > most) {
    errors->push_back(Wrong(FieldPlace::kHeader, "Idempotency-Key",
                            absl::StrCat("must be 1 to ", most, " of A-Z a-z 0-9 . _ : @ -")));
    return;
  }
  call->idempotency_key = key;
}

/// `"7"`, a list of such tags, or `*`. A weak tag counts too, because a proxy that compresses a response makes our tag weak.
void ReadIfMatch(const HttpRequest& head, Call* call, std::vector<FieldError>* errors) {
  if (head.if_match.empty() || head.if_match == "*") return;
  std::vector<uint64_t>& versions = call->if_match.emplace();
  for (absl::string_view part : absl::StrSplit(head.if_match, ',')) {
    std::string_view tag = ToStd(absl::StripAsciiWhitespace(part));
    if (tag.starts_with("W/")) tag.remove_prefix(2);
    if (tag.size() < 2 || tag.front() != '"' || tag.back() != '"') {
      errors->push_back(Wrong(FieldPlace::kHeader, "If-Match",
                              "must be an ETag including its quotes, such as \"7\", or *"));
      return;
    }
    const std::optional<uint64_t> version = ParseUint64(tag.substr(1, tag.size() - 2));
    if (version.has_value()) versions.push_back(*version);
  }
}

/// Whether an answer without a content coding is refused (RFC 9110, 12.5.3): by name, or with all that are not named.
bool ForbidsIdentity(std::string_view accept_encoding) {
  if (accept_encoding.find('=') == std::string_view::npos) return false;
  std::optional<bool> named;
  bool others = false;
  for (const absl::string_view part : absl::StrSplit(ToAbsl(accept_encoding), ',')) {
    const size_t semicolon = part.find(';');
    const absl::string_view coding = absl::StripAsciiWhitespace(part.substr(0, semicolon));
    absl::string_view weight =
        semicolon == absl::string_view::npos ? "" : absl::StripAsciiWhitespace(part.substr(semicolon + 1));
    // "q=0", "q=0.000"
    const bool forbidden = (absl::ConsumePrefix(&weight, "q=") || absl::ConsumePrefix(&weight, "Q=")) &&
                           !weight.empty() && weight.find_first_not_of("0.") == absl::string_view::npos;
    if (absl::EqualsIgnoreCase(coding, "identity")) named = forbidden;
    if (coding == "*") others = forbidden;
  }
  return named.value_or(others);
}

/// A problem of the header whose status says more than the code.
HttpResponse HeadProblem(int status, std::string_view title, std::string_view path) {
  return RenderProblem(
      Problem{{KindOf(ApiCode::kMalformedRequest).code, status, title, false}, "", std::string(path), {}});
}

/// What is wrong with the form of the header; nullopt: nothing.
std::optional<HttpResponse> Malformed(const HttpRequest& head, std::string_view path) {
  if (!IsPrintable(head.target)) {
    return ProblemAt(ApiCode::kMalformedRequest, "", "the URL has characters that must be percent-encoded");
  }
  if (!head.repeated_header.empty()) {
    return ProblemAt(ApiCode::kMalformedRequest, path, absl::StrCat(head.repeated_header, " is given twice"));
  }
  if (!head.expect.empty() && !absl::EqualsIgnoreCase(head.expect, "100-continue"))
    return HeadProblem(417, "The only Expect header that is supported is 100-continue", path);
  if (ForbidsIdentity(head.accept_encoding))
    return HeadProblem(406, "Responses are sent uncompressed, which this Accept-Encoding header forbids",
                       path);
  return std::nullopt;
}

/// The answer to OPTIONS; nullopt: there is no such path. `*` is the server.
std::optional<HttpResponse> Options(std::string_view path, std::string_view allow) {
  if (allow.empty() && path != "*") return std::nullopt;
  HttpResponse response;
  response.content_type = "";
  response.AddHeader("Allow", allow.empty() ? "GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS"
                                            : absl::StrCat(ToAbsl(allow), ", OPTIONS"));
  return response;
}

/// A body that cannot be read: why, and what could be (RFC 9110, 15.5.16); nullopt: it can.
std::optional<HttpResponse> UnreadableBody(const RouteSpec& route, const HttpRequest& head,
                                           std::string_view path) {
  if (!head.content_encoding.empty() && !absl::EqualsIgnoreCase(head.content_encoding, "identity")) {
    HttpResponse response =
        ProblemAt(ApiCode::kUnsupportedMediaType, path,
                  "compressed request bodies are not supported: send the body without a Content-Encoding");
    response.AddHeader("Accept-Encoding", "identity");
    return response;
  }
  if (TakesCombined(route.id) && IsCombined(head)) return std::nullopt;
  const bool untyped = head.content_type.empty() && route.Is(kMayLackBody);
  if (untyped || route.Is(kTakesFile) || IsJsonMediaType(route.id, head.content_type)) return std::nullopt;
  HttpResponse response = ProblemAt(ApiCode::kUnsupportedMediaType, path);
  if (TakesMergePatch(route.id)) {
    response.AddHeader("Accept-Patch", "application/merge-patch+json, application/json");
  } else {
    response.AddHeader("Accept", "application/json");
  }
  return response;
}

}  // namespace

const std::string* Call::Parameter(std::string_view name) const {
  for (const QueryParameter& parameter : query) {
    if (parameter.name == name) return &parameter.value;
  }
  return nullptr;
}

bool Call::only_reads() const {
  constexpr Scopes kOfReaders{Scope::kLedgersRead, Scope::kAccountsRead, Scope::kTransfersRead,
                              Scope::kEventsRead,  Scope::kAuditRead,    Scope::kClusterRead,
                              Scope::kMetricsRead, Scope::kPersonalRead};
  return spec->method == "GET" || dry_run || route == RouteId::kTryTransfers || kOfReaders.Has(spec->scope);
}

std::optional<HttpResponse> RejectEndedCredential(const Permit& permit, std::string_view path) {
  const Identity now = permit.Recheck();
  if (now.access == Access::kGranted) return std::nullopt;
  if (now.access != Access::kForbidden) return RefuseStranger(now, path);
  if (!now.principal->scopes.Has(permit.scope)) return RefuseScope(permit.scope, path);
  // What is left may be enough. A retry finds out.
  return ProblemAt(ApiCode::kAccessNotConfirmed, path,
                   "the permissions of the API key changed while the request was open; this attempt had no "
                   "effect. Retry the request");
}

bool Accepts(std::string_view accept, std::string_view media_type) {
  for (absl::string_view part : absl::StrSplit(ToAbsl(accept), ',')) {
    const absl::string_view type = part.substr(0, part.find(';'));
    if (absl::EqualsIgnoreCase(absl::StripAsciiWhitespace(type), ToAbsl(media_type))) return true;
  }
  return false;
}

HttpResponse ProblemAt(ApiCode code, std::string_view path, std::string detail) {
  return RenderProblem(Problem{KindOf(code), std::move(detail), std::string(path), {}});
}

bool IsRequestId(std::string_view text) { return IsId(text); }

bool IsTraceparent(std::string_view text) {
  // version-trace id-parent id-flags, lower-case hexadecimal (W3C Trace Context).
  constexpr size_t kSize = 55;
  if (text.size() != kSize || text[2] != '-' || text[35] != '-' || text[52] != '-') return false;
  for (size_t i = 0; i < kSize; ++i) {
    if (i == 2 || i == 35 || i == 52) continue;
    if (!ParseHex(text.substr(i, 1)).has_value()) return false;
  }
  return text.substr(0, 2) != "ff" && text.substr(3, 32).find_first_not_of('0') != std::string_view::npos;
}

std::variant<Call, HttpResponse> Admit(const HttpRequest& head, std::span<const RouteSpec> routes,
                                       const Authenticator& authenticator, Clock& clock) {
  const std::string_view target = head.target;
  const size_t question = target.find('?');
  const std::string_view path = target.substr(0, question);
  if (std::optional<HttpResponse> malformed = Malformed(head, path)) return *std::move(malformed);

  RouteMatch match = MatchRoute(routes, head.method, path);
  if (head.method == "OPTIONS") {
    if (std::optional<HttpResponse> options = Options(path, match.allow)) return *std::move(options);
  }
  if (match.route == nullptr) {
    if (match.allow.empty()) return ProblemAt(ApiCode::kNotFound, path);
    HttpResponse response =
        ProblemAt(ApiCode::kMethodNotAllowed, path, WhyNotAllowed(head.method, path, match.allow));
    response.AddHeader("Allow", match.allow);
    return response;
  }
  const RouteSpec& route = *match.route;
  Permit permit;
  if (route.scope != Scope::kNone) {
    std::optional<HttpResponse> refused =
        Authorize(authenticator.Identify(CredentialsOf(head), clock), match, target, &permit);
    if (refused.has_value()) return *std::move(refused);
  }

  Call call;
  call.route = route.id;
  call.spec = &route;
  call.permit = std::move(permit);
  call.path = path;
  call.ledger = std::move(match.ledger);
  call.id = std::move(match.id);
  if (question != std::string_view::npos && !ParseQuery(target.substr(question + 1), &call.query)) {
    return ProblemAt(ApiCode::kMalformedRequest, path, "the query string has invalid percent-encoding");
  }
  std::vector<FieldError> errors;
  if (!call.query.empty()) ReadQuery(route, &call, &errors);
  ReadDeadline(head, clock, &call, &errors);
  ReadToken(head, &call, &errors);
  call.accept = head.accept;
  if (route.id == RouteId::kConsoleAsset) call.accept_encoding = head.accept_encoding;
  call.books_id = head.books_id;
  call.sandbox_outcome = head.sandbox_outcome;
  call.wants_event_stream = Accepts(head.accept, "text/event-stream");
  call.last_event_id = head.last_event_id;
  const bool has_body = route.method != "GET" && route.method != "DELETE";
  if (has_body) ReadIdempotencyKey(head, &call, &errors);
  if (TakesMergePatch(route.id) || route.id == RouteId::kSetChart ||
      route.id == RouteId::kSetReconciliationSettings)
    ReadIfMatch(head, &call, &errors);
  if (!errors.empty()) return RenderFieldErrors(std::move(errors), path);
  if (has_body) {
    if (std::optional<HttpResponse> unreadable = UnreadableBody(route, head, path))
      return *std::move(unreadable);
  }
  return call;
}

}  // namespace paxledger
