#include "api/handlers/handlers.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/admission/disclosure.h"
#include "api/handlers/console.h"
#include "api/handlers/future_times.h"
#include "api/requests/cluster_wish.h"
#include "api/wire/fields.h"
#include "base/bytes.h"
#include "base/level.h"
#include "cluster/settings.h"

namespace paxledger {

std::shared_ptr<const FleetView> FleetOf(const ApiContext& context) {
  static const auto none = std::make_shared<const FleetView>();
  std::shared_ptr<const FleetView> fleet = context.service.fleet();
  return fleet == nullptr ? none : fleet;
}

bool IsAtLevel(uint32_t level, const ApiContext& context) {
  const std::shared_ptr<const FleetView> fleet = context.service.fleet();
  return fleet == nullptr || fleet->directory.level >= level;
}

std::optional<HttpResponse> RefuseBelowLevel(uint32_t level, const ApiContext& context, const Call& call) {
  if (IsAtLevel(level, context)) return std::nullopt;
  return ProblemAt(ApiCode::kUpgradeUnfinished, call.path,
                   absl::StrCat("this request needs format level ", level,
                                "; nothing was changed. Upgrade every node to this release, then run "
                                "ledgerctl cluster upgrade finish"));
}

std::optional<HttpResponse> RefuseBelowLevel5(const ApiContext& context, const Call& call) {
  return RefuseBelowLevel(kLevelOfCorrections, context, call);
}

void LimitTime(const FleetView& fleet, std::string_view account, Call& call) {
  if (!call.unlimited_since_us.has_value()) return;
  call.deadline = Deadline{*call.unlimited_since_us +
                           1000 * fleet.settings.Of(Setting::kRequestTimeoutMs, call.ledger, account)};
}

std::optional<HttpResponse> ReadJson(ApiContext& context, const Call& call) {
  absl::Status parsed = context.json.Parse(call.body);
  if (parsed.ok()) return std::nullopt;
  return ProblemAt(ApiCode::kMalformedRequest, call.path, std::string(parsed.message()));
}

std::optional<HttpResponse> RejectFields(ApiContext& context, const Call& call) {
  if (call.body.empty()) return std::nullopt;
  if (std::optional<HttpResponse> malformed = ReadJson(context, call)) return malformed;
  std::vector<FieldError> errors = ParseNothing(context.json.root());
  if (errors.empty()) return std::nullopt;
  return RenderFieldErrors(std::move(errors), call.path);
}

std::optional<HttpResponse> SettleId(const Call& call, std::string* id) {
  if (call.idempotency_key.empty() || *id == call.idempotency_key) return std::nullopt;
  if (id->empty()) {
    *id = call.idempotency_key;
    return std::nullopt;
  }
  return RenderFieldErrors({FieldError{ApiCode::kInvalidField, FieldPlace::kHeader, "Idempotency-Key",
                                       "differs from the id in the body"}},
                           call.path);
}

std::string AccountPath(const LedgerKey& key) {
  return absl::StrCat("/v1/ledgers/", key.ledger, "/accounts/", key.id);
}

std::string TransferPath(std::string_view ledger, std::string_view id) {
  return absl::StrCat("/v1/ledgers/", ToAbsl(ledger), "/transfers/", ToAbsl(id));
}

void NameAssets(const TransactionResult& result, Transaction* transaction) {
  for (size_t i = 0; i < result.assets.size() && i < transaction->transfers.size(); ++i) {
    if (transaction->transfers[i].asset.empty()) transaction->transfers[i].asset = result.assets[i];
  }
}

void AddToken(std::span<const TransactionResult> results, HttpResponse* response) {
  LogTime latest;
  for (const TransactionResult& result : results) {
    if (result.state == TransactionState::kCommitted) latest = std::max(latest, result.committed_at);
  }
  if (latest.value > 0) response->AddHeader("Consistency-Token", EncodeConsistencyToken(latest));
}

void AddStaleness(ReadMode mode, int64_t staleness_us, HttpResponse* response) {
  if (mode == ReadMode::kLocal)
    response->AddHeader("Staleness-Ms", absl::StrCat((staleness_us + 999) / 1000));
}

std::optional<std::string> TransactionOfTransfer(std::string_view transfer_id) {
  const size_t tilde = transfer_id.find('~');
  const std::string_view transaction = transfer_id.substr(0, tilde);
  if (!IsId(transaction)) return std::nullopt;
  const bool numbered = tilde != std::string_view::npos;
  if (numbered && !ParseUint64(transfer_id.substr(tilde + 1)).has_value()) return std::nullopt;
  return std::string(transaction);
}

HttpResponse ReadProblem(const absl::Status& status, ApiCode not_found, std::string_view path) {
  switch (status.code()) {
    case absl::StatusCode::kCancelled:
      return AbandonedProblem(path);
    case absl::StatusCode::kNotFound:
      return ProblemAt(not_found, path);
    case absl::StatusCode::kInvalidArgument:
      return RenderFieldErrors(
          {FieldError{ApiCode::kInvalidField, FieldPlace::kQuery, "recovery",
                      "must be the token from the Location header of a 202 response for this transfer"}},
          path);
    case absl::StatusCode::kResourceExhausted:
      return ProblemAt(ApiCode::kOverloaded, path,
                       "too many concurrent requests; this attempt had no effect. Retry the request");
    case absl::StatusCode::kFailedPrecondition:
      return ProblemAt(ApiCode::kIndexBuilding, path,
                       absl::StrCat(status.message(), ". Indexing is in progress, so retry later"));
    case absl::StatusCode::kDeadlineExceeded:
      return ProblemAt(ApiCode::kUnavailable, path,
                       "the request timed out; this attempt had no effect. Retry the request");
    case absl::StatusCode::kUnavailable:
      return ProblemAt(ApiCode::kUnavailable, path,
                       absl::StrCat(status.message(), "; this attempt had no effect. Retry the request"));
    default:
      return ProblemAt(ApiCode::kUnavailable, path,
                       "the data cannot be read right now; this attempt had no effect. Retry the request");
  }
}

HttpResponse UnknownOutcome(std::string_view path, std::string_view advice) {
  Problem problem{KindOf(ApiCode::kUnavailable),
                  absl::StrCat("The outcome is unknown: the request may have taken effect. ", ToAbsl(advice)),
                  std::string(path),
                  {}};
  problem.kind.retryable = false;
  return RenderProblem(problem);
}

HttpResponse AbandonedProblem(std::string_view path) {
  return ProblemAt(
      ApiCode::kInternal, path,
      "the server is shutting down, and the outcome of this request is unknown. Retry with the same id");
}

Task<HttpResponse> GetMetrics(ApiContext& context, Call) {
  HttpResponse response;
  response.content_type = "text/plain; version=0.0.4; charset=utf-8";
  response.body = context.metrics.Render();
  co_return response;
}

Task<HttpResponse> GetFrontPage(ApiContext& context, Call call) {
  const bool wants_page = Accepts(call.accept, "text/html");
  if (wants_page) {
    if (std::optional<HttpResponse> page = ConsolePage(*FleetOf(context))) co_return *std::move(page);
  }
  HttpResponse response;
  response.AddHeader("Vary", "Accept");
  response.content_type = "text/plain; charset=utf-8";
  response.body = absl::StrCat(
      "PaxLedger: a transactional payment ledger, replicated across data centres.\n", "This is data centre ",
      context.data_centre, ".\n\n", "/docs           API reference\n",
      "/openapi.json   API specification (OpenAPI 3.1)\n",
      "/v1/ledgers     ledgers; send Authorization: Bearer <API key>\n",
      "/readyz         whether this node is ready for requests\n", "/metrics        Prometheus metrics\n");
  if (wants_page)
    response.body.append(
        "\nThis build has no web console, because it was built without Node.js (see "
        "docs/guides/console.md).\n");
  co_return response;
}

Task<HttpResponse> GetOpenApi(ApiContext&, Call) {
  HttpResponse response;
  response.body = OpenApiJson();
  co_return response;
}

Task<HttpResponse> GetLive(ApiContext&, Call) {
  HttpResponse response;
  response.body = R"({"status":"alive"})";
  co_return response;
}

Task<HttpResponse> GetReady(ApiContext& context, Call call) {
  if (context.draining.load(std::memory_order_relaxed)) {
    co_return ProblemAt(ApiCode::kUnavailable, call.path, "this node is shutting down. Use another endpoint");
  }
  const std::shared_ptr<const FleetView> fleet = FleetOf(context);
  if (fleet->self.state != NodeState::kActive)
    co_return ProblemAt(ApiCode::kUnavailable, call.path, "this node is drained. Use another endpoint");
  if (fleet->settings.Of(Setting::kNodeRest) != 0)
    co_return ProblemAt(ApiCode::kUnavailable, call.path,
                        "this node is cordoned (setting node.cordon). Use another endpoint");
  Answer<absl::Status> answer(context.queue);
  context.service.Ready(answer.Callback());
  std::optional<absl::Status> status = co_await answer;
  if (!status.has_value()) co_return AbandonedProblem(call.path);
  if (!status->ok()) co_return ProblemAt(ApiCode::kUnavailable, call.path, std::string(status->message()));
  HttpResponse response;
  response.body = R"({"status":"ready"})";
  co_return response;
}

namespace {

bool ChangesBooks(const Call& call) {
  constexpr Scopes kOfReadersAndOperators{Scope::kDoorsRead, Scope::kAuditRun, Scope::kClusterWrite,
                                          Scope::kAccessWrite};
  return call.spec->method != "GET" && !kOfReadersAndOperators.Has(call.spec->scope);
}

/// The format level that the route needs.
uint32_t LevelOf(const RouteSpec& route) {
  if (route.Is(kOfLevel7)) return kLevelOfStrictOrder;
  if (route.Is(kOfLevel6)) return kLevelOfAccess;
  return route.Is(kOfLevel5) ? kLevelOfCorrections : 1;
}

}  // namespace

Task<HttpResponse> Handle(ApiContext& context, Call call) {
  const std::shared_ptr<const FleetView> fleet = FleetOf(context);
  if (!call.books_id.empty() && call.books_id != fleet->books)
    co_return ProblemAt(ApiCode::kUnavailable, call.path,
                        "the Books-Id header does not match this cluster's ledger data; this attempt had no "
                        "effect. Check that the address points to the right cluster");
  LimitTime(*fleet, "", call);
  context.intake.set_wait_us(1000 * fleet->settings.Of(Setting::kIntakeWaitMs));
  const bool is_full = call.spec->Is(kBatch) ? context.intake.full_for_batches() : context.intake.full();
  if (is_full && call.spec->Is(kPosts))
    co_return ProblemAt(ApiCode::kOverloaded, call.path,
                        "the server has more requests than it can process in time; this attempt had no "
                        "effect. Retry the request");
  if (context.origin.drill && ChangesBooks(call))
    co_return ProblemAt(ApiCode::kForbidden, call.path,
                        "this cluster is a read-only restore drill; this attempt had no effect. Send the "
                        "request to the real cluster");
  if (const uint32_t level = LevelOf(*call.spec); level > 1) {
    if (std::optional<HttpResponse> refused = RefuseBelowLevel(level, context, call))
      co_return *std::move(refused);
  }
  if (std::optional<HttpResponse> refused = RefuseDryRun(call)) co_return *std::move(refused);
  if (!call.ledger.empty() && !context.ledgers.contains(call.ledger)) {
    absl::StatusOr<bool> known = co_await KnowsLedger(context, call.ledger, call.deadline);
    if (!known.ok()) co_return ReadProblem(known.status(), ApiCode::kLedgerNotFound, call.path);
    if (!*known) co_return ProblemAt(ApiCode::kLedgerNotFound, call.path);
  }
  const ReadMode wanted_mode = call.mode;
  const bool token_is_ahead = HasTokenAhead(context, call);
  if (token_is_ahead) {
    std::optional<HttpResponse> problem = co_await ReplaceTokenAhead(context, call);
    if (problem.has_value()) co_return *std::move(problem);
  }
  const std::optional<uint64_t> wait_s = call.preferred_wait_s;
  const Handler handler = MayBeOfSandbox(call) ? InSandbox
                          : IsSupervised(call) ? Supervise
                                               : call.spec->handler;
  HttpResponse response = co_await handler(context, std::move(call));
  if (token_is_ahead && response.status == 200) AddStaleness(wanted_mode, 0, &response);
  // The deadline was set by the client's wish (RFC 7240).
  if (wait_s.has_value()) response.AddHeader("Preference-Applied", absl::StrCat("wait=", *wait_s));
  co_return response;
}

}  // namespace paxledger
