// Text that others wrote, wherever we write it: on a terminal, into CSV, journals, XML and HTML it is seen, and does nothing.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "audit/export/camt053.h"
#include "audit/export/journal.h"
#include "audit/report/documents.h"
#include "audit/report/html.h"
#include "base/text/csv.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

// Clears the screen, forges a line, turns the direction of writing, and ends a CDATA section.
constexpr char kActs[] = "\x1b[2Jbill\n2026-01-01 pay-9\xC2\x9B\xE2\x80\xAE]]><b>";

struct ShownCase {
  const char* name;
  std::string text;
  std::string shown;
};
class ShownText : public testing::TestWithParam<ShownCase> {};
TEST_P(ShownText, IsOneLineInWhichEverythingIsSeen) { EXPECT_EQ(Shown(GetParam().text), GetParam().shown); }
INSTANTIATE_TEST_SUITE_P(Texts, ShownText,
                         testing::Values(ShownCase{"Plain", "bill 7", "bill 7"},
                                         ShownCase{"WideAndCombined", "Zoë 東京 🚲 नि", "Zoë 東京 🚲 नि"},
                                         ShownCase{"LineEnds", "a\r\nb\tc", "a\\r\\nb\\tc"},
                                         ShownCase{"Escape", "\x1b[2J", "\\u001b[2J"},
                                         ShownCase{"Nul", std::string("a\0b", 3), "a\\u0000b"},
                                         ShownCase{"Delete", "\x7F", "\\u007f"},
                                         ShownCase{"Latin1Control",
                                                   "\xC2\x9B"
                                                   "2J",
                                                   "\\u009b2J"},
                                         ShownCase{"NextLine", "\xC2\x85", "\\u0085"},
                                         ShownCase{"LineAndParagraph", "\xE2\x80\xA8\xE2\x80\xA9",
                                                   "\\u2028\\u2029"},
                                         ShownCase{"OtherDirection",
                                                   "\xE2\x80\xAE"
                                                   "001\xE2\x81\xA6",
                                                   "\\u202e001\\u2066"},
                                         ShownCase{"NoUtf8",
                                                   "a\x9B\xFF"
                                                   "b",
                                                   "a\\x9b\\xffb"}),
                         [](const auto& info) { return info.param.name; });

TEST(TableOfTexts, HasOneLineForEachRow) {
  TextTable table({"transfer", "reference"});
  table.Add({"pay-1", kActs});
  table.Add({"pay-2", "bill 8"});
  const std::string text = table.Render();
  EXPECT_EQ(std::count(text.begin(), text.end(), '\n'), 3);
  EXPECT_THAT(text, Not(HasSubstr("\x1b")));
}

TEST(SaidText, ShowsItsArgumentsAndKeepsItsOwnLines) {
  testing::internal::CaptureStdout();
  Say("%s of\n  %s: %d\n", std::string("a\nb"), "\x1b[1m", 7);
  EXPECT_EQ(testing::internal::GetCapturedStdout(), "a\\nb of\n  \\u001b[1m: 7\n");
}

struct CellCase {
  const char* name;
  std::string text;
  std::string cell;
};
class CsvCell : public testing::TestWithParam<CellCase> {};
TEST_P(CsvCell, IsNoFormulaAndIsReadAsItWas) {
  std::string csv = "x,";
  AppendCsvField(&csv, GetParam().text);
  EXPECT_EQ(csv.substr(2), GetParam().cell);
  CsvReader reader(csv, ',');
  std::vector<std::string> record;
  ASSERT_TRUE(reader.Next(&record)) << reader.status();
  EXPECT_THAT(record, ElementsAre("x", GetParam().text));
}
INSTANTIATE_TEST_SUITE_P(
    Texts, CsvCell,
    testing::Values(CellCase{"Plain", "bill 7-8 = 9", "bill 7-8 = 9"}, CellCase{"Empty", "", ""},
                    CellCase{"Equals", "=1+1", "'=1+1"}, CellCase{"Plus", "+1", "'+1"},
                    CellCase{"Minus", "-1", "'-1"}, CellCase{"At", "@SUM(A1)", "'@SUM(A1)"},
                    CellCase{"Tab", "\t=1", "\"'\t'=1\""}, CellCase{"LineEnd", "\r\nx", "\"'\r\nx\""},
                    CellCase{"FullWidth", "＝1＋1", "'＝1＋1"},
                    CellCase{"AfterBlanks", " \xC2\xA0\xE3\x80\x80=1", "' \xC2\xA0\xE3\x80\x80=1"},
                    CellCase{"AfterNothingThatIsSeen", "\xE2\x80\x8B=1", "'\xE2\x80\x8B=1"},
                    CellCase{"AfterAQuote", "\"=1", "\"'\"\"=1\""},
                    CellCase{"MarkedByThePayer", "'=1", "''=1"}, CellCase{"MarkedTwice", "''=1", "'''=1"},
                    CellCase{"Apostrophe", "'tis", "'tis"}, CellCase{"AfterASemicolon", "a;=1", "\"a;'=1\""},
                    CellCase{"AfterAComma", "a,=1", "\"a,'=1\""},
                    CellCase{"InTheNextLine", "a\n=1", "\"a\n'=1\""},
                    CellCase{"MarkedBehindASemicolon", "a;'=1", "\"a;''=1\""},
                    CellCase{"ByteOrderMark", "\xEF\xBB\xBFx", "\"\xEF\xBB\xBFx\""}),
    [](const auto& info) { return info.param.name; });

