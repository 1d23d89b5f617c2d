// The lines of `ledgerctl import --format requests`: how they are split, parsed, compared and ordered.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "ops/ledgerctl/import/request_file.h"
#include "ops/ledgerctl/import/request_rounds.h"
#include "ops/ledgerctl/import/request_trials.h"

namespace paxledger {
namespace {

using std::string_literals::operator""s;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

absl::StatusOr<ImportLine> Parse(std::string_view text) {
  JsonDocument json;
  return ParseRequestLine(text, "main", &json);
}

std::string Transfer(const char* id, const char* from, const char* to, const std::string& more = "") {
  return absl::StrCat(R"({"transfer":{"id":")", id, R"(","debit_account":")", from, R"(","credit_account":")",
                      to, R"(","amount":"1")", more, "}}");
}

/// "NUMBER:TEXT " for each line, or the error.
std::string Split(const std::string& file) {
  std::string lines;
  const absl::Status status =
      ForEachRequestLine(files::Spool(file), [&](uint64_t number, std::string_view text) {
        absl::StrAppend(&lines, number, ":", std::string(text), " ");
      });
  return status.ok() ? lines : std::string(status.message());
}

TEST(RequestFile, MarksLineEndsAndBlankLinesChangeNothing) {
  EXPECT_EQ(Split("{a}\n\n{b}\n"), "1:{a} 3:{b} ");
  EXPECT_EQ(Split("\xEF\xBB\xBF{a}\r\n \t\r\n{b}"), "1:{a} 3:{b} ");
}

TEST(RequestFile, NamesWhyItCannotBeRead) {
  EXPECT_THAT(Split("\xFF\xFE{\0}\0"s), HasSubstr("is UTF-16"));
  EXPECT_THAT(Split("\0{\0}"s), HasSubstr("is UTF-16"));
  EXPECT_THAT(Split("{\0\0\0}\0\0\0"s), HasSubstr("is UTF-32"));
  EXPECT_THAT(Split("\x1F\x8B\x08\0"s), HasSubstr("gzip"));
  EXPECT_THAT(Split("{}\nM\xFCller\n"), HasSubstr("line 2 is not UTF-8"));
  EXPECT_THAT(Split("{}\n" + std::string(3 << 20, 'x')), HasSubstr("line 2 has more than"));
  EXPECT_EQ(Split("\r\n\n"), "the file has no lines");
}

TEST(ImportLine, NamesTheWrongField) {
  const std::vector<std::pair<std::string, std::string>> cases = {
      {"[]", "with one key"},
      {"{}", "with one key"},
      {R"({"payment":{}})", "with one key"},
      {R"({"account":{},"refund":{}})", "with one key"},
      {R"({"refund":7})", "/refund must be an object"},
      {R"({"account":{"asset":"EUR/2"}})", "/account/id is missing"},
      {R"({"account":{"id":"a","asset":"EUR/2","frozen":"yes"}})", "/account/frozen"},
      {R"({"account":{"id":"a","asset":"EUR/2","force":true}})", "/account/force"},
      {R"({"refund":{"id":"r"}})", "/refund/of"},
      {R"({"refund":{"of":"t"}})", "/refund/id is missing"},
      {R"({"transaction":{"id":"t","transfers":[{"debit_account":"a","credit_account":"b","amount":"1.5"}]}})",
       "/transaction/transfers/0/amount"},
      {Transfer("t", "a", "b", R"(,"colour":1)"), "/transfer/colour"},
      {Transfer("t", "a", "b", std::string(256 << 10, ' ')), "/transfer must have at most 262144 bytes"}};
  for (const auto& [line, error] : cases)
    EXPECT_THAT(std::string(Parse(line).status().message()), HasSubstr(error));
}

TEST(ImportLine, HasTheDepthLimitOfASingleRequest) {
  const auto nested = [](size_t depth) {  // of the body
    return Parse(
        Transfer("t", "a", "b",
                 R"(,"metadata":{"k":)" + std::string(depth - 2, '[') + std::string(depth - 2, ']') + "}"));
  };
  EXPECT_TRUE(nested(limits::kJsonDepthMax - 2)->fits_in_batch);
  EXPECT_FALSE(nested(limits::kJsonDepthMax - 1)->fits_in_batch);
  EXPECT_TRUE(nested(limits::kJsonDepthMax).ok());
  EXPECT_FALSE(nested(limits::kJsonDepthMax + 1).ok());
}

