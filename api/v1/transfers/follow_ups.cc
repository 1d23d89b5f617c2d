// Captures, voids, adjustments and refunds, of one transfer or of a whole transaction.
#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/middleware/authentication/disclosure.h"
#include "api/middleware/sandbox/sandbox.h"
#include "api/v1/common/missing_transfer.h"
#include "api/v1/requests/same_request.h"
#include "api/v1/responses/render_extras.h"
#include "api/v1/transfers/explanations.h"
#include "api/v1/transfers/outcomes.h"
#include "base/text/fields.h"
#include "ledger/limits.h"
#include "services/tracing/trace.h"

namespace paxledger {

namespace {

HttpResponse MissingId(const FollowUpRequest& request, const Call& call) {
  const char* reason =
      "is missing: this refund needs an id, in the body or as Idempotency-Key, so that a retry does not "
      "refund twice";
  if (request.keeps_rest)
    reason =
        "is missing: a capture that keeps the rest on hold (final: false) needs an id, in the body or as "
        "Idempotency-Key";
  if (request.is_capture_advice())
    reason =
        "is missing: a capture with advice needs an id, in the body or as Idempotency-Key, so that a retry "
        "does not capture twice";
  if (request.kind == TransferKind::kAdjust)
    reason =
        "is missing: an adjustment needs an id, in the body or as Idempotency-Key, so that a retry does not "
        "undo a later one";
  return RenderFieldErrors({FieldError{ApiCode::kInvalidField, FieldPlace::kBody, "/id", reason}}, call.path);
}

/// What is asked for, or the answer that says why not. An empty body asks for nothing special.
std::optional<HttpResponse> ReadFollowUpBody(ApiContext& context, Call& call, FollowUpRoute route,
                                             FollowUpRequest* out) {
  if (call.body.size() > limits::kTransactionBytesMax) {
    return ProblemAt(ApiCode::kBodyTooLarge, call.path,
                     absl::StrCat("the body of a capture, void or refund can have at most ",
                                  limits::kTransactionBytesMax, " bytes"));
  }
  if (call.body.empty()) call.body = "{}";
  if (std::optional<HttpResponse> malformed = ReadJson(context, call)) return malformed;
  ParsedFollowUp parsed = ParseFollowUp(context.json.root(), route.kind, route.of);
  if (!parsed.errors.empty()) return RenderFieldErrors(std::move(parsed.errors), call.path);
  *out = std::move(parsed.request);
  if (std::optional<HttpResponse> differs = SettleId(call, &out->id)) return differs;
  if (out->needs_id() && out->id.empty()) return MissingId(*out, call);
  if (std::optional<HttpResponse> refused = RefuseBeyondRights(*out, call)) return refused;
  CompleteFollowUp(context, call, out);
  const uint32_t level = LevelOf(*out);
  return level > 1 ? RefuseBelowLevel(level, context, call) : std::nullopt;
}

HttpResponse RenderFollowUp(const Call& call, FollowUpOf of, const TransferRead& record) {
  const bool whole = of == FollowUpOf::kTransaction;
  const auto render = whole ? &RenderPostedTransaction : &RenderPosted;
  if (call.dry_run) return RenderTried(render(record, call.path, call.permit.scopes()));
  // A problem is about what was to be followed up.
  const TransactionState state = record.result.state;
  const std::string own = absl::StrCat("/v1/ledgers/", call.ledger, whole ? "/transactions/" : "/transfers/",
                                       record.transaction.id);
  HttpResponse response = render(
      record, state == TransactionState::kCommitted || state == TransactionState::kInDoubt ? own : call.path,
      call.permit.scopes());
  AddToken({&record.result, 1}, &response);
  return response;
}

}  // namespace

Task<HttpResponse> PostFollowUp(ApiContext& context, Call call) {
  const FollowUpRoute route = FollowUpRouteOf(call.route).value_or(FollowUpRoute{});
  if (route.of == FollowUpOf::kTransaction ? !IsLongId(call.id) : !TransactionOfTransfer(call.id).has_value())
    co_return NoSuchTransfer(call);
  FollowUpRequest request;
  std::optional<HttpResponse> refused = ReadFollowUpBody(context, call, route, &request);
  if (!refused.has_value() && MayLackOtherLedger(context, call)) {
    refused = co_await RefuseForeignOriginal(context, call, call.id);
    if (refused.has_value() && refused->status == 404 && call.permit.covers_all())
      refused = co_await ExplainNotFound(context, call);
  }
  if (refused.has_value()) co_return *std::move(refused);
  const bool of_part =
      request.refunds_in_part() && !request.of_transaction && call.permit.scopes().Has(Scope::kTransfersRead);
  NoteHandover(call.trace);
  Answer<absl::StatusOr<FollowUpResult>> answer(context.queue);
  if (call.dry_run) {
    context.service.TryOutFollowUp(std::move(request), call.deadline, answer.Callback());
  } else {
    context.service.ExecuteFollowUp(std::move(request), call.after, call.deadline, answer.Callback());
  }
  std::optional<absl::StatusOr<FollowUpResult>> done = co_await answer;
  if (!done.has_value()) co_return AbandonedProblem(call.path);
  if (absl::IsNotFound(done->status())) {
    HttpResponse missing = co_await ExplainNotFound(context, call);
    co_return missing;
  }
  if (!done->ok()) co_return ExpansionProblem(done->status(), call);
  FollowUpResult& sent = **done;
  Executed executed;
  executed.transactions = TransactionBatch::Of(std::move(sent.transaction));
  executed.results.push_back(std::move(sent.result));
  std::optional<Executed> settled = co_await SettleConflicts(context, std::move(executed), TermsOf(call));
  if (!settled.has_value()) co_return AbandonedProblem(call.path);
  TransferRead record{
      settled->transaction(0), std::move(settled->results.front()), {}, std::move(sent.originals)};
  HideOutcome(context, call, record.transaction, &record.result);
  NoteTries(call.trace, record.transaction.id, record.result);
  if (record.result.state == TransactionState::kConflict)
    co_return RenderConflict(ApiCode::kIdempotencyConflict, MayKnow(call, settled->differs_at.front()),
                             call.path);
  NameAssets(record.result, &record.transaction);
  std::string more = co_await ExplainDecline(context, call, &record);
  HttpResponse response = RenderFollowUp(call, route.of, record);
  if (of_part && sent.original.has_value() && more.empty()) {
    JsonFields to(&more);
    AddRefunds(to, *sent.original);
  }
  AddMembers(&response.body, more);
  co_return response;
}

}  // namespace paxledger
