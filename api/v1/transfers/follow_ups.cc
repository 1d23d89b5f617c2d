// Captures, voids, adjustments and refunds, of one transfer or of a whole transaction.
#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/middleware/authentication/disclosure.h"
#include "api/middleware/sandbox/sandbox.h"
#include "api/v1/requests/same_request.h"
#include "api/v1/responses/render_extras.h"
#include "api/v1/transfers/outcomes.h"
#include "base/json/canonical_json.h"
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
  if (std::optional<HttpResponse> refused = out->force ? RefuseForce(call) : std::nullopt) return refused;
  out->ledger = call.ledger;
  out->of = call.id;
  out->same_metadata = &SameMetadata;
  if (out->id.empty()) out->stem = context.ids.Uuid7(context.clock.WallMicros());
  const uint32_t level = LevelOf(*out);
  return level > 1 ? RefuseBelowLevel(level, context, call) : std::nullopt;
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
      last.id = TransactionPart(row->last);
  }
  if (last.id.empty()) co_return "";
  const auto capture_in = [&hold](const Transaction& one) {
    const auto found = std::ranges::find(one.transfers, hold, &Transfer::of);
    return found != one.transfers.end() && found->kind == TransferKind::kPost ? found->id : "";
  };
  const absl::StatusOr<TransferRead> ended_by =
      co_await context.node.Ask(&LedgerService::ReadTransaction, last, std::string(), deadline);
  if (std::string id = ended_by.ok() ? capture_in(ended_by->transaction) : ""; !id.empty()) co_return id;
  // The rest was voided, or has expired.
  SearchRequest follow_ups;
  follow_ups.ledger = ledger;
  follow_ups.filters.follows = hold;
  follow_ups.limit = limits::kPageItemsDefault;
  const absl::StatusOr<SearchPage> found =
      co_await context.node.Ask(&LedgerService::Search, follow_ups, deadline);
  for (size_t i = 0; found.ok() && i < found->transfers.size(); ++i) {
    if (std::string id = capture_in(found->transfers[i].of.transaction); !id.empty()) co_return id;
  }
  co_return "";
}

/// What was held when the request for a whole transaction was declined: of its total, or of the declined leg.
Amount HeldAtDecline(const TransferRead& record) {
  const Derivation& derived = *record.transaction.derived;
  const auto guard =
      std::ranges::find(derived.guards, record.transaction.transfers[record.result.transfer].of, &Guard::id);
  const bool by_leg = record.result.refusal == Outcome::kAmountExceedsPending &&
                      derived.request.find(R"("transfers":{)") != std::string::npos;
  return by_leg && guard != derived.guards.end() ? guard->left : derived.left;
}

/// What the hold has now; nullopt: that cannot be read.
Task<std::optional<Amount>> HeldNow(ApiContext& context, const Call& call) {
  const LedgerKey key{call.ledger, std::string(TransactionPart(call.id))};
  const absl::StatusOr<TransferRead> read =
      co_await context.node.Ask(&LedgerService::ReadTransaction, key, std::string(), call.deadline);
  for (size_t i = 0; read.ok() && i < read->follow_ups.size(); ++i) {
    const std::optional<FollowUp>& row = read->follow_ups[i];
    if (read->transaction.transfers[i].id == call.id && row.has_value()) co_return row->remaining;
  }
  co_return std::nullopt;
}

/// Gives a decline its reason in words, and returns the members that its problem document has besides.
Task<std::string> ExplainDecline(ApiContext& context, const Call& call, TransferRead* record) {
  TransactionResult& result = record->result;
  std::string members;
  if (result.state != TransactionState::kRefused || result.transfer >= record->transaction.transfers.size())
    co_return members;
  const std::string hold = record->transaction.transfers[result.transfer].of;
  if (result.refusal == Outcome::kHeldAsOne)
    result.reason = absl::StrCat(hold, " is held as one with other legs: send the request to /transactions/",
                                 ToAbsl(TransactionPart(hold)));
  if (!call.permit.scopes().Has(Scope::kTransfersRead)) co_return members;
  std::optional<Amount> held;
  if (record->transaction.derived.any() &&
      (result.refusal == Outcome::kUnexpectedAmount || result.refusal == Outcome::kAmountExceedsPending)) {
    held = HeldAtDecline(*record);
  } else if (result.refusal == Outcome::kUnexpectedAmount) {
    held = co_await HeldNow(context, call);
  } else if (result.refusal == Outcome::kNotPosted) {
    const std::string capture = co_await LastCapture(context, call.ledger, hold, call.deadline);
    if (capture.empty()) co_return members;
    JsonFields(&members).Text("posted_by", capture);
    result.reason = absl::StrCat(hold, " is a hold: refund its capture ", capture, " instead");
  }
  if (!held.has_value()) co_return members;
  JsonFields(&members).Amount("held", *held);
  result.reason =
      absl::StrCat(ToAbsl(KindOf(result.refusal).title), " (", WideAmount(*held).Text(), " is held)");
  co_return members;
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
    co_return ProblemAt(ApiCode::kTransferNotFound, call.path);
  FollowUpRequest request;
  std::optional<HttpResponse> refused = ReadFollowUpBody(context, call, route, &request);
  if (!refused.has_value() && !call.permit.covers_all())
    refused = co_await RefuseForeignOriginal(context, call, call.id);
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
  if (!done->ok()) co_return ExpansionProblem(done->status(), call);
  FollowUpResult& sent = **done;
  Executed executed;
  executed.transactions.push_back(std::move(sent.transaction));
  executed.results.push_back(std::move(sent.result));
  std::optional<Executed> settled = co_await SettleConflicts(context, std::move(executed), TermsOf(call));
  if (!settled.has_value()) co_return AbandonedProblem(call.path);
  TransferRead record{std::move(settled->transactions.front()),
                      std::move(settled->results.front()),
                      {},
                      std::move(sent.originals)};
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
