// What clients and operators ask one node about the fleet.
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/middleware/overload/gate.h"
#include "api/v1/common/handlers.h"
#include "api/v1/requests/cluster_wish.h"
#include "api/v1/responses/render_fleet.h"
#include "base/text/fields.h"

namespace paxledger {
namespace {

HttpResponse NoMonitor(const Call& call) {
  return ProblemAt(ApiCode::kNotFound, call.path, "this server does not keep monitoring data");
}

}  // namespace

Task<HttpResponse> GetEndpoints(ApiContext& context, Call) {
  co_return RenderEndpoints(*context.node.fleet());
}

Task<HttpResponse> GetSettings(ApiContext& context, Call) { co_return RenderSettings(*context.node.fleet()); }

Task<HttpResponse> GetChanges(ApiContext& context, Call) { co_return RenderChanges(*context.node.fleet()); }

Task<HttpResponse> GetDrills(ApiContext& context, Call) { co_return RenderDrills(*context.node.fleet()); }

Task<HttpResponse> GetNodeStatus(ApiContext& context, Call call) {
  const absl::StatusOr<NodeReport> report =
      co_await context.node.Ask(&AuditService::Report, std::vector<LogIndex>());
  if (!report.ok()) co_return AbandonedProblem(call.path);
  // Admission lets only a caller with all ledgers use this route.
  const std::vector<LedgerLoad> busiest =
      context.gate == nullptr ? std::vector<LedgerLoad>() : context.gate->BusiestLedgers();
  co_return RenderNodeStatus(*context.node.fleet(), *report, busiest);
}

Task<HttpResponse> GetAlerts(ApiContext& context, Call call) {
  if (context.monitor == nullptr) co_return NoMonitor(call);
  co_return RenderAlerts(*context.node.fleet(), *context.monitor);
}

Task<HttpResponse> GetFigures(ApiContext& context, Call call) {
  if (context.monitor == nullptr) co_return NoMonitor(call);
  co_return RenderFigures(*context.node.fleet(), *context.monitor);
}

Task<HttpResponse> GetBackups(ApiContext& context, Call call) {
  if (context.monitor == nullptr) co_return NoMonitor(call);
  co_return RenderBackups(*context.node.fleet(), *context.monitor);
}

Task<HttpResponse> PutBackup(ApiContext& context, Call call) {
  if (context.monitor == nullptr) co_return NoMonitor(call);
  if (!IsId(call.id)) co_return ProblemAt(ApiCode::kNotFound, call.path);
  if (std::optional<HttpResponse> malformed = ReadJson(context, call)) co_return *std::move(malformed);
  BackupReport report{.told_at_us = context.clock.WallMicros()};
  int64_t age_s = 0;
  std::vector<FieldError> errors =
      ParseBackupReport(context.json.root(), &age_s, &report.trouble, &report.history_changed);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  report.complete_at_us = report.told_at_us - age_s * 1'000'000;
  context.monitor->NoteBackup(call.id, std::move(report));
  HttpResponse response;
  response.body = "{}";
  co_return response;
}

Task<HttpResponse> GetInDoubt(ApiContext& context, Call call) {
  absl::StatusOr<std::vector<DoubtfulTransaction>> doubtful =
      co_await context.node.Ask(&ClusterService::ListDoubtful);
  if (!doubtful.ok()) co_return AbandonedProblem(call.path);
  co_return RenderDoubtful(*context.node.fleet(), *doubtful);
}

}  // namespace paxledger
