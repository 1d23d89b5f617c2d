// A ledger's chart of accounts, and the accounts that it expects to clear.
#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/kept_query.h"
#include "api/v1/common/query.h"
#include "api/v1/requests/chart_body.h"
#include "api/v1/responses/render.h"
#include "api/v1/responses/render_charts.h"
#include "base/level.h"
#include "base/limits.h"
#include "base/text/fields.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

HttpResponse ShowChart(const Call& call, const ChartVersion& chart) {
  HttpResponse response;
  AppendChart(&response.body, call.ledger, chart);
  if (!call.dry_run) response.AddHeader("ETag", absl::StrCat("\"", chart.version, "\""));
  return response;
}

HttpResponse ChartHasChanged(const Call& call, std::string_view version) {
  return ProblemAt(ApiCode::kPreconditionFailed, call.path,
                   absl::StrCat("the chart has the ETag \"", ToAbsl(version),
                                "\"; this request changed nothing. Read the chart again before you retry"));
}

/// Shows the chart as it would be, with the accounts that would have no class.
Task<HttpResponse> TryChart(ApiContext& context, const Call& call, Chart chart) {
  BalancesRequest request{call.ledger};
  request.without_class_in = chart;
  request.grouping = Grouping::kSegments;
  request.segments = limits::kLongIdBytesMax + 1;  // each account is a group
  request.limit = limits::kPageItemsMax;
  const absl::StatusOr<BalancesPage> page =
      co_await context.node.Ask(&AccountingService::ReadBalances, request, call.deadline);
  if (!page.ok()) co_return ReadProblem(page.status(), ApiCode::kLedgerNotFound, call.path);
  const bool changes = page->chart_version == 0 || page->chart != chart;
  if (changes && call.if_match.has_value() && std::ranges::count(*call.if_match, page->chart_version) == 0)
    co_return ChartHasChanged(call, std::to_string(page->chart_version));
  HttpResponse response = ShowChart(call, {page->chart_version + (changes ? 1 : 0), {}, std::move(chart)});
  std::vector<std::string> ids;
  ids.reserve(page->groups.size());
  for (const GroupRow& row : page->groups) ids.push_back(row.key.name);
  std::ranges::sort(ids);
  std::string more;
  JsonFields(&more)
      .TextList("accounts_without_class", ids)
      .Flag("more_accounts_without_class", page->has_more);
  AddMembers(&response.body, more);
  MarkDryRun(&response.body);
  co_return response;
}

}  // namespace

Task<HttpResponse> GetChart(ApiContext& context, Call call) {
  ChartRequest request{call.ledger};
  if (const std::string* version = call.Parameter("version")) {
    request.version = ParseUint64(*version).value_or(0);
    if (request.version == 0)
      co_return RenderFieldErrors({WrongParameter("version", "must be an integer, 1 or more")}, call.path);
  }
  const absl::StatusOr<ChartVersion> chart =
      co_await context.node.Ask(&AccountingService::ReadChart, request, call.deadline);
  if (!chart.ok()) co_return ReadProblem(chart.status(), ApiCode::kChartNotFound, call.path);
  co_return ShowChart(call, *chart);
}

Task<HttpResponse> PutChart(ApiContext& context, Call call) {
  if (std::optional<HttpResponse> malformed = ReadJson(context, call)) co_return *std::move(malformed);
  std::vector<FieldError> errors;
  const Chart chart = ParseChart(context.json.root(), call.ledger, &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  if (std::optional<HttpResponse> problem = RequireFeature(chart.NewestFeature(), context, call))
    co_return *std::move(problem);
  if (call.dry_run) {
    HttpResponse tried = co_await TryChart(context, call, chart);
    co_return tried;
  }
  const RulesRequest request{.ledger = call.ledger, .chart = chart, .replaces = call.if_match};
  const absl::StatusOr<LedgerRules> rules =
      co_await context.node.Ask(&AccountingService::ChangeRules, request, call.deadline);
  if (absl::IsAlreadyExists(rules.status())) co_return ChartHasChanged(call, ToStd(rules.status().message()));
  if (!rules.ok()) co_return InDoubtAt(call.ledger, call.path);
  const absl::StatusOr<ChartVersion> stored = co_await context.node.Ask(
      &AccountingService::ReadChart, ChartRequest{call.ledger, rules->chart_version}, call.deadline);
  co_return stored.ok() ? ShowChart(call, *stored) : InDoubtAt(call.ledger, call.path);
}

Task<HttpResponse> GetUnclearedAccounts(ApiContext& context, Call call) {
  std::vector<FieldError> errors;
  UnclearedRequest request{call.ledger, ResumeQuery(call, &errors)};
  if (!request.after.empty() && !IsLongId(request.after)) errors.push_back(WrongCursor());
  request.limit = ReadLimit(call, &errors);
  request.only_overdue = ReadFlagParameter(call, "overdue", &errors).value_or(false);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  const absl::StatusOr<UnclearedPage> page =
      co_await context.node.Ask(&AccountingService::ListUncleared, request, call.deadline);
  if (!page.ok()) co_return ReadProblem(page.status(), ApiCode::kChartNotFound, call.path);
  co_return RenderUncleared(*page, page->has_more ? KeptCursor(call, page->accounts.back().id) : "");
}

}  // namespace paxledger
