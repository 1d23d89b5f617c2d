// The fiscal year of a chart, and the requirements of its classes.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "audit/fold/journal_format.h"
#include "ledger/chart.h"
#include "ledger/fiscal_year.h"

namespace paxledger {
namespace {

std::string StoredChart(const Chart& chart) {
  std::string bytes;
  ByteWriter out(&bytes);
  WriteChart(out, chart);
  return bytes;
}

/// How many of the two decoders accept the bytes: the ledger's and the auditor's.
int DecodersThatAccept(const std::string& bytes) {
  ByteReader of_ledger(bytes);
  ReadChart(of_ledger);
  ByteReader of_auditor(bytes);
  audit::ReadChartOfAccounts(of_auditor, bytes);
  return (of_ledger.AtEnd() ? 1 : 0) + (of_auditor.AtEnd() ? 1 : 0);
}

AccountClass WalletsWithRequirements() {
  AccountClass wallets{"user:*", AccountType::kLiability};
  wallets.open_on_first_credit =
      AccountSpec{"USD/2", Side::kCredit, LimitRule::kDebitsMustNotExceedCredits, 0, ""};
  wallets.require = {"USD/2", LimitRule::kDebitsMustNotExceedCredits, Side::kCredit};
  return wallets;
}

TEST(FiscalYear, StartsOnADayThatEveryYearHas) {
  for (const char* text : {"01-01", "04-06", "02-28", "12-31"})
    EXPECT_EQ(YearStart::Parse(text)->Text(), text);
  for (const char* text :
       {"", "1-1", "00-01", "01-00", "13-01", "02-29", "04-31", "01/01", "+1-01", "2026-01-01"})
    EXPECT_FALSE(YearStart::Parse(text).has_value()) << text;
}

TEST(FiscalYear, ContainsEveryDayOnce) {
  const YearStart april{4, 6};
  for (Date date{19'000}; date < Date{21'000}; date = Next(date)) {
    const bool is_first = DateText(date).ends_with("-04-06");
    ASSERT_EQ(april.FirstDayOfYear(date), is_first ? date : april.FirstDayOfYear(Date{date.value - 1}));
  }
  EXPECT_EQ(april.FirstDayOfYear(kDateMin), kDateMin);
  EXPECT_EQ(DateText(april.FirstDayOfYear(kDateMax)), "9999-04-06");
}

TEST(ChartRules, AChartWithoutThemKeepsItsBytes) {
  const Chart chart({{"a", AccountType::kRevenue}}, Chart::Strict::kYes);
  EXPECT_EQ(chart.NewestFeature(), Feature::kCharts);
  EXPECT_EQ(StoredChart(chart), std::string("\1\1\1a\4\0\0", 7));
}

TEST(ChartRules, EachFieldIsStoredAndLeavesTheSumsAlone) {
  std::vector<AccountClass> classes(5, {"a", AccountType::kExpense});
  classes[1].pays_refunds = true;
  classes[2].require.asset = "EUR/2";
  classes[3].require.limit = LimitRule::kNone;
  classes[4].require.normal_side = Side::kDebit;
  const Chart plain({classes[0]}, Chart::Strict::kNo);
  std::vector<Chart> charts = {Chart({classes[0]}, Chart::Strict::kNo, {YearStart{4, 6}, ""}),
                               Chart({classes[0]}, Chart::Strict::kNo, {std::nullopt, "closing"})};
  for (size_t i = 1; i < classes.size(); ++i) charts.push_back(Chart({classes[i]}, Chart::Strict::kNo));
  for (const Chart& chart : charts) {
    const std::string bytes = StoredChart(chart);
    ByteReader in(bytes);
    EXPECT_TRUE(ReadChart(in) == chart && chart != plain && chart.NewestFeature() == Feature::kChartRules);
    EXPECT_EQ(chart.fingerprint(), plain.fingerprint());
    EXPECT_EQ(DecodersThatAccept(bytes), 2);
    ByteReader audited(bytes);
    EXPECT_EQ(audit::ReadChartOfAccounts(audited, bytes).classes.at(0).pays_refunds,
              chart.classes()[0].pays_refunds);
  }
}

TEST(ChartRules, BothDecodersRejectAChartThatContradictsItself) {
  std::vector<AccountClass> classes(4, WalletsWithRequirements());
  classes[1].require.asset = "EUR/2";
  classes[2].require.limit = LimitRule::kNone;
  classes[3].require.normal_side = Side::kDebit;
  for (size_t i = 0; i < classes.size(); ++i)
    EXPECT_EQ(DecodersThatAccept(StoredChart(Chart({classes[i]}, Chart::Strict::kNo))), i == 0 ? 2 : 0) << i;
  EXPECT_EQ(DecodersThatAccept(StoredChart(Chart({}, Chart::Strict::kNo, {YearStart{2, 29}, ""}))), 0);
}

}  // namespace
}  // namespace paxledger
