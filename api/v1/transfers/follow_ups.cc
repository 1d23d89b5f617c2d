#include <optional>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/middleware/authentication/disclosure.h"
#include "api/middleware/sandbox/sandbox.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/recorded_requests.h"
#include "api/v1/requests/parse.h"
#include "api/v1/requests/same_request.h"
#include "api/v1/responses/render.h"
#include "api/v1/responses/render_extras.h"
#include "base/check.h"
#include "base/json/canonical_json.h"
#include "base/text/fields.h"
#include "ledger/limits.h"
#include "services/tracing/trace.h"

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
                     absl::StrCat("the body of a capture, void or refund can have at most ",
                                  limits::kTransactionBytesMax, " bytes"));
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
    return RenderFieldErrors({FieldError{ApiCode::kInvalidField, FieldPlace::kBody, "/id",
                                         "is missing: a capture that keeps the rest on hold (final: false) "
                                         "needs an id, in the body or as Idempotency-Key"}},
                             call.path);
  }
  if (out->refunds_in_part() && out->id.empty()) {
    return RenderFieldErrors({FieldError{ApiCode::kInvalidField, FieldPlace::kBody, "/id",
                                         "is missing: this refund needs an id, in the body or as "
                                         "Idempotency-Key, so that a retry does not refund twice"}},
                             call.path);
  }
  if (out->refunds_in_part() || out->effective_at_us != 0 || out->effective_on.has_value() ||
      out->concerns.has_value()) {
    if (std::optional<HttpResponse> refused = RefuseBelowLevel5(context, call)) return refused;
  }
  out->ledger = call.ledger;
  out->of = call.id;
  out->same_metadata = &SameMetadata;
  if (out->id.empty()) out->stem = context.ids.Uuid7(context.clock.WallMicros());
  return std::nullopt;
}

HttpResponse FollowUpProblem(const absl::Status& status, const Call& call) {
  if (absl::IsUnavailable(status))
    return ProblemAt(ApiCode::kUnavailable, call.path,
                     absl::StrCat(status.message(), "; this attempt had no effect. Retry the same request"));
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
      co_await context.node.Ask(&LedgerService::ReadTransaction, key, std::string(), call.deadline);
  if (!read.ok()) co_return ReadProblem(read.status(), ApiCode::kTransferNotFound, call.path);
  if (read->result.state == TransactionState::kCancelled)
    co_return ProblemAt(ApiCode::kTransferNotFound, call.path);
  if (read->transaction.transfers.empty())
    co_return ProblemAt(ApiCode::kUnavailable, call.path,
                        "the outcome of the original transfer is still unknown; this attempt had no effect. "
                        "Retry the same request");
  co_return RefuseForeignAccounts(read->transaction, call);
}

/// The id of the last capture of the transfer `hold`; empty: it is no hold, nothing of it was captured, or that cannot be read now.
Task<std::string> LastCapture(ApiContext& context, std::string ledger, std::string hold, Deadline deadline) {
  const LedgerKey key{ledger, TransactionOfTransfer(hold).value_or("")};
  const absl::StatusOr<TransferRead> read =
      co_await context.node.Ask(&LedgerService::ReadTransaction, key, std::string(), deadline);
  LedgerKey last{ledger, ""};
  for (size_t i = 0; read.ok() && i < read->follow_ups.size(); ++i) {
    const std::optional<FollowUp>& row = read->follow_ups[i];
    const Transfer& transfer = read->transaction.transfers[i];
    if (transfer.id == hold && transfer.kind == TransferKind::kHold && row.has_value() && row->posted != 0)
      last.id = row->last;
  }
  if (last.id.empty()) co_return "";
  const auto captures = [](const Transaction& one) {
    return !one.transfers.empty() && one.transfers.front().kind == TransferKind::kPost;
  };
  const absl::StatusOr<TransferRead> ended_by =
      co_await context.node.Ask(&LedgerService::ReadTransaction, last, std::string(), deadline);
  if (ended_by.ok() && captures(ended_by->transaction)) co_return last.id;
  // The rest was voided, or has expired.
  SearchRequest follow_ups;
  follow_ups.ledger = ledger;
  follow_ups.filters.follows = hold;
  follow_ups.limit = 2;
  const absl::StatusOr<SearchPage> found =
      co_await context.node.Ask(&LedgerService::Search, follow_ups, deadline);
  for (size_t i = 0; found.ok() && i < found->transfers.size(); ++i) {
    if (captures(found->transfers[i].of.transaction)) co_return found->transfers[i].of.transaction.id;
  }
  co_return "";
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
  std::string more;
  const std::vector<Transfer>& transfers = record.transaction.transfers;
  if (record.result.refusal == Outcome::kNotPosted && record.result.transfer < transfers.size() &&
      call.permit.scopes().Has(Scope::kTransfersRead)) {
    const std::string hold = transfers[record.result.transfer].of;
    const std::string capture = co_await LastCapture(context, call.ledger, hold, call.deadline);
    if (!capture.empty()) {
      JsonFields(&more).Text("posted_by", capture);
      record.result.reason = absl::StrCat(hold, " is a hold: refund its capture ", capture, " instead");
    }
  }
  HttpResponse response = RenderFollowUp(call, record);
  if (of_part && payment.has_value()) {
    JsonFields to(&more);
    AddRefunds(to, *payment);
  }
  AddMembers(&response.body, more);
  co_return response;
}

}  // namespace paxledger
