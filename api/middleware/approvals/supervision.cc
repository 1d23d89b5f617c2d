// What stands before the handlers of calls that correct, administer or take data out: first the note, then four eyes.
#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/http/wire/limits.h"
#include "api/middleware/approvals/approved_requests.h"
#include "api/middleware/approvals/stored_calls.h"
#include "api/middleware/approvals/waiting.h"
#include "api/middleware/sandbox/sandbox.h"
#include "api/v1/common/handlers.h"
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

/// Routes that are supervised only for a request with `force`.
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
  if (MayForce(call.route))
    return !AnyLegHas(context, call, "force", [](JsonValue flag) { return flag.kind() == JsonKind::kTrue; });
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
bool IsSpent(const Approval& approval, const ApprovalJudgement& waiting, int64_t now_us) {
  switch (approval.status) {
    case ApprovalStatus::kApproved:
      return false;
    case ApprovalStatus::kDone:
      // It waits, so it would change something: what it did was undone since.
      if (waiting.version > approval.at_version) return true;
      break;
    case ApprovalStatus::kPending:
    case ApprovalStatus::kFailed:
    case ApprovalStatus::kDeclined:
    case ApprovalStatus::kExpired:
      break;
  }
  return now_us >= approval.expires_us();
}

Task<HttpResponse> AnswerBy(ApiContext& context, Approval approval, Call call) {
  const int64_t now_us = context.clock.WallMicros();
  const Approval::Ending& ending = approval.ending;
  HttpResponse response;
  if (approval.status == ApprovalStatus::kApproved) {
    response = co_await CarryOut(context, &approval, call.deadline);
    // Any node will carry out an approved request later, so this failure does not mean that nothing happens.
    if (response.status == 503 || response.status == 429) response = UnknownOutcome(call.path);
  } else if (approval.status == ApprovalStatus::kDone) {
    response = co_await AnswerAgain(context, approval, std::move(call));
  } else if (approval.status == ApprovalStatus::kFailed) {
    response = RenderProblem({{ending.code, ending.status, ending.title}, ending.detail, call.path, {}});
  } else if (approval.status == ApprovalStatus::kDeclined) {
    const std::string& remark = approval.decided.remark;
    response = ApprovalProblem(
        approval, ApiCode::kApprovalDecided,
        absl::StrCat(approval.decided.person, " declined this request", remark.empty() ? "" : ": ", remark,
                     "; to request approval again, use a new id or Idempotency-Key"),
        call.path, now_us);
  } else {
    response = ApprovalProblem(
        approval, ApiCode::kApprovalNeeded,
        absl::StrCat(
            "nothing was changed yet: another person must approve this request (ledgerctl approval get ",
            approval.id, " --ledger ", approval.ledger, "). Repeat the same request to get its outcome"),
        call.path, now_us);
  }
  co_return response;
}

Approval NewApproval(const Call& call, const WaitingRequest& request, const ApprovalJudgement& waiting,
                     int64_t now_us) {
  Approval approval;
  approval.ledger = waiting.ledgers.front();
  approval.digest = request.Meaning().hex();
  approval.id = Approval::IdOf(now_us, approval.digest);
  approval.reason = waiting.reason;
  approval.method = request.method;
  approval.path = request.Path();
  approval.asked = Approval::Act::Of(call.permit, now_us, "");
  return approval;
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
    if (found.has_value() && !IsSpent(*found, waiting, next.asked.at_us)) {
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

bool MayWait(RouteId route) {
  using enum RouteId;
  return route == kReverseTransfer || route == kReverseTransaction || route == kChangeAccount ||
         route == kClosePeriod || route == kSetChart || route == kPutFourEyes || route == kPostKey ||
         route == kRotateKey || MayForce(route);
}

Task<HttpResponse> UnderFourEyes(ApiContext& context, Call call) {
  for (int i = 0; i < kTries; ++i) {
    absl::StatusOr<ApprovalJudgement> waiting = co_await JudgeWaiting(context, call);
    if (!waiting.ok()) co_return JudgementProblem(waiting.status(), call);
    if (!waiting->ledgers.empty()) {
      HttpResponse response = co_await LetWait(context, std::move(call), *std::move(waiting));
      co_return response;
    }
    Call pinned = call;
    PinVersion(waiting->version, &pinned);
    HttpResponse response = co_await call.spec->handler(context, std::move(pinned));
    const bool is_outrun =
        response.status == 412 && waiting->version.has_value() && !call.if_match.has_value();
    if (!is_outrun) co_return response;
  }
  co_return ProblemAt(
      ApiCode::kContended, call.path,
      "concurrent requests kept changing the same resource; this attempt had no effect. Retry the request");
}

}  // namespace

bool IsSupervised(const Call& call) {
  using enum RouteId;
  const RouteSpec& spec = *call.spec;
  if (call.dry_run) return false;
  // Most payments are not parsed twice. The name can also be spelled with escapes.
  if (MayForce(call.route))
    return call.body.find("force") != std::string::npos || call.body.find("\\u00") != std::string::npos;
  if (spec.method == "GET")
    return call.route == kExport || call.route == kAccountPersonal || call.route == kTransferPersonal;
  constexpr Scopes kAdministers{Scope::kClusterWrite,   Scope::kAccessWrite,   Scope::kLedgersWrite,
                                Scope::kApprovalsWrite, Scope::kWebhooksWrite, Scope::kPersonalForget};
  return MayWait(call.route) ||
         (spec.scope != Scope::kNone && kAdministers.Has(spec.scope) && call.route != kPostMapping);
}

Task<HttpResponse> Supervise(ApiContext& context, Call call) {
  Handler handler = call.spec->handler;
  if (context.access_log.is_enabled() && !IsHarmless(context, call)) {
    // A short personal text could be guessed from its digest, also after its subject is forgotten.
    const Digest body = call.body.empty() || HasPersonalData(context, call) ? Digest() : Sha256(call.body);
    LoggedRequest logged = LoggedRequestOf(call, body);
    logged.transaction_id = RequestedTransactionId(context, call);
    Task<absl::Status> recording = call.spec->scope == Scope::kClusterWrite
                                       ? context.access_log.RecordClusterCommand(logged, call.deadline)
                                       : context.access_log.Record(logged, call.deadline);
    const absl::Status recorded = co_await std::move(recording);
    if (!recorded.ok()) co_return ReadProblem(recorded, ApiCode::kUnavailable, call.path);
    if (MayWait(call.route)) handler = UnderFourEyes;
  }
  HttpResponse response = co_await handler(context, std::move(call));
  co_return response;
}

}  // namespace paxledger
