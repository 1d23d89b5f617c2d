// What an audit found, as documents, and where they are kept.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string>

#include "audit/report/documents.h"
#include "audit/report/html.h"
#include "audit/report/limits.h"
#include "audit/report/page_seal.h"
#include "audit/report/store.h"
#include "audit/report/text.h"
#include "base/digest.h"
#include "base/text/csv.h"
#include "tests/unit/audit/made_up_report.h"

namespace paxledger::audit {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

TEST(ReportText, IsForPeople) {
  EXPECT_EQ(MoneyText(1'234'567, "USD/2"), "12,345.67");
  EXPECT_EQ(MoneyText(999, "JPY/0"), "999");
  EXPECT_EQ(MoneyText(1'000, "JPY/0"), "1,000");
  EXPECT_EQ(SpanText(900), "900 µs");
  EXPECT_EQ(SpanText(38'000), "38 ms");
  EXPECT_EQ(SpanText(int64_t{3} * 86'400 * 1'000'000), "3 days");
  EXPECT_EQ(TimeText(1'735'689'600'000'001), "2025-01-01T00:00:00.000001Z");
}

TEST(ReportCsv, HasOneRowForEachFactAndAsManyFieldsInEach) {
  const AuditReport report = MadeUpReport();
  const std::string csv = ReportCsv(report);
  CsvReader rows(csv, ',');
  std::vector<std::string> fields;
  size_t count = 0;
  size_t flows = 0;
  while (rows.Next(&fields)) {
    ++count;
    EXPECT_EQ(fields.size(), 16u) << "line " << rows.line();
    if (fields.front() == "flow") ++flows;
  }
  EXPECT_TRUE(rows.status().ok());
  EXPECT_EQ(flows, report.flows.size());
  EXPECT_GT(count, flows + report.shards.size() + report.replicas.size());
}

TEST(ReportJson, IsValidWhateverTheJournalHolds) {
  AuditReport report;
  report.findings.emplace_back().ids = {"main/\xC3\xA4\xFF\xC3\x01"};
  report.in_flight.emplace_back().id = "\xE2\x82";
  EXPECT_THAT(ReportJson(report),
              AllOf(HasSubstr("[\"main/\xC3\xA4\\ufffd\\ufffd\\u0001\"]"), HasSubstr("\"\\ufffd\\ufffd\"")));
}

TEST(ReportHtml, NeedsNothingElseAndSaysTheVerdictFirst) {
  const std::string page = ReportHtml(MadeUpReport(), "the-id");
  EXPECT_LT(page.size(), 400'000u) << "however many hours there are";
  for (const char* outside : {"http:", "https:", "<script", "src=", "@import", "url("})
    EXPECT_THAT(page, Not(HasSubstr(outside)));
  EXPECT_LT(page.find("The audit found errors."), page.find("Findings"));
  EXPECT_THAT(page, HasSubstr("&lt;the journal&gt; ends there &amp; nobody"));
  EXPECT_THAT(page, HasSubstr("the-id"));
}

TEST(ReportHtml, OfAnEmptyClusterIsAPageToo) {
  AuditReport empty;
  empty.verdict = Verdict::kPass;
  EXPECT_THAT(ReportHtml(empty, "id"), HasSubstr("The audit found no errors."));
  EXPECT_THAT(ReportHtml(empty, "id"), HasSubstr("Data centres have equal states: not compared"));
}

TEST(ReportHtml, MoneyMayGoFromLedgerToLedgerAndBeOnItsWay) {
  AuditReport report;
  report.verdict = Verdict::kPass;
  report.assets = {{"loyalty", "USD/2", 1, 0, 30, 0}, {"main", "USD/2", 2, 100, 70, 0}};
  EXPECT_THAT(ReportHtml(report, "id"), Not(HasSubstr(">differ<")));
  report.assets[1].credits_posted = 60;
  EXPECT_THAT(ReportHtml(report, "id"), HasSubstr(">differ<"));
  report.in_flight = {{"main", "pay", {ShardId{1}}, 1}};
  EXPECT_THAT(ReportHtml(report, "id"), Not(HasSubstr(">differ<")));
  report.findings.emplace_back().check = Check::kClearingPairs;
  EXPECT_THAT(ReportHtml(report, "id"), HasSubstr(">differ<"));
}

TEST(Reports, SayWhoseDisksWereTrusted) {
  const AuditReport report = MadeUpReport();
  const char* said = "2025-01-01T00:00:00.000000Z";
  EXPECT_THAT(ReportJson(report),
              AllOf(HasSubstr("\"trusted_disks\":[{\"node\":\"dc2-<b>\",\"write\":81004"), HasSubstr(said)));
  EXPECT_THAT(ReportCsv(report), AllOf(HasSubstr("trusted_disk,dc2-<b>"), HasSubstr("after write 81004")));
  EXPECT_THAT(ReportHtml(report, "id"), AllOf(HasSubstr("dc2-&lt;b&gt;"), HasSubstr("81\u202F004")));
  EXPECT_THAT(ReportJson(AuditReport()), Not(HasSubstr("trusted")))
      << "where nobody said it nothing is new to a reader";
}

class FakeSigner : public Signer {
 public:
  std::string Sign(std::string_view text) const override { return "signed " + std::string(text); }
};

TEST(Reports, SumEachAssetOverAllLedgersAndNeverWrapAround) {
  const Uint128 half = Uint128{1} << 127;
  AuditReport report;
  report.assets = {{"a", "EUR/2", 1, half, half, 0},
                   {"a", "USD/2", 1, 0, 150'030, 4},
                   {"b", "EUR/2", 1, half, half, 0},
                   {"b", "USD/2", 2, 150'100, 70, 1}};
  EXPECT_THAT(ReportJson(report),
              HasSubstr(R"("totals":[{"asset":"EUR/2","accounts":2,)"
                        R"("debits_posted":"340282366920938463463374607431768211456",)"
                        R"("credits_posted":"340282366920938463463374607431768211456","held":"0"},)"
                        R"({"asset":"USD/2","accounts":3,"debits_posted":"150100",)"
                        R"("credits_posted":"150100","held":"5"}])"));
  EXPECT_THAT(ReportCsv(report), HasSubstr(",3,150100,150100,5,"));
  EXPECT_THAT(ReportCsv(report), HasSubstr(",2,340282366920938463463374607431768211456,"));
  EXPECT_THAT(ReportHtml(report, "id"), HasSubstr("682\u202F114.56"));
  EXPECT_THAT(ReportHtml(report, "id"), HasSubstr("1\u202F501.00</td><td class=\"n\">1\u202F501.00"));
}

TEST(PageSeal, CoversEveryOtherByteWhateverAReferenceSays) {
  AuditReport report = MadeUpReport();
  report.largest.front().reference =
      std::string(kSignatureMark).append("00").append(kReportIdMark).append("11");
  const FakeSigner signer;
  const std::string page = ReportHtml(report, "abc123", &signer);
  const auto holds = [&](const std::string& text) {
    const std::optional<PageSeal> seal = ReadSeal(text);
    return seal.has_value() && seal->report_id == "abc123" &&
           signer.Sign(seal->signed_text) == seal->signature;
  };
  EXPECT_TRUE(holds(page));
  EXPECT_FALSE(holds(page + " "));
  for (size_t at = 0; at < page.size(); at += 61) {
    std::string changed = page;
    changed[at] = changed[at] == '1' ? '2' : '1';
    EXPECT_FALSE(holds(changed)) << at;
  }
  const std::string without = ReportHtml(report, "abc123");
  EXPECT_FALSE(ReadSeal(without).has_value());
  EXPECT_THAT(without, AllOf(HasSubstr("Not signed"), Not(HasSubstr("audit verify"))));
}

class ReportStoreTest : public testing::Test {
 protected:
  ReportStoreTest() { std::filesystem::remove_all(folder_); }
  ~ReportStoreTest() override { std::filesystem::remove_all(folder_); }
  static AuditReport Small(int64_t at_us) {
    AuditReport report;
    report.made_at_us = at_us;
    report.verdict = Verdict::kPass;
    return report;
  }
  const std::string folder_ =
      testing::TempDir() + "reports-" + testing::UnitTest::GetInstance()->current_test_info()->name();
  FakeSigner signer_;
};

TEST_F(ReportStoreTest, AReportIsNamedByItsContentSignedAndStays) {
  const AuditReport report = MadeUpReport();
  absl::StatusOr<StoredReport> stored = ReportStore(folder_, &signer_).Add(report);
  ASSERT_TRUE(stored.ok()) << stored.status();
  EXPECT_EQ(stored->id, Sha256(ReportJson(report)).hex());
  const ReportStore again(folder_, nullptr);  // another process
  ASSERT_EQ(again.List().size(), 1u);
  EXPECT_EQ(again.List()[0].verdict, "fail");
  EXPECT_EQ(again.List()[0].made_at_us, report.made_at_us);
  EXPECT_EQ(*again.Read(stored->id, ReportForm::kJson), ReportJson(report));
  EXPECT_EQ(*again.Read(stored->id, ReportForm::kCsv), ReportCsv(report));
  EXPECT_EQ(*again.Read(stored->id, ReportForm::kHtml), ReportHtml(report, stored->id, &signer_));
  EXPECT_EQ(*again.Read(stored->id, ReportForm::kSignature), "signed paxledger report 1\n" + stored->id);
  EXPECT_TRUE(absl::IsNotFound(again.Read("other", ReportForm::kJson).status()));
}

TEST_F(ReportStoreTest, AnAlteredReportIsNotGivenOut) {
  absl::StatusOr<StoredReport> stored = ReportStore(folder_, nullptr).Add(Small(5));
  ASSERT_TRUE(stored.ok()) << stored.status();
  for (const auto& file : std::filesystem::recursive_directory_iterator(folder_)) {
    if (file.path().filename() != "report.json") continue;
    std::filesystem::permissions(file.path(), std::filesystem::perms::owner_all);
    std::ofstream(file.path(), std::ios::app) << " ";
  }
  EXPECT_TRUE(absl::IsDataLoss(ReportStore(folder_, nullptr).Read(stored->id, ReportForm::kJson).status()));
}

TEST_F(ReportStoreTest, TheNewestStay) {
  ReportStore store(folder_, nullptr);
  const auto kept = static_cast<int64_t>(limits::kReportsKept);
  for (int64_t i = 1; i <= kept + 3; ++i) ASSERT_TRUE(store.Add(Small(i)).ok());
  ASSERT_TRUE(store.Add(Small(kept)).ok()) << "the same again is the same";
  const std::vector<StoredReport> reports = store.List();
  ASSERT_EQ(reports.size(), limits::kReportsKept);
  EXPECT_EQ(reports.front().made_at_us, kept + 3);
  EXPECT_EQ(reports.back().made_at_us, 4);
}

TEST_F(ReportStoreTest, TheLastFullReplayThatPassedStays) {
  ReportStore store(folder_, nullptr);
  const auto kept = static_cast<int64_t>(limits::kReportsKept);
  for (int64_t i = 1; i <= kept + 5; ++i) {
    AuditReport report = Small(i);
    if (i == 3) report.verdict = Verdict::kFail;
    if (i > 3) report.builds_on = store.NewestPassed();
    report.incremental = i > 4;  // the fourth is of an older release
    ASSERT_TRUE(store.Add(report).ok());
  }
  ASSERT_EQ(store.List().size(), limits::kReportsKept + 1);
  EXPECT_EQ(store.List().back().made_at_us, 2);
  ASSERT_TRUE(store.Add(Small(kept + 6)).ok());
  EXPECT_EQ(store.List().size(), limits::kReportsKept) << "a newer full replay takes its place";
}

}  // namespace
}  // namespace paxledger::audit
