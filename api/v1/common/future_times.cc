#include "api/v1/common/future_times.h"

#include <utility>

#include "replication/core/limits.h"

namespace paxledger {

Task<std::optional<HttpResponse>> AwaitTime(ApiContext& context, const Call& call, std::optional<LogTime> at,
                                            FieldError error) {
  if (!at.has_value() || at->value <= context.clock.WallMicros()) co_return std::nullopt;
  const absl::StatusOr<bool> reached =
      co_await context.node.Ask(&HistoryService::AwaitTime, *at, call.deadline);
  if (!reached.ok()) co_return ReadProblem(reached.status(), ApiCode::kNotFound, call.path);
  if (!*reached) co_return RenderFieldErrors({std::move(error)}, call.path);
  co_return std::nullopt;
}

bool HasTokenAhead(ApiContext& context, const Call& call) {
  return call.after != LogTime{} && call.after.value > context.clock.WallMicros() + limits::kClockSkewMaxUs;
}

Task<std::optional<HttpResponse>> ReplaceTokenAhead(ApiContext& context, Call& call) {
  FieldError error{ApiCode::kInvalidField, FieldPlace::kHeader, "Consistency-Token", "is in the future"};
  std::optional<HttpResponse> problem = co_await AwaitTime(context, call, call.after, std::move(error));
  call.after = LogTime{};
  if (call.mode == ReadMode::kLocal) call.mode = ReadMode::kStrong;
  co_return problem;
}

HttpResponse ProblemOfReadAt(const absl::Status& status, ApiCode not_found, const Call& call,
                             FieldError error) {
  if (absl::IsInvalidArgument(status)) return RenderFieldErrors({std::move(error)}, call.path);
  return ReadProblem(status, not_found, call.path);
}

}  // namespace paxledger