TEST(CsvFile, OfOurOwnFilesIsImportedAsItWas) {
  std::string rejects = "row,id,code\r\n7,";
  AppendCsvField(&rejects, "@pay-7");
  rejects += ",insufficient_funds\r\n";
  EXPECT_THAT(rejects, HasSubstr("7,'@pay-7,"));
  CsvReader reader(rejects, ',');
  std::vector<std::string> fields;
  ASSERT_TRUE(reader.Next(&fields));
  ASSERT_TRUE(reader.Next(&fields));
  EXPECT_THAT(fields, ::testing::ElementsAre("7", "@pay-7", "insufficient_funds"));
  EXPECT_FALSE(reader.Next(&fields));
}

TEST(AuditCsv, HasTextsAsTextsAndAmountsAsNumbers) {
  audit::AuditReport report;
  report.findings.emplace_back().text = "=cmd|'/c'!A0";
  audit::InFlight& one = report.in_flight.emplace_back();
  one.ledger = "main";
  one.id = "-pay";
  audit::AssetFacts& asset = report.assets.emplace_back();
  asset.debits_posted = 1250;
  const std::string csv = ReportCsv(report);
  EXPECT_THAT(csv, HasSubstr(",'=cmd|'/c'!A0\n"));
  EXPECT_THAT(csv, HasSubstr(",main,'-pay,"));
  EXPECT_THAT(csv, HasSubstr(",1250,"));
}

audit::ExportedTransfer ActingTransfer() {
  return {.id = "pay-1",
          .debit_account = {"main", "a"},
          .credit_account = {"main", "b"},
          .amount = 5,
          .asset = "USD/2",
          .committed_at_us = 1'767'225'600'000'000,
          .code = kActs,
          .reference = kActs};
}

TEST(Journals, HaveOneLineForEachText) {
  for (const audit::JournalFormat format :
       {audit::JournalFormat::kHledger, audit::JournalFormat::kLedger, audit::JournalFormat::kBeancount}) {
    std::string out;
    audit::JournalWriter(format).AddTransfer(ActingTransfer(), &out);
    for (const char* acts : {"\x1b", "\xC2\x9B", "\xE2\x80\xAE", "\n2026-01-01 pay-9"})
      EXPECT_THAT(out, Not(HasSubstr(acts)));
    EXPECT_THAT(out, HasSubstr("%1B"));
  }
}

TEST(Camt053, HoldsNoControlCharacterAndNoMarkup) {
  audit::Camt053Head head;
  head.ledger = "main";
  head.account = "a";
  head.asset = "USD/2";
  std::string out;
  audit::Camt053Writer(head).AddEntry(ActingTransfer(), &out);
  for (const char* acts : {"\x1b", "\xC2\x9B", "]]>", "<b>"}) EXPECT_THAT(out, Not(HasSubstr(acts)));
}

TEST(Html, HoldsNoControlCharacterAndNoMarkup) {
  const std::string out = audit::Html(kActs);
  for (const char* acts : {"\x1b", "\xC2\x9B", "\xE2\x80\xAE", "<b>"}) EXPECT_THAT(out, Not(HasSubstr(acts)));
}

}  // namespace
}  // namespace paxledger
