#include "api/middleware/approvals/approved_requests.h"

#include <optional>
#include <utility>
#include <vector>

#include "api/middleware/approvals/stored_calls.h"
#include "api/middleware/approvals/waiting.h"
#include "api/middleware/sandbox/sandbox.h"
#include "base/json/json_member.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

std::string MemberOfBody(ApiContext& context, const Call& call, std::string_view name) {
  return context.json.Parse(call.body).ok() ? std::string(JsonMemberText(context.json.root(), name)) : "";
}

/// So that the call has one effect, however often it is done.
void Fix(ApiContext& context, const Approval& approval, Call* call) {
  PinVersion(approval.at_version, call);
  if (call->spec->Is(kPosts) && call->idempotency_key.empty() && MemberOfBody(context, *call, "id").empty())
    call->idempotency_key = "approval-" + approval.id;
}

/// In the new books its ids name other things.
Task<HttpResponse> RefuseAsEmptied(ApiContext&, Call call) {
  co_return ProblemAt(ApiCode::kPreconditionFailed, call.path,
                      "the sandbox was emptied after this request was submitted for approval");
}

}  // namespace

bool IsFinal(const HttpResponse& response) {
  return response.status != 202 && response.status != 429 && response.status < 500;
}

bool IsOfEmptiedBooks(const ApiContext& context, const WaitingRequest& request) {
  return request.generation != 0 && request.generation != context.ledgers.Generation(request.ledger);
}

Task<HttpResponse> CarryOut(ApiContext& context, Approval* approval, Deadline deadline) {
  const absl::StatusOr<WaitingRequest> request = co_await context.approvals.LoadRequest(*approval, deadline);
  std::optional<Call> call = request.ok() ? CallOf(*request) : std::nullopt;
  if (!call.has_value()) co_return InDoubtAt(approval->id, approval->Url());
  // A door that has not met the ledger yet learns here which books it has.
  const absl::StatusOr<bool> known = co_await context.ledgers.Exists(request->ledger, deadline);
  if (!known.ok()) co_return InDoubtAt(approval->id, approval->Url());
  call->deadline = deadline;
  call->request_id = approval->id;
  Fix(context, *approval, &*call);
  const Handler handler = IsOfEmptiedBooks(context, *request) ? RefuseAsEmptied : call->spec->handler;
  HttpResponse response = co_await handler(context, *std::move(call));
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
