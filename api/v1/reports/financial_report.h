#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "api/v1/reports/translation.h"
#include "txn/context/balance_requests.h"

/// The balance sheet and the income statement, made of a ledger's sums by class. All amounts are signed (IsNegative).
namespace paxledger {

enum class ReportKind : uint8_t { kBalanceSheet, kIncomeStatement };

struct ReportLine {
  const AccountClass* of = nullptr;  // nullptr: no class, but a line such as the retained earnings
  std::string_view key{};            // of such a line, in JSON
  std::string_view label{};
  WideAmount amount{};
  bool is_split = false;                   // the next lines are its parts, so only JSON shows it too
  bool is_overdrawn = false;               // it has the overdrawn accounts of `of`
  AccountType type = AccountType::kAsset;  // as which a line of a class is shown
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
  std::optional<Date> year_from{};           // the day at which retained earnings are split
  std::optional<Translation> translation{};  // with the rates that were used
};

/// What a report is made of.
struct ReportSums {
  ReportKind kind = ReportKind::kBalanceSheet;
  std::string ledger;
  Date from = kDateMin;
  Date through;
  LogTime at{};
  bool is_final = false;
  uint64_t edition = 0;  // of the calendar
  uint64_t chart_version = 0;
  Chart chart{};
  GroupSums classes{};              // in an income statement, without closing entries
  std::optional<Date> year_from{};  // of a balance sheet whose chart has a fiscal year
  GroupSums earlier_years{};        // the part of `classes` that belongs to the days before `year_from`
};

/// Shows each asset separately.
FinancialReport MakeFinancialReport(const ReportSums& sums);
/// Errors: kInvalidArgument  the message says what is wrong with the parameter `rate`
absl::StatusOr<FinancialReport> MakeTranslatedReport(const ReportSums& sums, const Translation& translation);

// report_documents.cc
std::string FinancialReportJson(const FinancialReport& report);
/// Amounts are in major units.
std::string FinancialReportCsv(const FinancialReport& report);
std::string FinancialReportHtml(const FinancialReport& report);

}  // namespace paxledger
