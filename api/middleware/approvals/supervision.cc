// What stands before the handlers of calls that correct, administer or take data out: first the note, then four eyes.
#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/http/wire/limits.h"
#include "api/middleware/approvals/approved_requests.h"
#include "api/middleware/approvals/forced_batches.h"
#include "api/middleware/approvals/stored_calls.h"
#include "api/middleware/approvals/waiting.h"
#include "api/middleware/authentication/disclosure.h"
#include "api/middleware/sandbox/sandbox.h"
#include "api/v1/common/handlers.h"
#include "base/async/started.h"
#include "base/json/json_member.h"
#include "base/text/fields.h"
#include "ledger/limits.h"

namespace paxledger {
namespace {

constexpr int kTries = 8;  // against others who change the same thing, or send the same request
constexpr size_t kPendingOfPersonMax = 100;  // in one ledger

bool BodyNames(ApiContext& context, const Call& call, std::initializer_list<std::string_view> names) {
  if (!context.json.Parse(call.body).ok()) return false;
  return std::ranges::any_of(
      names, [&](std::string_view name) { return JsonMember(context.json.root(), name).has_value(); });
}

/// Routes that are supervised only for a proposal, or a request with `force` or `advice`.
bool MayForce(RouteId route) {
  using enum RouteId;
  return route == kPostTransfer || route == kPostTransaction || route == kPostHold ||
         route == kCaptureTransaction;
}

/// Whether `holds` is true of the member `name` of the body or of one of its legs.
bool AnyLegHas(ApiContext& context, const Call& call, std::string_view name, bool (*holds)(JsonValue)) {
  if (!context.json.Parse(call.body).ok()) return false;
  const auto has = [&](JsonValue object) {
    const std::optional<JsonValue> member = JsonMember(object, name);
    return member.has_value() && holds(*member);
  };
  if (has(context.json.root())) return true;
  const std::optional<JsonValue> legs = JsonMember(context.json.root(), "transfers");
  if (!legs.has_value() || !legs->is_array()) return false;
  for (const JsonValue leg : *legs) {
    if (has(leg)) return true;
  }
  return false;
}

bool HasPersonalData(ApiContext& context, const Call& call) {
  return (call.route == RouteId::kChangeAccount || MayForce(call.route)) &&
         AnyLegHas(context, call, "personal", [](JsonValue) { return true; });
}

/// Empty if the request books no transaction, or does not give it a valid id.
std::string RequestedTransactionId(ApiContext& context, const Call& call) {
  if (!MayForce(call.route) && !FollowUpRouteOf(call.route).has_value()) return "";
  std::string_view id = call.idempotency_key;
  if (id.empty() && context.json.Parse(call.body).ok()) id = JsonMemberText(context.json.root(), "id");
  return IsLongId(id) ? std::string(id) : "";
}

/// Nothing is noted and nothing waits for a payment without `force`, or for a change of only the metadata of an account.
bool IsHarmless(ApiContext& context, const Call& call) {
  const auto is_true = [](JsonValue flag) { return flag.kind() == JsonKind::kTrue; };
  if (MayForce(call.route))
    return !IsProposal(call) && !AnyLegHas(context, call, "force", is_true) &&
           !AnyLegHas(context, call, "advice", is_true);
  return call.route == RouteId::kChangeAccount &&
         !BodyNames(context, call, {"limit", "overdraft", "spending", "frozen", "status"});
}

std::optional<HttpResponse> RefuseToKeep(ApiContext& context, const Call& call) {
  if (call.body.size() > limits::kTransactionBytesMax)
    return ProblemAt(ApiCode::kBodyTooLarge, call.path,
                     absl::StrCat("a request that needs approval can have at most ",
                                  limits::kTransactionBytesMax, " bytes"));
  if (!HasPersonalData(context, call)) return std::nullopt;
  return RenderFieldErrors(
      {FieldError{ApiCode::kInvalidField, FieldPlace::kBody, "/personal",
                  "is not allowed in a request that needs approval, because such requests are stored "
                  "unencrypted. Send the personal data in a separate request"}},
      call.path);
}

/// Whether the same request begins a new approval now.
bool IsSpent(const Approval& approval, const ApprovalJudgement& waiting, bool is_new_follow_up,
             int64_t now_us) {
  if (approval.reported) return true;
  switch (approval.status) {
    case ApprovalStatus::kApproved:
      return false;
    case ApprovalStatus::kDone:
      // It waits, so it would change something: what it did was undone since.
      if (waiting.version > approval.at_version || is_new_follow_up) return true;
      break;
    case ApprovalStatus::kPending:
    case ApprovalStatus::kFailed:
    case ApprovalStatus::kDeclined:
    case ApprovalStatus::kExpired:
      break;
  }
  return now_us >= approval.expires_us();
}

/// Whether a capture or refund would book something, although the equal request of `done` has run. That may have ended only after the
/// call was evaluated, so it is evaluated again.
Task<absl::StatusOr<bool>> IsNewFollowUp(ApiContext& context, const Call& call,
                                         const std::optional<Approval>& done) {
  if (!done.has_value() || done->status != ApprovalStatus::kDone || !FollowUpRouteOf(call.route).has_value())
    co_return false;
  const absl::StatusOr<ApprovalJudgement> again =
      co_await JudgeWaiting(context, call, ApprovalPolicy::Purpose::kTrial);
  if (!again.ok()) co_return again.status();
  co_return !again->ledgers.empty();
}

HttpResponse ApprovedButFailed(const Approval& approval, const Call& call, std::string_view advice,
                               int64_t now_us) {
  const Approval::Ending& ending = approval.ending;
  std::string detail = absl::StrCat("this request was approved, and failed when it ran: ",
                                    ending.detail.empty() ? ending.title : ending.detail,
                                    ". To request approval again, ", ToAbsl(advice));
  return ApprovalProblem(
      approval, {{ending.code, ending.status, ending.title}, std::move(detail), call.path, {}}, now_us);
}

Task<HttpResponse> AnswerBy(ApiContext& context, Approval approval, Call call) {
  const int64_t now_us = context.clock.WallMicros();
  const bool has_id = HasRequestId(context, call);
  HttpResponse response;
  if (approval.status == ApprovalStatus::kApproved) {
    response = co_await CarryOut(context, &approval, call.deadline);
    // Any node will carry out an approved request later, so this failure does not mean that nothing happens.
    if (response.status == 503 || response.status == 429) response = UnknownOutcome(call.path);
  } else if (approval.status == ApprovalStatus::kDone) {
    response = co_await AnswerAgain(context, approval, call);
  } else if (approval.status == ApprovalStatus::kFailed) {
    response = ApprovedButFailed(approval, call,
                                 has_id ? "use a new id or Idempotency-Key" : "send it once more", now_us);
  } else if (approval.status == ApprovalStatus::kDeclined) {
    const std::string& remark = approval.decided.remark;
    response = ApprovalProblem(
        approval, ApiCode::kApprovalDecided,
        absl::StrCat(approval.decided.person, " declined this request", remark.empty() ? "" : ": ", remark,
                     "; to request approval again, use a new id or Idempotency-Key"),
        call.path, now_us);
  } else {
    response = ApprovalNeeded(approval, call.path, now_us);
  }
  // Without an id, only the first repetition asks for the outcome. The next is a new request.
  const bool can_recur = approval.status == ApprovalStatus::kFailed ||
                         (approval.status == ApprovalStatus::kDone && call.spec->Is(kPosts) &&
                          !FollowUpRouteOf(call.route).has_value());
  if (can_recur && !has_id && IsFinal(response)) {
    approval.reported = true;
    const absl::StatusOr<bool> written = co_await context.approvals.Write(&approval, call.deadline);
    written.IgnoreError();  // the outcome is then reported once more
  }
  co_return response;
}

Task<HttpResponse> LetWait(ApiContext& context, Call call, ApprovalJudgement waiting) {
  if (std::optional<HttpResponse> refused = RefuseToKeep(context, call)) co_return *std::move(refused);
  WaitingRequest request = WaitingRequestOf(call);
  // The rules outlast an emptying.
  if (call.route != RouteId::kPutFourEyes) request.generation = context.ledgers.Generation(call.ledger);
  const Approval next = NewApproval(call, request, waiting, context.clock.WallMicros());
  // Once an approval may be stored, somebody can approve it, and the request then takes effect.
  bool may_be_stored = false;
  const auto failed = [&](const absl::Status& status) {
    return may_be_stored ? UnknownOutcome(call.path) : ReadProblem(status, ApiCode::kUnavailable, call.path);
  };
  for (int i = 0; i < kTries; ++i) {
    const absl::StatusOr<LatestApproval> latest =
        co_await context.approvals.FindLatest(next.digest, call.deadline);
    if (!latest.ok()) co_return failed(latest.status());
    const std::optional<Approval>& found = latest->approval;
    const absl::StatusOr<bool> is_new = co_await IsNewFollowUp(context, call, found);
    if (!is_new.ok()) co_return failed(is_new.status());
    if (found.has_value() && !IsSpent(*found, waiting, *is_new, next.asked.at_us)) {
      HttpResponse response = co_await AnswerBy(context, *found, std::move(call));
      co_return response;
    }
    const absl::StatusOr<size_t> pending = co_await context.approvals.CountPending(next, call.deadline);
    if (!pending.ok()) co_return failed(pending.status());
    if (*pending >= kPendingOfPersonMax)
      co_return ProblemAt(
          ApiCode::kLimitReached, call.path,
          absl::StrCat(
              kPendingOfPersonMax,
              " requests from this person are already waiting for approval; this attempt had no effect"));
    const absl::StatusOr<bool> begun =
        co_await context.approvals.Begin(next, request, *latest, call.deadline);
    if (!begun.ok()) co_return UnknownOutcome(call.path);
    may_be_stored = may_be_stored || *begun;
  }
  co_return may_be_stored ? UnknownOutcome(call.path) : ProblemAt(ApiCode::kContended, call.path);
}

Task<HttpResponse> UnderFourEyes(ApiContext& context, Call call) {
  for (int i = 0; i < kTries; ++i) {
    absl::StatusOr<ApprovalJudgement> waiting =
        co_await JudgeWaiting(context, call, ApprovalPolicy::Purpose::kRequest);
    if (std::optional<HttpResponse> ended = RejectEndedCredential(call)) co_return *std::move(ended);
    if (!waiting.ok()) co_return JudgementProblem(waiting.status(), call);
    if (!waiting->ledgers.empty()) {
      HttpResponse response = co_await LetWait(context, std::move(call), *std::move(waiting));
      co_return response;
    }
    Call pinned = call;
    PinVersion(waiting->version, &pinned);
    pinned.ceiling = waiting->moves;
    HttpResponse response = co_await call.spec->handler(context, std::move(pinned));
    const bool is_outrun =
        response.status == 412 && waiting->version.has_value() && !call.if_match.has_value();
    const bool may_have_grown = waiting->moves.has_value() && FollowUpRouteOf(call.route).has_value() &&
                                EndingOf(response).code == KindOf(ApiCode::kContended).code &&
                                !call.deadline.Passed(context.clock.MonotonicMicros());
    if (!is_outrun && !may_have_grown) co_return response;
  }
  co_return ProblemAt(
      ApiCode::kContended, call.path,
      "concurrent requests kept changing the same resource; this attempt had no effect. Retry the request");
}

/// It only reads, so it can run while the access journal is written. A refund that no rule concerns then takes two round trips.
Task<bool> MayNeedApproval(ApiContext& context, const Call& call) {
  if (!call.spec->Is(kMayNeedApproval)) co_return false;
  if (!FollowUpRouteOf(call.route).has_value()) co_return true;
  const absl::StatusOr<ApprovalJudgement> tried =
      co_await JudgeWaiting(context, call, ApprovalPolicy::Purpose::kTrial);
  co_return !tried.ok() || !tried->ledgers.empty() || tried->moves.has_value();
}

/// The response of a dry run, which also says if the request would wait for approval.
Task<HttpResponse> TryUnderRules(ApiContext& context, Call call) {
  HttpResponse response = co_await call.spec->handler(context, call);
  if (response.status >= 300 && response.status != 422) co_return response;
  const absl::StatusOr<ApprovalJudgement> waiting =
      co_await JudgeWaiting(context, call, ApprovalPolicy::Purpose::kTrial);
  if (!waiting.ok()) co_return JudgementProblem(waiting.status(), call);
  if (waiting->ledgers.empty()) co_return response;
  std::string members;
  {
    JsonFields outer(&members);
    JsonFields to(outer.Value("approval_needed"));
    to.Text("ledger", waiting->ledgers.front());
    if (!waiting->moves.has_value() || call.permit.scopes().Has(Scope::kTransfersRead)) {
      to.Text("reason", waiting->reason);
      ApprovedAmounts(waiting->moves.value_or(MovedAmounts{}), waiting->ledgers)
          .AddTo(to, [&call](std::string_view one) { return call.permit.Covers(one); });
    }
  }
  AddMembers(&response.body, members);
  co_return response;
}

}  // namespace

bool IsSupervised(const Call& call) {
  using enum RouteId;
  const RouteSpec& spec = *call.spec;
  if (call.dry_run && !spec.Is(kMayNeedApproval)) return false;
  if (MayForce(call.route))
    return IsProposal(call) || MayBeForced(call.body);  // most payments are not parsed twice
  if (spec.method == "GET")
    return call.route == kExport || call.route == kAccountPersonal || call.route == kTransferPersonal;
  constexpr Scopes kAdministers{Scope::kClusterWrite,   Scope::kAccessWrite,   Scope::kLedgersWrite,
                                Scope::kApprovalsWrite, Scope::kWebhooksWrite, Scope::kPersonalForget};
  return spec.Is(kMayNeedApproval) ||
         (spec.scope != Scope::kNone && kAdministers.Has(spec.scope) && call.route != kPostMapping);
}

Task<HttpResponse> Supervise(ApiContext& context, Call call) {
  Handler handler = call.spec->handler;
  if (IsProposal(call)) {
    if (std::optional<HttpResponse> early = RequireFeature(Feature::kAdvices, context, call))
      co_return *std::move(early);
    if (!context.access_log.is_enabled()) co_return RefuseScope(Scope::kTransfersPost, call.path);
  }
  const bool is_sensitive = context.access_log.is_enabled() && !IsHarmless(context, call);
  if (is_sensitive && call.dry_run) {
    handler = TryUnderRules;
  } else if (is_sensitive) {
    // A short personal text could be guessed from its digest, also after its subject is forgotten.
    const Digest body = call.body.empty() || HasPersonalData(context, call) ? Digest() : Sha256(call.body);
    LoggedRequest logged = LoggedRequestOf(call, body);
    logged.transaction_id = RequestedTransactionId(context, call);
    Task<absl::Status> recording = call.spec->scope == Scope::kClusterWrite
                                       ? context.access_log.RecordClusterCommand(logged, call.deadline)
                                       : context.access_log.Record(logged, call.deadline);
    Started<bool> judging = Start(MayNeedApproval(context, call));
    const absl::Status recorded = co_await std::move(recording);
    const bool may_need_approval = co_await judging;
    if (!recorded.ok()) co_return ReadProblem(recorded, ApiCode::kUnavailable, call.path);
    if (std::optional<HttpResponse> ended = RejectEndedCredential(call)) co_return *std::move(ended);
    if (may_need_approval) handler = UnderFourEyes;
  }
  HttpResponse response = co_await handler(context, std::move(call));
  co_return response;
}

}  // namespace paxledger
