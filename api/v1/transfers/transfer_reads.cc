#include <algorithm>
#include <iterator>
#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "api/v1/common/handlers.h"
#include "api/v1/common/missing_transfer.h"
#include "api/v1/requests/body_fields.h"
#include "api/v1/responses/render.h"
#include "api/v1/responses/render_orders.h"
#include "api/v1/transfers/annotations.h"
#include "api/v1/transfers/explanations.h"
#include "api/v1/transfers/outcomes.h"
#include "base/level.h"
#include "base/status/cause.h"
#include "base/text/fields.h"
#include "ledger/payments/share_payers.h"
#include "ledger/transfer_type.h"

namespace paxledger {

namespace {

/// The transaction and its outcome, or the answer that says why it is not shown.
Task<std::variant<TransferRead, HttpResponse>> ReadRecord(ApiContext& context, Call call, std::string id) {
  const std::string* token = call.Parameter("recovery");
  const LedgerKey key{call.ledger, std::move(id)};
  absl::StatusOr<TransferRead> read;
  if (call.route == RouteId::kReadTransaction && token == nullptr) {
    read = co_await context.node.Ask(&PaymentService::ReadOrder, key, call.deadline);
  } else {
    read = co_await context.node.Ask(&PaymentService::ReadTransaction, key,
                                     token == nullptr ? std::string() : *token, call.deadline);
  }
  if (!read.ok()) co_return TransferReadProblem(read.status(), call);
  TransferRead& found = *read;
  // With the token of a 202 whose id went to another body.
  if (found.result.state == TransactionState::kConflict)
    co_return ProblemAt(ApiCode::kIdempotencyConflict, call.path);
  NameAssets(found.result, &found.transaction);
  co_return std::move(found);
}

Task<absl::StatusOr<RelatedPage>> ReadRelatedOf(ApiContext& context, const Call& call,
                                                const TransferRead& read) {
  const auto is_followed = [](const std::optional<FollowUp>& row) {
    return row.has_value() && !row->last.empty();
  };
  if (std::ranges::none_of(read.follow_ups, is_followed)) co_return RelatedPage{};
  RelatedRequest request{call.ledger, {call.id}};
  if (NeedsPayersOfOrder(read)) request.payers_of = read.transaction.derived->order;
  absl::StatusOr<RelatedPage> page =
      co_await context.node.Ask(&HistoryService::ReadRelated, request, call.deadline);
  co_return page;
}

/// A dry run reads the id, and calls it cancelled if it has no outcome.
Task<absl::StatusOr<TransferRead>> CancelOrTry(ApiContext& context, const Call& call) {
  const LedgerKey key{call.ledger, call.id};
  absl::StatusOr<TransferRead> read;
  if (!call.dry_run) {
    read = co_await context.node.Ask(&PaymentService::CancelTransaction, key, call.deadline);
    co_return read;
  }
  read = co_await context.node.Ask(&PaymentService::ReadTransaction, key, std::string(), call.deadline);
  if (read.ok() && read->result.state == TransactionState::kInDoubt)
    co_return absl::UnavailableError("the outcome for this id is not known yet");
  if (read.ok() ? read->result.state != TransactionState::kContended : !absl::IsNotFound(read.status()))
    co_return read;
  TransferRead cancelled;
  cancelled.transaction = {call.ledger, call.id, {}};
  cancelled.result.state = TransactionState::kCancelled;
  co_return cancelled;
}

/// A cancellation has no fields, so its body is empty or `{}`.
std::optional<HttpResponse> RefuseFields(ApiContext& context, const Call& call) {
  if (call.body.empty()) return std::nullopt;
  if (std::optional<HttpResponse> malformed = ReadJson(context, call)) return malformed;
  const JsonValue body = context.json.root();
  const BodyPath top;
  std::vector<FieldError> errors;
  if (!body.is_object()) {
    NotAnObject(top, &errors);
  } else if (body.begin() != body.end()) {
    BodyFields(&top, &errors).Unknown((*body.begin()).text());
  }
  if (errors.empty()) return std::nullopt;
  return RenderFieldErrors(std::move(errors), call.path);
}

/// Who may post and not read learns how it ended, and not what was recorded.
void KeepToOutcome(ApiContext& context, const Call& call, std::string* record) {
  if (call.permit.scopes().Has(Scope::kTransfersRead)) return;
  constexpr std::string_view kTold[] = {"id",           "status", "refusal",          "transaction_id",
                                        "committed_at", "shards", "refused_transfer", "ledger"};
  std::string outcome;
  {
    JsonFields to(&outcome);
    if (context.json.ParseRecord(*record).ok()) {
      const JsonValue whole = context.json.root();
      for (auto at = whole.begin(); at != whole.end(); ++at) {
        const std::string_view name = (*at).text();
        const JsonValue value = *++at;
        if (std::ranges::find(kTold, name) != std::end(kTold)) to.Json(name, value.raw());
        if (name == "transfers") to.Json(name, "[]");
      }
    }
  }
  *record = std::move(outcome);
}

}  // namespace

Task<HttpResponse> GetTransfer(ApiContext& context, Call call) {
  std::optional<std::string> id = TransactionOfTransfer(call.id);
  if (!id.has_value()) co_return NoSuchTransfer(call);
  std::variant<TransferRead, HttpResponse> read = co_await ReadRecord(context, call, *id);
  if (HttpResponse* problem = std::get_if<HttpResponse>(&read)) co_return std::move(*problem);
  const TransferRead& found = std::get<TransferRead>(read);
  HttpResponse response;
  if (found.transaction.transfers.empty()) {
    // No shard ever saw the body; the token of a 202 said how it ended (transactions.md rule 18).
    AppendOutcomeOf(&response.body, call.id, *id, found.result, call.ledger);
    co_return response;
  }
  std::optional<size_t> n = FindTransfer(found.transaction, call.id);
  if (!n.has_value()) co_return NoSuchLeg(call, found.transaction);
  AppendTransfer(&response.body, found, *n, call.permit.scopes());
  std::optional<HttpResponse> failed = co_await AddRequestedAnnotations(context, call, found, &response.body);
  if (failed.has_value()) co_return *std::move(failed);
  KeepToOutcome(context, call, &response.body);
  AddToken({&found.result, 1}, &response);
  co_return response;
}

Task<HttpResponse> GetTransaction(ApiContext& context, Call call) {
  if (!IsLongId(call.id)) co_return NoSuchTransfer(call);
  std::variant<TransferRead, HttpResponse> read = co_await ReadRecord(context, call, call.id);
  if (HttpResponse* problem = std::get_if<HttpResponse>(&read)) co_return std::move(*problem);
  const TransferRead& found = std::get<TransferRead>(read);
  HttpResponse response;
  AppendTransaction(&response.body, call.id, found, call.permit.scopes());
  AddOrderFields(&response.body, found);
  std::optional<HttpResponse> failed = co_await AddRequestedAnnotations(context, call, found, &response.body);
  if (failed.has_value()) co_return *std::move(failed);
  if (!found.totals.empty() && context.node.IsActive(Feature::kCorrections)) {
    const absl::StatusOr<RelatedPage> related = co_await ReadRelatedOf(context, call, found);
    // The transaction stays readable while its ledger's index is built, and with more follow-ups than a response can list.
    const bool is_left_out =
        absl::IsFailedPrecondition(related.status()) || absl::IsInvalidArgument(related.status());
    if (!related.ok() && !is_left_out)
      co_return ReadProblem(related.status(), ApiCode::kUnavailable, call.path);
    if (related.ok()) AddRelated(&response.body, found, related->transactions, related->payers);
  }
  KeepToOutcome(context, call, &response.body);
  AddToken({&found.result, 1}, &response);
  co_return response;
}

Task<HttpResponse> CancelId(ApiContext& context, Call call) {
  if (!IsLongId(call.id)) {
    co_return ProblemAt(
        ApiCode::kTransferNotFound, call.path,
        "this is not a valid request id. To cancel a leg of a transaction, use the transaction's id");
  }
  if (std::optional<HttpResponse> refused = RefuseFields(context, call)) co_return *std::move(refused);
  absl::StatusOr<TransferRead> read = co_await CancelOrTry(context, call);
  if (absl::IsCancelled(read.status())) co_return AbandonedProblem(call.path);
  // The archive is read only for an id that may have an outcome already, and a cancellation does not change that outcome.
  if (!read.ok() && (call.dry_run || CauseOf(read.status()) == Cause::kArchiveUnavailable))
    co_return ReadProblem(read.status(), ApiCode::kUnavailable, call.path);
  const TransactionState state = read.ok() ? read->result.state : TransactionState::kInDoubt;
  HttpResponse response;
  if (state != TransactionState::kCancelled && state != TransactionState::kCommitted &&
      state != TransactionState::kRefused) {
    response.status = 202;
    response.AddLocation(call.path.substr(0, call.path.rfind('/')));
    JsonFields(&response.body).Text("id", call.id).Text("status", "in_doubt");
    co_return response;
  }
  NameAssets(read->result, &read->transaction);
  const size_t transfers = read->transaction.transfers.size();
  if (call.route == RouteId::kCancelTransaction || transfers > 1) {
    AppendTransaction(&response.body, call.id, *read, call.permit.scopes());
  } else if (transfers == 1) {
    AppendTransfer(&response.body, *read, 0, call.permit.scopes());
  } else {
    AppendOutcomeOf(&response.body, call.id, call.id, read->result, call.ledger);
  }
  KeepToOutcome(context, call, &response.body);
  if (call.dry_run) {
    MarkDryRun(&response.body);
  } else {
    AddToken({&read->result, 1}, &response);
  }
  co_return response;
}

}  // namespace paxledger
