#include "api/middleware/approvals/forced_batches.h"

#include <algorithm>
#include <deque>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "api/middleware/approvals/stored_calls.h"
#include "api/v1/requests/batch_items.h"
#include "base/async/started.h"

namespace paxledger {
namespace {

constexpr size_t kEvaluatedAtOnce = 32;

bool HasEscapedName(std::string_view body) { return body.find("\\u00") != std::string_view::npos; }

Task<std::optional<HttpResponse>> Record(ApiContext& context, const Call& call, Digest body) {
  std::optional<HttpResponse> problem = RequireFeature(Feature::kAdvices, context, call);
  if (problem.has_value() || call.dry_run || !context.access_log.is_enabled()) co_return problem;
  const LoggedRequest logged = LoggedRequestOf(call, body);
  const absl::Status recorded = co_await context.access_log.Record(logged, call.deadline);
  if (!recorded.ok()) co_return ReadProblem(recorded, ApiCode::kUnavailable, call.path);
  co_return RejectEndedCredential(call);
}

ApprovalPolicy::Result Evaluate(ApiContext& context, const Transaction& item, ApprovalPolicy::Requester by) {
  return context.approval_policy.OfForce(item, std::move(by));
}

ApprovalPolicy::Result Evaluate(ApiContext& context, const FollowUpRequest& item,
                                ApprovalPolicy::Requester by) {
  return context.approval_policy.OfFollowUp(item, std::move(by));
}

void SetCeiling(const ApprovalJudgement& /*judged*/, Transaction* /*item*/) {}  // it states its amount
void SetCeiling(const ApprovalJudgement& judged, FollowUpRequest* item) { item->ceiling = judged.moves; }

struct BatchKind {
  std::string_view array;
  ApiCode not_found;
  const char* not_found_detail;
};

/// `numbers`: the items that may reach a threshold.
template <class Item>
Task<std::optional<HttpResponse>> RejectWaitingItems(ApiContext& context, const Call& call, BatchKind kind,
                                                     std::vector<size_t> numbers, ParsedBatch<Item>* batch) {
  if (numbers.empty()) co_return std::nullopt;
  std::vector<std::optional<FieldError>> errors(batch->items.size());
  absl::Status failure;
  for (size_t first = 0; first < numbers.size() && failure.ok(); first += kEvaluatedAtOnce) {
    std::deque<Started<absl::StatusOr<ApprovalJudgement>>> running;
    for (size_t k = first; k < std::min(numbers.size(), first + kEvaluatedAtOnce); ++k)
      running.push_back(Start(Evaluate(context, batch->items[numbers[k]], {call.permit, call.deadline})));
    for (size_t k = 0; k < running.size(); ++k) {
      const size_t i = numbers[first + k];
      const absl::StatusOr<ApprovalJudgement> judged = co_await running[k];
      if (absl::IsNotFound(judged.status())) {
        errors[i] = FieldError{kind.not_found, FieldPlace::kBody, "", kind.not_found_detail};
      } else if (!judged.ok()) {
        failure.Update(judged.status());
      } else if (!judged->ledgers.empty()) {
        errors[i] =
            FieldError{ApiCode::kApprovalNeeded, FieldPlace::kBody, "",
                       "needs the approval of another person, and its id is still free: send it on its own"};
      } else {
        SetCeiling(*judged, &batch->items[i]);
      }
    }
  }
  if (!failure.ok()) co_return ReadProblem(failure, ApiCode::kUnavailable, call.path);
  RejectItems(kind.array, std::move(errors), batch);
  co_return RejectEndedCredential(call);
}

}  // namespace

bool MayBeForced(std::string_view body) {
  return body.find("force") != std::string_view::npos || body.find("advice") != std::string_view::npos ||
         HasEscapedName(body);
}

Digest DigestIfForced(const Call& call) {
  const Scopes may = call.permit.scopes();
  if (!may.HasAny({Scope::kTransfersForce, Scope::kTransfersAdvice}) || !MayBeForced(call.body)) return {};
  return call.body.find("personal") != std::string::npos || HasEscapedName(call.body) ? Digest()
                                                                                      : Sha256(call.body);
}

Task<std::optional<HttpResponse>> SuperviseBatch(ApiContext& context, const Call& call, Digest body,
                                                 ParsedBatch<Transaction>* batch) {
  std::optional<HttpResponse> problem = co_await Record(context, call, body);
  if (problem.has_value() || !context.access_log.is_enabled()) co_return problem;
  std::set<std::string> ledgers = {call.ledger};
  for (const Transaction& item : batch->items) {
    const Transfer& transfer = item.transfers.front();
    for (const std::string* ledger : {&transfer.debit_ledger, &transfer.credit_ledger}) {
      if (transfer.extras->force && !ledger->empty()) ledgers.insert(*ledger);
    }
  }
  const absl::StatusOr<std::optional<Amount>> lowest =
      co_await context.approval_policy.LowestThreshold(std::move(ledgers), call.deadline);
  if (!lowest.ok()) co_return ReadProblem(lowest.status(), ApiCode::kUnavailable, call.path);
  std::vector<size_t> numbers;
  for (size_t i = 0; i < batch->items.size() && lowest->has_value(); ++i) {
    if (IsForced(batch->items[i]) && batch->items[i].transfers.front().amount >= *lowest)
      numbers.push_back(i);
  }
  const BatchKind kind{"transfers", ApiCode::kAccountNotFound, "neither of its accounts exists"};
  problem = co_await RejectWaitingItems(context, call, kind, std::move(numbers), batch);
  co_return problem;
}

Task<std::optional<HttpResponse>> SuperviseBatch(ApiContext& context, const Call& call, Digest body,
                                                 ParsedBatch<FollowUpRequest>* batch) {
  std::optional<HttpResponse> problem = co_await Record(context, call, body);
  if (problem.has_value() || !context.access_log.is_enabled()) co_return problem;
  // A hold can have an account in any ledger.
  const absl::StatusOr<bool> has_rules = co_await context.approvals.HasRules(call.deadline);
  if (!has_rules.ok()) co_return ReadProblem(has_rules.status(), ApiCode::kUnavailable, call.path);
  std::vector<size_t> numbers;
  for (size_t i = 0; i < batch->items.size() && *has_rules; ++i) {
    if (batch->items[i].may_force_amount()) numbers.push_back(i);
  }
  const BatchKind kind{"holds", ApiCode::kTransferNotFound, "its hold does not exist"};
  problem = co_await RejectWaitingItems(context, call, kind, std::move(numbers), batch);
  co_return problem;
}

}  // namespace paxledger
