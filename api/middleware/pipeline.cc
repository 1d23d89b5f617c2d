// The checks between a request's admission and its handler, in their order.
#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/middleware/authentication/disclosure.h"
#include "api/middleware/sandbox/sandbox.h"
#include "api/v1/common/future_times.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/stopped_ledgers.h"
#include "base/level.h"
#include "base/limits.h"
#include "cluster/settings.h"

namespace paxledger {

namespace {

bool ChangesBooks(const Call& call) {
  constexpr Scopes kOfReadersAndOperators{Scope::kDoorsRead, Scope::kAuditRun, Scope::kClusterWrite,
                                          Scope::kAccessWrite};
  return call.spec->method != "GET" && !kOfReadersAndOperators.Has(call.spec->scope);
}

/// Nodes of older releases cannot read such an id.
bool HasLongId(const Call& call) {
  const auto is_long = [](std::string_view id) {
    return id.size() > limits::kIdBytesMax && TransactionPart(id).size() > limits::kIdBytesMax;
  };
  return is_long(call.id) || is_long(call.idempotency_key) ||
         std::ranges::any_of(call.query, [&](const QueryParameter& one) {
           return (one.name == "account" || one.name == "prefix" || one.name == "follows") &&
                  is_long(one.value);
         });
}

}  // namespace

Task<HttpResponse> Handle(ApiContext& context, Call call) {
  // The body can arrive long after the header that was authenticated.
  if (std::optional<HttpResponse> ended = RejectEndedCredential(call)) co_return *std::move(ended);
  const std::shared_ptr<const FleetView> fleet = context.node.fleet();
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
  if (const uint32_t level = HasLongId(call) ? LevelOf(Feature::kOrders) : call.spec->level; level > 1) {
    if (std::optional<HttpResponse> refused = RefuseBelowLevel(level, context, call))
      co_return *std::move(refused);
  }
  if (std::optional<HttpResponse> refused = RefuseDryRun(call)) co_return *std::move(refused);
  const bool reads_ledger = !call.ledger.empty() && !context.ledgers.IsCached(call.ledger);
  if (reads_ledger) {
    absl::StatusOr<bool> known = co_await context.ledgers.Exists(call.ledger, call.deadline);
    if (!known.ok()) co_return ReadProblem(known.status(), ApiCode::kLedgerNotFound, call.path);
    if (!*known) co_return ProblemAt(ApiCode::kLedgerNotFound, call.path);
  }
  const ReadMode wanted_mode = call.mode;
  const bool token_is_ahead = HasTokenAhead(context, call);
  if (token_is_ahead) {
    std::optional<HttpResponse> problem = co_await ReplaceTokenAhead(context, call);
    if (problem.has_value()) co_return *std::move(problem);
  }
  if (reads_ledger || token_is_ahead) {
    if (std::optional<HttpResponse> ended = RejectEndedCredential(call)) co_return *std::move(ended);
  }
  const StatusRule rule = StatusRuleOf(*call.spec);
  std::optional<GatedWrite> write;
  if (rule == StatusRule::kOnlyActive && write.emplace(context, call).needs_refresh()) {
    std::optional<HttpResponse> problem = co_await write->Refresh(call);
    if (problem.has_value()) co_return *std::move(problem);
  }
  // A test key must not learn that a real ledger exists.
  const bool is_hidden = IsForSandboxesOnly(call.permit) && !context.ledgers.IsSandbox(call.ledger);
  if (const auto stop = FindStop(*context.write_gate, call.ledger, rule, call.permit);
      stop.has_value() && !is_hidden)
    co_return stop->At(call.path);
  // A read can wait for long, as a poll for events does. A write that has begun always reports its outcome.
  const bool only_reads = call.only_reads();
  const Permit reader = only_reads ? call.permit : Permit();
  const std::string path = only_reads ? call.path : std::string();
  const std::optional<uint64_t> wait_s = call.preferred_wait_s;
  const Handler handler = MayBeOfSandbox(call) ? InSandbox
                          : IsSupervised(call) ? Supervise
                                               : call.spec->handler;
  HttpResponse response = co_await handler(context, std::move(call));
  if (write.has_value()) write->End(response);
  if (std::optional<HttpResponse> ended = RejectEndedCredential(reader, path)) co_return *std::move(ended);
  if (token_is_ahead && response.status == 200) AddStaleness(wanted_mode, 0, &response);
  // The deadline was set by the client's request (RFC 7240).
  if (wait_s.has_value()) response.AddHeader("Preference-Applied", absl::StrCat("wait=", *wait_s));
  co_return response;
}

}  // namespace paxledger
