#include "api/v1/reports/report_sums.h"

#include <utility>

#include "api/v1/reports/closing_entries.h"
#include "txn/index/index_head.h"

namespace paxledger {
namespace {

absl::Status SettingsChanged() { return absl::UnavailableError("the ledger's settings are being changed"); }

BalancesRequest ByClassAndDay(const std::string& ledger, Date from, Date through, LogTime at) {
  BalancesRequest request{ledger};
  request.grouping = Grouping::kClass;
  request.time = BalancesTime::kDay;
  request.at = at;
  request.from = from;
  request.through = through;
  return request;
}

/// Adds the days before the fiscal year, and the closing entries that were booked later for those days.
Task<absl::Status> AddEarlierYears(ApiContext& context, ClosingQuery closing, Deadline deadline,
                                   ReportSums* sums) {
  if (sums->classes.empty() || *sums->year_from == kDateMin) co_return absl::OkStatus();
  closing.from = *sums->year_from;
  closing.concerns_through = Date{closing.from.value - 1};
  const BalancesRequest request = ByClassAndDay(sums->ledger, kDateMin, closing.concerns_through, sums->at);
  const absl::StatusOr<BalancesPage> page =
      co_await context.node.Ask(&AccountingService::ReadBalances, request, deadline);
  if (absl::IsInvalidArgument(page.status()))
    co_return absl::UnavailableError("the clocks of the nodes differ too much");
  if (!page.ok()) co_return page.status();
  if (page->chart_version != sums->chart_version || page->edition != sums->edition)
    co_return SettingsChanged();
  for (const auto& [key, totals] : page->groups) sums->earlier_years[key] = totals;
  if (sums->chart.fiscal_year().closing_code.empty()) co_return absl::OkStatus();
  const absl::StatusOr<GroupSums> late = co_await SumClosingEntries(context, std::move(closing), deadline);
  if (!late.ok()) co_return late.status();
  for (const auto& [key, totals] : *late) sums->earlier_years[key].Add(totals);
  co_return absl::OkStatus();
}

Task<absl::Status> SubtractClosingEntries(ApiContext& context, ClosingQuery closing, Deadline deadline,
                                          ReportSums* sums) {
  const absl::StatusOr<GroupSums> entries = co_await SumClosingEntries(context, std::move(closing), deadline);
  if (!entries.ok()) co_return entries.status();
  for (const auto& [key, totals] : *entries) sums->classes[key].Subtract(totals);
  co_return absl::OkStatus();
}

}  // namespace

Task<absl::StatusOr<ReportSums>> ReadReportSums(ApiContext& context, ReportSums sums, LedgerRules rules,
                                                Deadline deadline) {
  const BalancesRequest request = ByClassAndDay(sums.ledger, sums.from, sums.through, LogTime{});
  const absl::StatusOr<BalancesPage> page =
      co_await context.node.Ask(&AccountingService::ReadBalances, request, deadline);
  if (!page.ok()) co_return page.status();
  sums.at = page->at;
  sums.is_final = page->is_final;
  sums.edition = page->edition;
  sums.chart_version = page->chart_version;
  sums.chart = page->chart;
  for (const auto& [key, totals] : page->groups) sums.classes[key] = totals;

  const FiscalYear& year = page->chart.fiscal_year();
  const bool is_sheet = sums.kind == ReportKind::kBalanceSheet;
  if (is_sheet && year.starts.has_value()) sums.year_from = year.starts->FirstDayOfYear(sums.through);
  if (is_sheet ? !year.starts.has_value() : year.closing_code.empty()) co_return sums;
  if (sums.edition != EditionOf(IndexKind::kDays, rules)) co_return SettingsChanged();
  ClosingQuery closing{sums.ledger, sums.chart, std::move(rules.calendar), sums.at, sums.from, sums.through};
  Task<absl::Status> adjusting =
      (is_sheet ? AddEarlierYears : SubtractClosingEntries)(context, std::move(closing), deadline, &sums);
  const absl::Status adjusted = co_await std::move(adjusting);
  if (!adjusted.ok()) co_return adjusted;
  co_return sums;
}

}  // namespace paxledger
