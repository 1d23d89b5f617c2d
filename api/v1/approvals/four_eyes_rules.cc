// What waits in a ledger.
#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "api/v1/common/handlers.h"
#include "api/v1/requests/approval_rules.h"
#include "api/v1/responses/render.h"
#include "base/level.h"
#include "base/text/decimal.h"

namespace paxledger {
namespace {

uint32_t LevelOfRules(const FourEyes& rules) {
  if (rules.reconciliation) return LevelOf(Feature::kReconciliationSettings);
  if (rules.platform_keys) return LevelOf(Feature::kPlatformKeys);
  if (rules.chart) return LevelOf(Feature::kCharts);
  const auto has_new_asset = [](const auto& rule) { return !HasPlainCode(rule.first); };
  return std::ranges::any_of(rules.amounts, has_new_asset) ? LevelOf(Feature::kOrders) : 1;
}

}  // namespace

Task<HttpResponse> GetFourEyes(ApiContext& context, Call call) {
  const absl::StatusOr<KeptFourEyes> kept = co_await context.approvals.ReadRules(call.ledger, call.deadline);
  if (!kept.ok()) co_return ReadProblem(kept.status(), ApiCode::kLedgerNotFound, call.path);
  HttpResponse response;
  response.body = EncodeFourEyes(kept->rules);
  co_return response;
}

// `if_match` is no header here: it names the rules by which this change was judged.
Task<HttpResponse> PutFourEyes(ApiContext& context, Call call) {
  if (std::optional<HttpResponse> malformed = ReadJson(context, call)) co_return *std::move(malformed);
  std::vector<FieldError> errors;
  const FourEyes request = ParseFourEyes(context.json.root(), call.ledger, &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  if (std::optional<HttpResponse> refused = RefuseBelowLevel(LevelOfRules(request), context, call))
    co_return *std::move(refused);
  // Who comes second reads again: the first may have written the same.
  for (bool done = false; !done;) {
    absl::StatusOr<KeptFourEyes> kept = co_await context.approvals.ReadRules(call.ledger, call.deadline);
    if (!kept.ok()) co_return ReadProblem(kept.status(), ApiCode::kLedgerNotFound, call.path);
    if (request.platform_keys && !kept->rules.platform_keys && !call.permit.covers_all())
      co_return ProblemAt(ApiCode::kForbidden, call.path,
                          "platform_keys affects every ledger; this request changed nothing. Use an API key "
                          "that has access to all ledgers");
    if (call.dry_run || kept->rules == request) break;
    if (!call.if_match.has_value()) call.if_match.emplace(1U, kept->version);
    if (std::ranges::count(*call.if_match, kept->version) == 0)
      co_return ProblemAt(ApiCode::kPreconditionFailed, call.path,
                          "another request changed the approval policy in the meantime; this request changed "
                          "nothing. Read the policy again before you retry");
    kept->rules = request;
    const absl::StatusOr<bool> written = co_await context.approvals.WriteRules(*kept, call.deadline);
    if (!written.ok()) co_return InDoubtAt(call.ledger, call.path);
    done = *written;
  }
  HttpResponse response;
  response.body = EncodeFourEyes(request);
  if (call.dry_run) MarkDryRun(&response.body);
  co_return response;
}

}  // namespace paxledger
