#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "txn/context/balance_requests.h"

/// The balance sheet and the income statement, made of a ledger's sums by class. All amounts are signed (IsNegative).
namespace paxledger {

enum class ReportKind : uint8_t { kBalanceSheet, kIncomeStatement };

struct ReportLine {
  const AccountClass* of = nullptr;  // nullptr: no class, but a line such as the retained earnings
  std::string_view key{};            // of such a line, in JSON
  std::string_view label{};
  WideAmount amount{};
};

/// A total, with the lines that make it up.
struct ReportSection {
  std::string_view key;  // in JSON
  std::string_view label;
  WideAmount total{};
  std::vector<ReportLine> lines{};
  bool is_unusual = false;  // a page for people leaves it out while it is zero
};

struct ReportOfAsset {
  std::string asset;
  std::vector<ReportSection> sections;
};

struct FinancialReport {
  ReportKind kind = ReportKind::kBalanceSheet;
  std::string ledger;
  std::optional<Date> from;  // of an income statement; nullopt: the ledger's beginning
  Date through;
  LogTime at;
  bool is_final = false;
  uint64_t chart_version = 0;
  Chart chart;  // that the lines point into
  std::vector<ReportOfAsset> assets;
};

/// `page`: the result of `request`, which is by class and business day.
FinancialReport MakeFinancialReport(ReportKind kind, const BalancesRequest& request,
                                    const BalancesPage& page);

// report_documents.cc
std::string FinancialReportJson(const FinancialReport& report);
/// Amounts are in major units.
std::string FinancialReportCsv(const FinancialReport& report);
std::string FinancialReportHtml(const FinancialReport& report);

}  // namespace paxledger