TEST(ImportLine, AnAccountIsComparedInTheFieldsThatItsLineNames) {
  const auto compare = [](const std::string& fields) {
    return *CompareWithAccount(*Parse(R"({"account":{"id":"a",)" + fields + "}}"),
                               R"({"id":"a","asset":"EUR/2",
        "normal_side":"debit","limit":"debits_must_not_exceed_credits","overdraft":"5","metadata":{"a":1,"b":2},
        "frozen":"debits","status":"open","spending":{"payment":null,"day":"7","month":"9"},"version":3})");
  };
  const AccountDifferences same = compare(R"("asset":"EUR/2","metadata":{"b":2.0},"spending":{"month":"9"})");
  EXPECT_THAT(same.fixed, IsEmpty());
  EXPECT_THAT(same.changeable, IsEmpty());
  EXPECT_FALSE(same.needs_closing);
  const AccountDifferences other = compare(
      R"("asset":"USD/2","normal_side":"credit","limit":"debits_must_not_exceed_credits","overdraft":"0",
         "frozen":"none","spending":{"day":null},"status":"closed")");
  EXPECT_THAT(other.fixed, ElementsAre("asset", "normal_side"));
  EXPECT_THAT(other.changeable, ElementsAre("overdraft", "frozen", "spending"));
  EXPECT_TRUE(other.needs_closing);
}

std::vector<std::vector<size_t>> RoundsOf(const std::vector<std::string>& texts) {
  std::vector<ImportLine> lines;
  std::vector<const ImportLine*> all;
  lines.reserve(texts.size());
  all.reserve(texts.size());
  for (const std::string& text : texts) all.push_back(&lines.emplace_back(*Parse(text)));
  return PlanRounds(all, [](std::string_view account) { return account.starts_with("c:"); });
}

TEST(RequestRounds, OnlyOrderedAccountsAndRepeatedIdsWait) {
  EXPECT_THAT(
      RoundsOf({Transfer("0", "bank", "c:1"), Transfer("1", "bank", "c:2"), Transfer("2", "c:1", "c:2"),
                Transfer("3", "c:2", "bank"), Transfer("0", "bank", "shop"), Transfer("5", "bank", "shop")}),
      ElementsAre(ElementsAre(0, 1, 5), ElementsAre(2, 4), ElementsAre(3)));
}

TEST(RequestRounds, RefundsWaitForThoseThatCanDeclineThem) {
  EXPECT_THAT(RoundsOf({R"({"refund":{"id":"0","of":"a","advice":true}})",
                        R"({"refund":{"id":"1","of":"b","advice":true}})",
                        R"({"refund":{"id":"2","of":"a~1","advice":true}})",
                        R"({"refund":{"id":"3","of":"1","advice":true}})",
                        R"({"refund":{"id":"4","of":"c"}})", R"({"refund":{"id":"5","of":"d"}})"}),
              ElementsAre(ElementsAre(0, 1, 4), ElementsAre(2, 3, 5)));
}

TEST(TrialFilter, TheEarliestPlainAdviceStandsForTheOthers) {
  TrialFilter filter;
  filter.AddOpenAccount("a", "EUR/2");
  filter.AddOpenAccount("b", "EUR/2");
  filter.AddOpenAccount("dollars", "USD/2");
  const std::string advice = R"(,"advice":true)";
  std::vector<ImportLine> lines;
  for (const std::string& text :
       {Transfer("0", "a", "b", advice + R"(,"effective_date":"2020-02-01")"),
        Transfer("1", "b", "a", advice + R"(,"effective_date":"2020-01-01","asset":"EUR/2")"),
        Transfer("2", "a", "b", advice + R"(,"effective_at":"2020-03-01T00:00:00Z")"),
        Transfer("3", "a", "b", R"(,"force":true)"), Transfer("4", "a", "a", advice),
        Transfer("5", "a", "dollars", advice), Transfer("6", "a", "unknown", advice),
        Transfer("7", "a", "b", advice + R"(,"asset":"USD/2")"),
        Transfer("8", "a", "b", advice + R"(,"credit_ledger":"other")"),
        Transfer("9", "a", "b", advice + R"(,"conditions":[{"account":"a","balance":{"gte":"1"}}])")})
    lines.push_back(*Parse(text));
  std::vector<const ImportLine*> all;
  all.reserve(lines.size());
  for (const ImportLine& line : lines) all.push_back(&line);
  EXPECT_THAT(filter.Select(all).covered, ElementsAre(0, 1, 2));
  EXPECT_THAT(filter.Select(all).samples, ElementsAre(1, 2));
  filter.ForgetAccounts();
  EXPECT_THAT(filter.Select(all).covered, IsEmpty());
}

}  // namespace
}  // namespace paxledger
