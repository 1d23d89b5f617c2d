#include "api/middleware/approvals/approved_requests.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "api/middleware/approvals/stored_calls.h"
#include "api/middleware/approvals/waiting.h"
#include "api/middleware/sandbox/sandbox.h"
#include "api/v1/common/stopped_ledgers.h"
#include "base/json/json_member.h"
#include "base/text/clipped.h"
#include "ledger/limits.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

std::string MemberOfBody(ApiContext& context, const Call& call, std::string_view name) {
  return context.json.Parse(call.body).ok() ? std::string(JsonMemberText(context.json.root(), name)) : "";
}

/// So that the call has one effect, however often it is done.
void Fix(ApiContext& context, const Approval& approval, Call* call) {
  PinVersion(approval.at_version, call);
  if (context.node.IsActive(Feature::kAdvices))
    call->approved_by = {Clipped(approval.decided.caller, limits::kAuthorBytesMax),
                         Clipped(approval.decided.person, limits::kAuthorBytesMax)};
  if (call->spec->Is(kPosts) && !HasRequestId(context, *call))
    call->idempotency_key = std::string(kApprovedIdPrefix) + approval.id;
}

/// In the new books its ids name other things.
Task<HttpResponse> RefuseAsEmptied(ApiContext&, Call call) {
  co_return ProblemAt(ApiCode::kPreconditionFailed, call.path,
                      "the sandbox was emptied after this request was submitted for approval");
}

/// Starts the approval that follows `outgrown`, or finds it if another node was first.
Task<absl::StatusOr<Approval>> AskAgain(ApiContext& context, const Approval& outgrown,
                                        const WaitingRequest& request, Approval next, Deadline deadline) {
  for (;;) {
    const absl::StatusOr<LatestApproval> latest =
        co_await context.approvals.FindLatest(next.digest, deadline);
    if (!latest.ok()) co_return latest.status();
    if (const std::optional<Approval>& found = latest->approval;
        found.has_value() && found->id != outgrown.id)
      co_return *found;
    const absl::StatusOr<bool> begun = co_await context.approvals.Begin(next, request, *latest, deadline);
    if (!begun.ok()) co_return begun.status();
  }
}

/// Limits a capture or refund to what the checker saw. If it would move more, the approval fails, and the result is the maker's response.
Task<std::optional<HttpResponse>> BindToAmounts(ApiContext& context, Approval* approval,
                                                const WaitingRequest& request, Call* call) {
  const absl::StatusOr<ApprovalJudgement> now =
      co_await JudgeWaiting(context, *call, ApprovalPolicy::Purpose::kApproved);
  if (!now.ok()) co_return InDoubtAt(approval->id, approval->Url());
  call->ceiling = now->moves;
  if (approval->amounts.Allow(now->moves.value_or(MovedAmounts{}), now->ledgers)) co_return std::nullopt;
  if (now->is_running) co_return InDoubtAt(approval->id, approval->Url());
  HttpResponse response = ProblemAt(
      ApiCode::kPreconditionFailed, call->path,
      "the request would now move more than the checker approved; nothing was booked. Send it again");
  const Approval::Ending ending = EndingOf(response);
  // The replacement stays with the checkers of this ledger.
  if (std::ranges::count(now->ledgers, approval->ledger) != 0) {
    const int64_t now_us = std::max(context.clock.WallMicros(), approval->asked.at_us + 1);
    Approval replacement = NewApproval(*call, request, *now, now_us);
    // The judgement's reason has the amount of its first ledger, which these checkers may not see.
    if (replacement.ledger != approval->ledger) replacement.reason = "it would move more than was approved";
    replacement.ledger = approval->ledger;
    const absl::StatusOr<Approval> next =
        co_await AskAgain(context, *approval, request, std::move(replacement), call->deadline);
    if (!next.ok()) co_return InDoubtAt(approval->id, approval->Url());
    if (next->ledger == approval->ledger) approval->replaced_by = next->id;
    response = ApprovalNeeded(*next, call->path, now_us);
  }
  const absl::Status recorded = co_await context.approvals.RecordEnding(approval, ending, call->deadline);
  recorded.IgnoreError();  // its status says whether it has ended
  co_return approval->status == ApprovalStatus::kFailed ? std::move(response)
                                                        : InDoubtAt(approval->id, approval->Url());
}

}  // namespace

