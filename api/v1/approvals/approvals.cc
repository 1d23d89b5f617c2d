// What the second person does: looks, and approves or declines.
#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/middleware/approvals/approved_requests.h"
#include "api/middleware/approvals/stored_calls.h"
#include "api/middleware/approvals/waiting.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/kept_query.h"
#include "api/v1/common/query.h"
#include "api/v1/common/stopped_ledgers.h"
#include "api/v1/requests/body_fields.h"
#include "api/v1/responses/render.h"
#include "base/json/json_fields.h"
#include "base/text/fields.h"
#include "cluster/limits.h"

namespace paxledger {
namespace {

constexpr int kTries = 8;  // against others who decide the same

struct Ruling {
  std::string digest;
  std::string remark;
};

template <class Body>
std::optional<HttpResponse> ReadRuling(ApiContext& context, const Call& call, Ruling* ruling) {
  Body body;
  std::optional<HttpResponse> invalid = ReadBody(context, call, &body);
  *ruling = {body.digest.value_or(""), body.remark.value_or("")};
  return invalid;
}

HttpResponse Show(const ApiContext& context, const Call& call, const Approval& approval,
                  const WaitingRequest* request = nullptr) {
  HttpResponse response;
  approval.AppendTo(&response.body, context.clock.WallMicros(), request, call.permit);
  return response;
}

HttpResponse Forbidden(const Call& call, std::string_view why) {
  return ProblemAt(ApiCode::kForbidden, call.path,
                   absl::StrCat(ToAbsl(why), ". The approval is still pending"));
}

/// `now`: the maker's permissions; without a principal if its credential has ended.
std::optional<HttpResponse> RefuseAsker(const Call& call, const WaitingRequest& request, const Permit& now) {
  const Principal* approver = call.permit.principal.get();
  const Principal* asker = now.principal.get();
  if (approver == nullptr || approver->person == request.asker.person ||
      (asker != nullptr && approver->person == asker->person))
    return Forbidden(call, "the request must be approved by a different person from the one who made it");
  if (asker == nullptr || !now.scopes().HasAll(request.asker.scopes) ||
      !LedgersInclude(asker->ledgers, request.asker.ledgers))
    return Forbidden(call,
                     "the requester no longer has the permissions that they made the request with, so it can "
                     "only be declined");
  return std::nullopt;
}

/// Makes the approval ready to be written as approved, and due; an answer says why it cannot be.
Task<std::optional<HttpResponse>> Prepare(ApiContext& context, const Call& call, Approval* approval) {
  absl::StatusOr<WaitingRequest> request = co_await context.approvals.LoadRequest(*approval, call.deadline);
  if (!request.ok()) co_return ReadProblem(request.status(), ApiCode::kApprovalNotFound, call.path);
  const auto keys =
      co_await context.access.Read(call.deadline);  // so that a key that was just revoked is known to be
  if (!keys.ok()) co_return ReadProblem(keys.status(), ApiCode::kApprovalNotFound, call.path);
  if (std::optional<HttpResponse> ended = RejectEndedCredential(call)) co_return ended;
  const Permit maker = context.authenticator.Recall(request->reference).value_or(Permit());
  if (std::optional<HttpResponse> refused = RefuseAsker(call, *request, maker)) co_return refused;
  approval->later_scopes = maker.scopes().Within(WaitingRequest::kLaterScopes);
  request->asker.scopes.Add(approval->later_scopes);
  std::optional<Call> asked = CallOf(*request);
  if (!asked.has_value())
    co_return ProblemAt(ApiCode::kUnavailable, call.path,
                        "this node does not support the type of request that is waiting for approval. Retry "
                        "at another endpoint");
  const absl::StatusOr<bool> known = co_await context.ledgers.Exists(request->ledger, call.deadline);
  if (!known.ok()) co_return ReadProblem(known.status(), ApiCode::kLedgerNotFound, call.path);
  asked->deadline = call.deadline;
  if (const auto stop =
          FindStop(*context.write_gate, asked->ledger, StatusRuleOf(*asked->spec), asked->permit))
    co_return stop->At(call.path);

  // Again, since more ledgers may have rules by now, and the account or the rules another version.
  absl::StatusOr<ApprovalJudgement> waiting = ApprovalJudgement{};
  if (!IsOfEmptiedBooks(context, *request))
    waiting = co_await JudgeWaiting(context, *asked, ApprovalPolicy::Purpose::kTrial);
  if (!waiting.ok()) co_return ReadProblem(waiting.status(), ApiCode::kNotFound, call.path);
  for (const std::string& ledger : waiting->ledgers) {
    if (!call.permit.Covers(ledger))
      co_return Forbidden(call,
                          "the approver needs permission to approve in every ledger whose rules require this "
                          "approval. Ask a checker who has access to all of them");
  }
  approval->at_version = waiting->version;
  if (call.dry_run) co_return std::nullopt;
  DueApproval due{{approval->ledger, approval->id}, approval->version, context.clock.WallMicros()};
  const absl::StatusOr<bool> added = co_await context.approvals.AddDue(std::move(due), call.deadline);
  if (!added.ok()) co_return ReadProblem(added.status(), ApiCode::kApprovalNotFound, call.path);
  if (!*added)
    co_return ProblemAt(
        ApiCode::kUnavailable, call.path,
        "too many approved requests of this ledger are running; this attempt did not approve the request. "
        "Retry the same request");
  co_return std::nullopt;
}

/// Of one that is not pending. Who decided it may say the same again.
Task<HttpResponse> AnswerDecided(ApiContext& context, const Call& call, Approval approval) {
  const int64_t now_us = context.clock.WallMicros();
  const ApprovalStatus status = approval.StatusAt(now_us);
  const bool says_same = (status == ApprovalStatus::kDeclined) == (call.route == RouteId::kDecline);
  if (status == ApprovalStatus::kExpired)
    co_return ApprovalProblem(approval, ApiCode::kApprovalDecided,
                              "the approval has expired: the original request must be sent again", call.path,
                              now_us);
  if (!says_same || !approval.decided.IsOfSameCaller(Approval::Act::Of(call.permit, now_us, "")))
    co_return ApprovalProblem(
        approval, ApiCode::kApprovalDecided,
        absl::StrCat(approval.decided.person,
                     status == ApprovalStatus::kDeclined ? " already declined" : " already approved",
                     " this request"),
        call.path, now_us);
  if (status == ApprovalStatus::kApproved && !call.dry_run) {
    const HttpResponse for_the_asker = co_await CarryOut(context, &approval, call.deadline);
    if (approval.status == ApprovalStatus::kApproved) co_return InDoubtAt(approval.id, approval.Url());
  }
  co_return Show(context, call, approval);
}

/// nullopt: somebody else wrote the approval in between.
Task<std::optional<HttpResponse>> TryToDecide(ApiContext& context, const Call& call, const Ruling& ruling) {
  const LedgerKey key{call.ledger, call.id};
  absl::StatusOr<Approval> approval = co_await context.approvals.Read(key, call.deadline);
  if (!approval.ok()) co_return ReadProblem(approval.status(), ApiCode::kApprovalNotFound, call.path);
  if (!ruling.digest.empty() && ruling.digest != approval->digest)
    co_return ProblemAt(
        ApiCode::kPreconditionFailed, call.path,
        "the digest does not match this approval; this attempt decided nothing. Read the approval again");
  const int64_t now_us = context.clock.WallMicros();
  if (approval->StatusAt(now_us) == ApprovalStatus::kPending) {
    const bool approves = call.route == RouteId::kApprove;
    std::optional<HttpResponse> refused;
    if (approves) refused = co_await Prepare(context, call, &*approval);
    if (refused.has_value()) co_return refused;
    approval->status = approves ? ApprovalStatus::kApproved : ApprovalStatus::kDeclined;
    approval->decided = Approval::Act::Of(call.permit, now_us, ruling.remark);
    if (call.dry_run) co_return Show(context, call, *approval);
    const absl::StatusOr<bool> written = co_await context.approvals.Write(&*approval, call.deadline);
    if (!written.ok()) co_return InDoubtAt(approval->id, approval->Url());
    if (!*written) co_return std::nullopt;
  }
  HttpResponse response = co_await AnswerDecided(context, call, *std::move(approval));
  co_return response;
}

}  // namespace

Task<HttpResponse> GetApprovals(ApiContext& context, Call call) {
  std::vector<FieldError> errors;
  const LedgerKey after{call.ledger, ResumeQuery(call, &errors)};
  if (after.id.size() > Approval::kIdBytes) errors.push_back(WrongCursor());
  const size_t limit = ReadLimit(call, &errors);
  const std::string* name = call.Parameter("status");
  const std::optional<ApprovalStatus> status = name == nullptr ? std::nullopt : ApprovalStatusNamed(*name);
  if (name != nullptr && !status.has_value())
    errors.push_back(
        WrongParameter("status", "must be pending, approved, done, failed, declined or expired"));
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  absl::StatusOr<ApprovalPage> page = co_await context.approvals.List(after, limit, call.deadline);
  if (!page.ok()) co_return ReadProblem(page.status(), ApiCode::kLedgerNotFound, call.path);
  std::vector<Approval>& approvals = page->approvals;
  const int64_t now_us = context.clock.WallMicros();
  const bool has_more = page->has_more && !approvals.empty() &&
                        (status != ApprovalStatus::kPending || now_us < approvals.back().expires_us());
  const std::string cursor = has_more ? KeptCursor(call, approvals.back().id) : "";
  if (status.has_value())
    std::erase_if(approvals, [&](const Approval& one) { return one.StatusAt(now_us) != status; });
  HttpResponse response;
  JsonFields(&response.body)
      .List("data", approvals,
            [&](const Approval& one, std::string* out) { one.AppendTo(out, now_us, nullptr, call.permit); })
      .Flag("has_more", has_more)
      .TextOrNull("next_cursor", cursor);
  co_return response;
}

Task<HttpResponse> GetApproval(ApiContext& context, Call call) {
  const LedgerKey key{call.ledger, call.id};
  const absl::StatusOr<Approval> approval = co_await context.approvals.Read(key, call.deadline);
  if (!approval.ok()) co_return ReadProblem(approval.status(), ApiCode::kApprovalNotFound, call.path);
  const absl::StatusOr<WaitingRequest> request =
      co_await context.approvals.LoadRequest(*approval, call.deadline);
  if (!request.ok()) co_return ReadProblem(request.status(), ApiCode::kApprovalNotFound, call.path);
  co_return Show(context, call, *approval, &*request);
}

Task<HttpResponse> DecideApproval(ApiContext& context, Call call) {
  if (call.body.empty()) call.body = "{}";
  Ruling ruling;
  std::optional<HttpResponse> invalid = call.route == RouteId::kApprove
                                            ? ReadRuling<ApproveBody>(context, call, &ruling)
                                            : ReadRuling<DeclineBody>(context, call, &ruling);
  if (invalid.has_value()) co_return *std::move(invalid);
  for (int i = 0; i < kTries; ++i) {
    std::optional<HttpResponse> response = co_await TryToDecide(context, call, ruling);
    if (!response.has_value()) continue;
    if (call.dry_run && response->status == 200) MarkDryRun(&response->body);
    co_return *std::move(response);
  }
  co_return ProblemAt(ApiCode::kContended, call.path);
}

}  // namespace paxledger
