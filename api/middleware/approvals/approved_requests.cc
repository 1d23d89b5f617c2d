#include "api/middleware/approvals/approved_requests.h"

#include <optional>
#include <utility>
#include <vector>

#include "api/middleware/approvals/access_journal.h"
#include "api/middleware/approvals/approval_rows.h"
#include "api/middleware/approvals/waiting.h"
#include "api/middleware/sandbox/sandbox.h"
#include "api/v1/common/routes.h"
#include "base/log.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

constexpr int64_t kRoundUs = 2'000'000;
// The door that took the approval has so long to finish it by itself.
constexpr int64_t kGraceUs = 3'000'000;

std::string MemberOfBody(ApiContext& context, const Call& call, std::string_view name) {
  return context.json.Parse(call.body).ok() ? std::string(JsonMemberText(context.json.root(), name)) : "";
}

/// So that the call has one effect, however often it is done.
void Fix(ApiContext& context, const Approval& approval, Call* call) {
  PinVersion(approval.at_version, call);
  const bool refunds =
      call->route == RouteId::kReverseTransfer || call->route == RouteId::kReverseTransaction;
  if (refunds && call->idempotency_key.empty() && MemberOfBody(context, *call, "id").empty())
    call->idempotency_key = "approval-" + approval.id;
}

/// In the new books its ids name other things.
Task<HttpResponse> RefuseAsEmptied(ApiContext&, Call call) {
  co_return ProblemAt(ApiCode::kPreconditionFailed, call.path,
                      "the sandbox was emptied after this request was submitted for approval");
}

bool IsFinal(const HttpResponse& response) {
  return response.status != 202 && response.status != 429 && response.status < 500;
}

Task<absl::Status> Record(ApiContext& context, Approval* approval, Approval::Ending ending,
                          Deadline deadline) {
  Approval ended = *approval;
  ended.status = ending.status < 400 ? ApprovalStatus::kDone : ApprovalStatus::kFailed;
  ended.ending = std::move(ending);
  const absl::StatusOr<bool> written = co_await WriteApproval(context, &ended, deadline);
  if (!written.ok()) co_return written.status();
  if (!*written) {
    const LedgerKey key{ended.ledger, ended.id};
    absl::StatusOr<Approval> by_another = co_await ReadApproval(context, key, deadline);
    if (!by_another.ok()) co_return by_another.status();
    ended = *std::move(by_another);
  }
  *approval = std::move(ended);
  if (approval->status == ApprovalStatus::kApproved) co_return absl::OkStatus();
  absl::Status removed = co_await RemoveDue(context, *approval, deadline);
  co_return removed;
}

Task<absl::Status> Finish(ApiContext& context, DueApproval due) {
  const Deadline deadline{context.clock.MonotonicMicros() + limits::kRequestTimeoutDefaultUs};
  absl::StatusOr<Approval> approval = co_await ReadApproval(context, due.key, deadline);
  if (!approval.ok()) co_return approval.status();
  if (approval->status == ApprovalStatus::kApproved) {
    const HttpResponse response = co_await CarryOut(context, &*approval, deadline);
    if (IsFinal(response))
      Log(LogLevel::kInfo, "access", "this node completed an interrupted approved request")
          .With("approval", approval->Url());
    co_return absl::OkStatus();
  }
  if (approval->version == due.version) {
    // Its approval may still be on its way, and nobody would know that it is due.
    ++approval->fences;
    const absl::StatusOr<bool> fenced = co_await WriteApproval(context, &*approval, deadline);
    if (!fenced.value_or(false)) co_return fenced.status();
  }
  absl::Status removed = co_await RemoveDue(context, *approval, deadline);
  co_return removed;
}

}  // namespace

bool IsOfEmptiedBooks(const ApiContext& context, const WaitingRequest& request) {
  return request.generation != 0 && request.generation != KnownGeneration(context, request.ledger);
}

Task<HttpResponse> CarryOut(ApiContext& context, Approval* approval, Deadline deadline) {
  const absl::StatusOr<WaitingRequest> request = co_await LoadRequest(context, *approval, deadline);
  std::optional<Call> call = request.ok() ? request->ToCall(Routes()) : std::nullopt;
  if (!call.has_value()) co_return InDoubtAt(approval->id, approval->Url());
  // A door that has not met the ledger yet learns here which books it has.
  const absl::StatusOr<bool> known = co_await KnowsLedger(context, request->ledger, deadline);
  if (!known.ok()) co_return InDoubtAt(approval->id, approval->Url());
  call->deadline = deadline;
  call->request_id = approval->id;
  Fix(context, *approval, &*call);
  const Handler handler = IsOfEmptiedBooks(context, *request) ? RefuseAsEmptied : call->spec->handler;
  HttpResponse response = co_await handler(context, *std::move(call));
  if (!IsFinal(response)) co_return response;
  const Approval::Ending ending = Approval::Ending::Of(response);
  const absl::Status recorded = co_await Record(context, approval, ending, deadline);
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

Task<int64_t> FinishApprovals(ApiContext& context) {
  if (!Supervises(context)) co_return kRoundUs;
  const Deadline deadline{context.clock.MonotonicMicros() + kRoundUs};
  const absl::StatusOr<std::vector<DueApproval>> all = co_await PeekDue(context, deadline);
  if (!all.ok()) co_return kRoundUs;
  for (const DueApproval& due : *all) {
    if (context.clock.WallMicros() < due.since_us + kGraceUs) continue;
    const absl::Status finished = co_await Finish(context, due);
    if (absl::IsCancelled(finished)) break;
  }
  co_return kRoundUs;
}

}  // namespace paxledger
