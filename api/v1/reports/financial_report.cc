#include "api/v1/reports/financial_report.h"

#include <map>
#include <utility>

namespace paxledger {
namespace {

/// Debits less credits, by the pattern of the class.
using NetsByClass = std::map<std::string_view, WideAmount>;

ReportSection SectionOf(std::string_view key, std::string_view label, AccountType type, const Chart& chart,
                        const NetsByClass& nets) {
  ReportSection section{key, label};
  for (const AccountClass& one : chart.classes()) {
    const auto net = nets.find(one.match);
    if (one.type != type || net == nets.end()) continue;
    const WideAmount amount = NormalSideOf(type) == Side::kDebit ? net->second : WideAmount{} - net->second;
    section.lines.push_back({&one, {}, one.name.empty() ? std::string_view(one.match) : one.name, amount});
    section.total.Add(amount);
  }
  return section;
}

std::vector<ReportSection> SectionsOf(ReportKind kind, const Chart& chart, const NetsByClass& nets) {
  ReportSection revenue = SectionOf("revenue", "Revenue", AccountType::kRevenue, chart, nets);
  ReportSection expenses = SectionOf("expenses", "Expenses", AccountType::kExpense, chart, nets);
  const WideAmount income = revenue.total - expenses.total;
  const auto without_class = nets.find("");
  const ReportSection unclassified{
      "unclassified",
      "Accounts without a class",
      without_class == nets.end() ? WideAmount{} : WideAmount{} - without_class->second,
      {},
      true};
  if (kind == ReportKind::kIncomeStatement)
    return {std::move(revenue), std::move(expenses), {"net_income", "Net income", income}, unclassified};
  ReportSection equity = SectionOf("equity", "Equity", AccountType::kEquity, chart, nets);
  equity.lines.push_back({nullptr, "retained_earnings", "Retained earnings", income});
  equity.total.Add(income);
  // Debits and credits differ only by transfers across the ledger's border.
  ReportSection other_ledgers{"other_ledgers", "Owed to other ledgers", {}, {}, true};
  for (const auto& [match, net] : nets) other_ledgers.total.Add(net);
  return {SectionOf("assets", "Assets", AccountType::kAsset, chart, nets),
          SectionOf("liabilities", "Liabilities", AccountType::kLiability, chart, nets), std::move(equity),
          unclassified, other_ledgers};
}

}  // namespace

FinancialReport MakeFinancialReport(ReportKind kind, const BalancesRequest& request,
                                    const BalancesPage& page) {
  FinancialReport report{kind,
                         request.ledger,
                         request.from == kDateMin ? std::nullopt : std::optional(request.from),
                         request.through,
                         page.at,
                         page.is_final,
                         page.chart_version,
                         page.chart,
                         {}};
  std::map<std::string_view, NetsByClass> by_asset;
  for (const auto& [key, totals] : page.groups) {
    // A class without a line on those days is left out, so that later accounts do not change a final report.
    if (totals.debits_posted != WideAmount{} || totals.credits_posted != WideAmount{})
      by_asset[key.asset][key.name] = totals.debits_posted - totals.credits_posted;
  }
  for (const auto& [asset, nets] : by_asset)
    report.assets.push_back({std::string(asset), SectionsOf(kind, report.chart, nets)});
  return report;
}

}  // namespace paxledger
