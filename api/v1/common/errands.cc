#include "api/v1/common/errands.h"

#include <memory>
#include <new>
#include <optional>
#include <utility>

#include "absl/status/status.h"
#include "base/status/cause.h"

namespace paxledger {

namespace {

enum class Effect : uint8_t { kReads, kWrites };

Task<HttpResponse> Run(ApiContext& context, std::string path, Claimant claimant, Errand work, Effect effect) {
  Answer<absl::StatusOr<HttpResponse>> answer(context.queue);
  const absl::StatusOr<audit::BegunJob> begun = context.errands.StartOrFind(
      audit::JobKind::kReconciliation, context.ids.Uuid7(context.clock.WallMicros()), Digest(),
      [&service = context.service, &clock = context.clock, work = std::move(work),
       done = answer.Callback()](audit::JobRun& run) mutable {
        audit::Archive archive(service, clock, run);
        try {
          done(work(archive));
        } catch (const std::bad_alloc&) {
          done(absl::ResourceExhaustedError("the node does not have enough memory for this request now"));
        }
        return audit::Documents();
      },
      {.claimant = claimant});
  if (!begun.ok()) co_return ProblemAt(ApiCode::kOverloaded, path, std::string(begun.status().message()));
  std::optional<absl::StatusOr<HttpResponse>> done = co_await answer;
  if (!done.has_value()) co_return AbandonedProblem(path);
  if (done->ok()) co_return **std::move(done);
  const absl::Status& status = done->status();
  const ApiCode code = absl::IsNotFound(status)          ? ApiCode::kNotFound
                       : absl::IsInvalidArgument(status) ? ApiCode::kInvalidField
                       : absl::IsOutOfRange(status)      ? ApiCode::kReconciliationExpired
                       : absl::IsDataLoss(status)        ? ApiCode::kInternal
                                                         : UnavailableCode(CauseOf(status));
  if (KindOf(code).retryable && effect == Effect::kWrites)
    co_return UnknownOutcome(path, "Read the resource to see whether it was stored");
  co_return ProblemAt(code, path, std::string(status.message()));
}

}  // namespace

absl::StatusOr<audit::BegunJob> StartJob(ApiContext& context, const Call& call, audit::JobKind kind,
                                         const JobIdentity& identity, audit::JobTable::Work work) {
  return context.jobs.StartOrFind(
      kind, identity.id, identity.request,
      [permit = call.permit,
       work = std::move(work)](audit::JobRun& run) mutable -> absl::StatusOr<audit::Documents> {
        if (permit.stands()) return work(run);
        return absl::PermissionDeniedError(
            "the job did not run: while it waited, the credential that started it expired, was revoked, lost "
            "permissions or could no longer be verified. Start it again with a new id");
      },
      {.claimant = ClaimantOf(call), .has_large_upload = identity.upload_bytes > limits::kBodyBytesMax});
}

Task<HttpResponse> RunErrand(ApiContext& context, const Call& call, Errand work) {
  return Run(context, call.path, ClaimantOf(call), std::move(work), Effect::kReads);
}

Task<HttpResponse> RunWritingErrand(ApiContext& context, const Call& call, Errand work) {
  Errand checked = [permit = call.permit, path = call.path,
                    work = std::move(work)](audit::Archive& archive) mutable -> absl::StatusOr<HttpResponse> {
    if (std::optional<HttpResponse> ended = RejectEndedCredential(permit, path)) return *std::move(ended);
    return work(archive);
  };
  return Run(context, call.path, ClaimantOf(call), std::move(checked), Effect::kWrites);
}

absl::StatusOr<HttpResponse> Kept(const absl::Status& status) {
  if (!status.ok()) return status;
  HttpResponse response;
  response.body = R"({"status":"kept"})";
  return response;
}

}  // namespace paxledger