bool HasRequestId(ApiContext& context, const Call& call) {
  return !call.idempotency_key.empty() ||
         (call.spec->Is(kPosts) && !MemberOfBody(context, call, "id").empty());
}

bool IsFinal(const HttpResponse& response) {
  return response.status != 202 && response.status != 429 && response.status < 500 &&
         !IsSuspensionProblem(response);
}

bool IsOfEmptiedBooks(const ApiContext& context, const WaitingRequest& request) {
  return request.generation != 0 && request.generation != context.ledgers.Generation(request.ledger);
}

Task<HttpResponse> CarryOut(ApiContext& context, Approval* approval, Deadline deadline) {
  absl::StatusOr<WaitingRequest> request = co_await context.approvals.LoadRequest(*approval, deadline);
  if (request.ok()) request->asker.scopes.Add(approval->later_scopes);
  std::optional<Call> call = request.ok() ? CallOf(*request) : std::nullopt;
  if (!call.has_value()) co_return InDoubtAt(approval->id, approval->Url());
  // An API server that has not met the ledger yet learns here which books it has.
  const absl::StatusOr<bool> known = co_await context.ledgers.Exists(request->ledger, deadline);
  if (!known.ok()) co_return InDoubtAt(approval->id, approval->Url());
  call->deadline = deadline;
  call->request_id = approval->id;
  Fix(context, *approval, &*call);
  const StatusRule rule = StatusRuleOf(*call->spec);
  GatedWrite write(context, *call);
  if (rule == StatusRule::kOnlyActive && write.needs_refresh()) {
    const absl::Status read = co_await context.statuses.Refresh(deadline);
    if (!read.ok()) co_return InDoubtAt(approval->id, approval->Url());
  }
  // In a suspended ledger it stays approved, and runs after the resume. In a deleted one it fails.
  if (const auto stop = FindStop(*context.write_gate, call->ledger, rule, call->permit)) {
    HttpResponse stopped = stop->At(call->path);
    if (!IsFinal(stopped)) co_return stopped;
    const absl::Status recorded =
        co_await context.approvals.RecordEnding(approval, EndingOf(stopped), deadline);
    recorded.IgnoreError();  // it is still due then
    co_return stopped;
  }
  if (FollowUpRouteOf(call->route).has_value() && !IsOfEmptiedBooks(context, *request)) {
    std::optional<HttpResponse> stopped = co_await BindToAmounts(context, approval, *request, &*call);
    if (stopped.has_value()) co_return *std::move(stopped);
  }
  const Handler handler = IsOfEmptiedBooks(context, *request) ? RefuseAsEmptied : call->spec->handler;
  HttpResponse response = co_await handler(context, *std::move(call));
  write.End(response);
  if (!IsFinal(response)) co_return response;
  const Approval::Ending ending = EndingOf(response);
  const absl::Status recorded = co_await context.approvals.RecordEnding(approval, ending, deadline);
  recorded.IgnoreError();  // it is still due then
  co_return response;
}

Task<HttpResponse> AnswerAgain(ApiContext& context, const Approval& approval, Call call) {
  if (call.route != RouteId::kPostKey && call.route != RouteId::kRotateKey) {
    Fix(context, approval, &call);
    const Handler handler = call.spec->handler;
    return handler(context, std::move(call));
  }
  // Done again, it could take a later change of the key back.
  if (call.route == RouteId::kPostKey) call.id = MemberOfBody(context, call, "name");
  return GetKey(context, std::move(call));
}

}  // namespace paxledger
