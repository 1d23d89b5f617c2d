// The routes of the balance sheet and the income statement.
#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/http/routing/tokens.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/kept_query.h"
#include "api/v1/common/query.h"
#include "api/v1/reports/financial_report.h"
#include "api/v1/reports/report_sums.h"

namespace paxledger {
namespace {

struct ReportFormat {
  std::string_view name;
  std::string_view media_type;
  std::string_view content_type;
  std::string (*write)(const FinancialReport&);
};
constexpr ReportFormat kReportFormats[] = {
    {"json", "application/json", "application/json", FinancialReportJson},
    {"csv", "text/csv", "text/csv; charset=utf-8", FinancialReportCsv},
    {"html", "text/html", "text/html; charset=utf-8", FinancialReportHtml}};

/// The parameter comes before the header, so that a link can name the format.
const ReportFormat& ReadReportFormat(const Call& call, std::vector<FieldError>* errors) {
  const std::string* name = call.Parameter("format");
  for (const ReportFormat& format : kReportFormats) {
    if (name != nullptr ? *name == format.name : Accepts(call.accept, format.media_type)) return format;
  }
  if (name != nullptr) errors->push_back(WrongParameter("format", "must be json, csv or html"));
  return kReportFormats[0];
}

HttpResponse NoChart(const Call& call) {
  return ProblemAt(
      ApiCode::kChartNotFound, call.path,
      "a report needs a chart of accounts with at least one class. Start one with `ledgerctl chart init`");
}

}  // namespace

Task<HttpResponse> GetFinancialReport(ApiContext& context, Call call) {
  const ReportKind kind =
      call.route == RouteId::kReadBalanceSheet ? ReportKind::kBalanceSheet : ReportKind::kIncomeStatement;
  std::vector<FieldError> errors;
  const ReportFormat& format = ReadReportFormat(call, &errors);
  const DateRange days = ReadDateRange(call, &errors);
  const std::optional<Translation> translation = ReadTranslation(call.query, &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  const absl::StatusOr<LedgerRules> rules =
      co_await context.node.Ask(&AccountingService::ChangeRules, RulesRequest{call.ledger}, call.deadline);
  if (!rules.ok()) co_return ReadProblem(rules.status(), ApiCode::kLedgerNotFound, call.path);
  if (rules->chart.empty()) co_return NoChart(call);
  ReportSums wanted{kind, call.ledger,
                    kind == ReportKind::kIncomeStatement ? days.from.value_or(kDateMin) : kDateMin,
                    days.until.value_or(rules->calendar.DateOf(LogTime{context.clock.WallMicros()}))};
  if (wanted.from > wanted.through)
    co_return RenderFieldErrors({WrongParameter("from_date", "is after today: give an until_date too")},
                                call.path);
  const absl::StatusOr<ReportSums> sums =
      co_await ReadReportSums(context, std::move(wanted), *rules, call.deadline);
  if (!sums.ok()) co_return ReadProblem(sums.status(), ApiCode::kLedgerNotFound, call.path);
  const absl::StatusOr<FinancialReport> report =
      translation.has_value() ? MakeTranslatedReport(*sums, *translation) : MakeFinancialReport(*sums);
  if (!report.ok())
    co_return RenderFieldErrors({WrongParameter("rate", ToStd(report.status().message()))}, call.path);
  HttpResponse response;
  response.content_type = format.content_type;
  response.body = format.write(*report);
  response.AddHeader("Vary", "Accept");
  if (sums->at.value > 0) response.AddHeader("Consistency-Token", EncodeConsistencyToken(sums->at));
  co_return response;
}

}  // namespace paxledger
