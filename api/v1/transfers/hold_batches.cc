// Captures and voids of many holds in one request.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/middleware/approvals/forced_batches.h"
#include "api/middleware/authentication/disclosure.h"
#include "api/v1/transfers/outcomes.h"
#include "base/json/canonical_json.h"
#include "base/json/json_member.h"
#include "base/status/cause.h"
#include "ledger/payments/follow_up_bodies.h"
#include "services/tracing/trace.h"

namespace paxledger {
namespace {

using HoldOutcomes = std::vector<absl::StatusOr<FollowUpResult>>;

/// Each item has its own error, also if the whole request failed.
Task<HoldOutcomes> SendHolds(ApiContext& context, const Call& call, HoldBatchRequest request) {
  const size_t count = request.items.size();
  const int64_t began_us = context.clock.MonotonicMicros();
  context.intake.Begin(count);
  absl::StatusOr<HoldBatchResult> batch =
      co_await context.node.Ask(&PaymentService::ResolveHolds, std::move(request), call.after, call.deadline);
  HoldOutcomes outcomes = batch.ok() ? std::move(batch->items) : HoldOutcomes(count, batch.status());
  const auto in_doubt = std::ranges::count_if(
      outcomes, [](const auto& one) { return one.ok() && one->result.state == TransactionState::kInDoubt; });
  context.intake.End(count, count - static_cast<size_t>(in_doubt), began_us, context.clock.MonotonicMicros());
  co_return outcomes;
}

/// Only a stopped ledger and a failure of the archive are passed on, because other problems can describe a ledger that the caller may not see.
/// Errors: kPermissionDenied  the hold has an account in a suspended ledger
///         kOutOfRange        the same for a deleted one
absl::Status HoldNotRead(ApiContext& context, const HttpResponse& problem) {
  const bool is_json = context.json.Parse(problem.body).ok();
  const std::string_view code = is_json ? JsonMemberText(context.json.root(), "code") : "";
  const std::string_view detail = is_json ? JsonMemberText(context.json.root(), "detail") : "";
  if (code == KindOf(ApiCode::kLedgerSuspended).code) return absl::PermissionDeniedError(ToAbsl(detail));
  if (code == KindOf(ApiCode::kLedgerDeleted).code) return absl::OutOfRangeError(ToAbsl(detail));
  if (code != "archive_unavailable") return absl::UnavailableError("the hold could not be read");
  return WithCause(absl::UnavailableError(ToAbsl(detail.substr(0, detail.rfind("; this attempt")))),
                   Cause::kArchiveUnavailable);
}

bool IsOfStoppedLedger(const absl::Status& status) {
  return absl::IsPermissionDenied(status) || absl::IsOutOfRange(status);
}

/// If the caller may not write to every ledger, holds across ledgers are checked one by one, and sent afterwards.
Task<HoldOutcomes> ResolvePermitted(ApiContext& context, const Call& call,
                                    const std::vector<FollowUpRequest>& items) {
  HoldBatchRequest own{call.ledger, items, MayLackOtherLedger(context, call)};
  HoldOutcomes outcomes = co_await SendHolds(context, call, std::move(own));
  HoldBatchRequest across{call.ledger, {}};
  std::vector<size_t> numbers;
  for (size_t i = 0; i < items.size(); ++i) {
    if (!absl::IsPermissionDenied(outcomes[i].status())) continue;
    const std::optional<HttpResponse> refused = co_await RefuseForeignOriginal(context, call, items[i].of);
    if (refused.has_value()) {
      outcomes[i] = refused->status == 404 ? absl::NotFoundError("") : HoldNotRead(context, *refused);
    } else {
      across.items.push_back(items[i]);
      numbers.push_back(i);
    }
  }
  if (numbers.empty()) co_return outcomes;
  HoldOutcomes later = co_await SendHolds(context, call, std::move(across));
  for (size_t k = 0; k < numbers.size(); ++k) outcomes[numbers[k]] = std::move(later[k]);
  co_return outcomes;
}

InvalidItem RejectedItem(size_t place, const FollowUpRequest& item, const absl::Status& status) {
  const std::string pointer = absl::StrCat("/holds/", place);
  if (IsOfStoppedLedger(status)) {
    const ApiCode code = absl::IsOutOfRange(status) ? ApiCode::kLedgerDeleted : ApiCode::kLedgerSuspended;
    return {place, item.id, {{code, FieldPlace::kBody, pointer, std::string(status.message())}}};
  }
  if (LacksAdviceScope(status))
    return {place,
            item.id,
            {{ApiCode::kForbidden, FieldPlace::kBody, pointer,
              "the hold is an advice, and the API key does not have the scope transfers:advice"}}};
  if (absl::IsNotFound(status))
    return {place,
            item.id,
            {{ApiCode::kTransferNotFound, FieldPlace::kBody, pointer,
              absl::StrCat("there is no transfer ", item.of)}}};
  return {place,
          item.id,
          {{ApiCode::kInvalidField, FieldPlace::kBody, absl::StrCat(pointer, "/", FieldOf(status)),
            std::string(status.message())}}};
}

FollowUpResult NotSent(const absl::Status& status) {
  FollowUpResult unsent;
  unsent.result.state =
      absl::IsResourceExhausted(status) ? TransactionState::kOverloaded : TransactionState::kUnavailable;
  unsent.result.Explain(
      absl::IsDeadlineExceeded(status) ? absl::DeadlineExceededError("the request timed out") : status);
  return unsent;
}

}  // namespace

Task<HttpResponse> PostHolds(ApiContext& context, Call call) {
  const Digest body = DigestIfForced(call);
  std::optional<ReadBatch<FollowUpRequest>> read =
      co_await ReadHoldItems(context, std::move(call.body), call.ledger);
  if (!read.has_value()) co_return AbandonedProblem(call.path);
  if (!read->malformed.ok())
    co_return ProblemAt(ApiCode::kMalformedRequest, call.path, std::string(read->malformed.message()));
  ParsedBatch<FollowUpRequest>& batch = read->batch;
  if (!batch.errors.empty()) co_return RenderFieldErrors(std::move(batch.errors), call.path);
  const Author author = AuthorOf(call);
  for (FollowUpRequest& item : batch.items) {
    if (std::optional<HttpResponse> refused = RefuseBeyondRights(item, call)) co_return *std::move(refused);
    item.same_metadata = &SameMetadata;
    item.author = author;
    item.may_change_advices = call.permit.scopes().Has(Scope::kTransfersAdvice);
  }
  if (std::ranges::any_of(batch.items, &FollowUpRequest::force)) {
    std::optional<HttpResponse> problem = co_await SuperviseBatch(context, call, body, &batch);
    if (problem.has_value()) co_return *std::move(problem);
  }
  if (batch.items.empty()) co_return RenderPostedBatch({}, {}, batch.invalid, call.path);
  NoteHandover(call.trace);
  HoldOutcomes outcomes = co_await ResolvePermitted(context, call, batch.items);
  const std::vector<size_t> places = PlacesOf(batch.items.size(), batch.invalid);
  std::vector<PostedItem> items;
  items.reserve(outcomes.size());
  std::vector<Transaction> transactions;
  transactions.reserve(outcomes.size());
  Executed executed;
  executed.results.reserve(outcomes.size());
  for (size_t i = 0; i < outcomes.size(); ++i) {
    const absl::Status& status = outcomes[i].status();
    if (absl::IsCancelled(status)) co_return AbandonedProblem(call.path);
    if (absl::IsNotFound(status) || absl::IsInvalidArgument(status) || IsOfStoppedLedger(status)) {
      batch.invalid.push_back(RejectedItem(places[i], batch.items[i], status));
      continue;
    }
    FollowUpResult outcome = status.ok() ? *std::move(outcomes[i]) : NotSent(status);
    if (!call.permit.scopes().Has(Scope::kTransfersRead)) outcome.result.moved = 0;
    items.push_back({batch.items[i].id, batch.items[i].kind});
    transactions.push_back(std::move(outcome.transaction));
    executed.results.push_back(std::move(outcome.result));
  }
  executed.transactions = std::move(transactions);
  std::ranges::sort(batch.invalid, {}, &InvalidItem::index);
  std::optional<Executed> settled = co_await SettleConflicts(context, std::move(executed), TermsOf(call));
  if (!settled.has_value()) co_return AbandonedProblem(call.path);
  NoteBatch(call.trace, settled->results);
  co_return RenderExecutedBatch(call, "holds", std::move(items), batch.invalid, *settled);
}

}  // namespace paxledger
