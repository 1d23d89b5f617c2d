#include <optional>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/admission/disclosure.h"
#include "api/answers/render.h"
#include "api/answers/render_extras.h"
#include "api/handlers/ask_service.h"
#include "api/handlers/handlers.h"
#include "api/handlers/recorded_requests.h"
#include "api/handlers/sandbox.h"
#include "api/requests/parse.h"
#include "api/requests/same_request.h"
#include "api/traces/trace.h"
#include "api/wire/fields.h"
#include "base/check.h"
#include "base/limits.h"

namespace paxledger {

namespace {

TransferKind KindOf(RouteId route) {
  if (route == RouteId::kVoidHold) return TransferKind::kVoid;
  if (route == RouteId::kReverseTransfer || route == RouteId::kReverseTransaction)
    return TransferKind::kReverse;
  Check(route == RouteId::kPostHold, "a follow-up is one of three");
  return TransferKind::kPost;
}

/// What is asked for, or the answer that says why not. An empty body asks for nothing special.
std::optional<HttpResponse> ReadFollowUpBody(ApiContext& context, Call& call, FollowUpRequest* out) {
  if (call.body.size() > limits::kTransactionBytesMax) {
    return ProblemAt(ApiCode::kBodyTooLarge, call.path,
                     absl::StrCat("one transfer has up to ", limits::kTransactionBytesMax, " bytes"));
  }
  if (call.body.empty()) call.body = "{}";
  if (std::optional<HttpResponse> malformed = ReadJson(context, call)) return malformed;
  ParsedFollowUp parsed = ParseFollowUp(
      context.json.root(), KindOf(call.route),
      call.route == RouteId::kReverseTransaction ? FollowUpOf::kTransaction : FollowUpOf::kTransfer);
  if (!parsed.errors.empty()) return RenderFieldErrors(std::move(parsed.errors), call.path);
  *out = std::move(parsed.request);
  if (std::optional<HttpResponse> differs = SettleId(call, &out->id)) return differs;
  if (out->keeps_rest && out->id.empty()) {
    // Done again it would post another part.
    return RenderFieldErrors(
        {FieldError{ApiCode::kInvalidField, FieldPlace::kBody, "/id",
                    "is missing: a post that keeps the rest held (final: false) needs an "
                    "id, here or as Idempotency-Key"}},
        call.path);
  }
  if (out->refunds_in_part() && out->id.empty()) {
    return RenderFieldErrors({FieldError{ApiCode::kInvalidField, FieldPlace::kBody, "/id",
                                         "is missing: this refund needs an id, here or as Idempotency-Key, "
                                         "so that sending it again does not refund twice"}},
                             call.path);
  }
  if (out->refunds_in_part() || out->effective_at_us != 0 || out->effective_on.has_value() ||
      out->concerns.has_value()) {
    if (std::optional<HttpResponse> refused = RefuseBelowLevel5(context, call)) return refused;
  }
  out->ledger = call.ledger;
  out->of = call.id;
  if (out->id.empty()) out->stem = context.ids.Uuid7(context.clock.WallMicros());
  return std::nullopt;
}

HttpResponse FollowUpProblem(const absl::Status& status, const Call& call) {
  if (absl::IsUnavailable(status))
    return ProblemAt(ApiCode::kUnavailable, call.path,
                     absl::StrCat(status.message(), "; this request booked nothing: send the same again"));
  if (absl::IsInvalidArgument(status))
    return RenderFieldErrors(
        {FieldError{ApiCode::kInvalidField, FieldPlace::kBody, "/transfers", std::string(status.message())}},
        call.path);
  return ReadProblem(status, ApiCode::kTransferNotFound, call.path);
}

/// A follow-up moves money in the ledgers of what it follows up.
Task<std::optional<HttpResponse>> RefuseForeignOriginal(ApiContext& context, const Call& call) {
  const LedgerKey key{call.ledger, TransactionOfTransfer(call.id).value_or("")};
  const absl::StatusOr<TransferRead> read =
      co_await Ask(context, &LedgerService::ReadTransaction, key, std::string(), call.deadline);
  if (!read.ok()) co_return ReadProblem(read.status(), ApiCode::kTransferNotFound, call.path);
  if (read->transaction.transfers.empty())
    co_return ProblemAt(ApiCode::kUnavailable, call.path,
                        "what this follows up is not decided yet; nothing was booked: send the same again");
  co_return RefuseForeignAccounts(read->transaction, call);
}

/// Of a hold's id where one of its posts is meant: names the last of them.
Task<std::string> PostedBy(ApiContext& context, Call call) {
  const LedgerKey key{call.ledger, TransactionOfTransfer(call.id).value_or("")};
  const absl::StatusOr<TransferRead> read =
      co_await Ask(context, &LedgerService::ReadTransaction, key, std::string(), call.deadline);
  std::string object;
  for (size_t i = 0; read.ok() && i < read->follow_ups.size(); ++i) {
    const std::optional<FollowUp>& hold = read->follow_ups[i];
    const Transfer& transfer = read->transaction.transfers[i];
    if (transfer.id != call.id || transfer.kind != TransferKind::kHold || !hold.has_value() ||
        hold->posted == 0)
      continue;
    SearchRequest posts;
    posts.ledger = call.ledger;
    posts.filters.follows = call.id;
    posts.limit = 2;  // the last may be a void
    const absl::StatusOr<SearchPage> found =
        co_await Ask(context, &LedgerService::Search, posts, call.deadline);
    for (size_t k = 0; found.ok() && k < found->transfers.size() && object.empty(); ++k) {
      const Transaction& post = found->transfers[k].of.transaction;
      if (post.transfers.front().kind == TransferKind::kPost) JsonFields(&object).Text("posted_by", post.id);
    }
  }
  co_return object;
}

HttpResponse RenderFollowUp(const Call& call, const TransferRead& record) {
  const bool whole = call.route == RouteId::kReverseTransaction;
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
  if (call.route == RouteId::kReverseTransaction ? !IsId(call.id)
                                                 : !TransactionOfTransfer(call.id).has_value())
    co_return ProblemAt(ApiCode::kTransferNotFound, call.path);
  FollowUpRequest request;
  std::optional<HttpResponse> refused = ReadFollowUpBody(context, call, &request);
  if (!refused.has_value() && !call.permit.covers_all())
    refused = co_await RefuseForeignOriginal(context, call);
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
  if (!done->ok()) co_return FollowUpProblem(done->status(), call);
  const std::optional<FollowUp> payment = std::move((*done)->original);
  Executed executed;
  executed.transactions.push_back(std::move((*done)->transaction));
  executed.results.push_back(std::move((*done)->result));
  std::optional<Executed> settled = co_await SettleConflicts(context, std::move(executed), TermsOf(call));
  if (!settled.has_value()) co_return AbandonedProblem(call.path);
  TransferRead record{std::move(settled->transactions.front()), std::move(settled->results.front()), {}};
  HideOutcome(context, call, record.transaction, &record.result);
  NoteTries(call.trace, record.transaction.id, record.result);
  const TransactionState state = record.result.state;
  if (state == TransactionState::kConflict) {
    co_return RenderConflict(ApiCode::kIdempotencyConflict, MayKnow(call, settled->differs_at.front()),
                             call.path);
  }
  NameAssets(record.result, &record.transaction);
  HttpResponse response = RenderFollowUp(call, record);
  std::string more;
  if (of_part && payment.has_value()) {
    JsonFields to(&more);
    AddRefunds(to, *payment);
  }
  if (of_part && record.result.refusal == Outcome::kNotPosted) more = co_await PostedBy(context, call);
  AddMembers(&response.body, more);
  co_return response;
}

}  // namespace paxledger
