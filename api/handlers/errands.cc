#include "api/handlers/errands.h"

#include <memory>
#include <new>
#include <optional>
#include <utility>

#include "absl/status/status.h"
#include "absl/strings/str_cat.h"

namespace paxledger {

Task<HttpResponse> RunErrand(ApiContext& context, std::string path, Errand errand) {
  if (context.errands == nullptr) context.errands = std::make_shared<audit::JobTable>(context.clock);
  Answer<absl::StatusOr<HttpResponse>> answer(context.queue);
  const absl::StatusOr<audit::BegunJob> begun = context.errands->StartOrFind(
      audit::JobKind::kReconciliation, context.ids.Uuid7(context.clock.WallMicros()), Digest(),
      [&service = context.service, &clock = context.clock, errand = std::move(errand),
       done = answer.Callback()](audit::JobRun& run) mutable {
        audit::Archive archive(service, clock, run);
        try {
          done(errand(archive));
        } catch (const std::bad_alloc&) {
          done(absl::ResourceExhaustedError("there is too little memory for this now"));
        }
        return audit::Documents();
      });
  if (!begun.ok()) co_return ProblemAt(ApiCode::kOverloaded, path, std::string(begun.status().message()));
  std::optional<absl::StatusOr<HttpResponse>> done = co_await answer;
  if (!done.has_value()) co_return AbandonedProblem(path);
  if (done->ok()) co_return **std::move(done);
  const absl::Status& status = done->status();
  const ApiCode code = absl::IsNotFound(status)          ? ApiCode::kNotFound
                       : absl::IsInvalidArgument(status) ? ApiCode::kInvalidField
                       : absl::IsDataLoss(status)        ? ApiCode::kInternal
                                                         : ApiCode::kUnavailable;
  co_return ProblemAt(
      code, path,
      absl::StrCat(status.message(),
                   absl::IsDeadlineExceeded(status) ? "; what was sent may have been kept" : ""));
}

absl::StatusOr<HttpResponse> Kept(const absl::Status& status) {
  if (!status.ok()) return status;
  HttpResponse response;
  response.body = R"({"status":"kept"})";
  return response;
}

}  // namespace paxledger
