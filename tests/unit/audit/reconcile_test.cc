#include "audit/reconcile/reconcile.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "audit/reconcile/external_statement.h"
#include "audit/reconcile/limits.h"
#include "base/random.h"

namespace paxledger::audit {
namespace {

using Lines = std::vector<MoneyLine>;
constexpr MatchedBy kReference = MatchedBy::kReference;
constexpr MatchedBy kAmount = MatchedBy::kAmount;

MoneyLine In(std::string reference, Uint128 amount, int64_t day) {
  return {std::move(reference), Flow::kCredit, amount, day};
}

TEST(Reconcile, MatchesByReferenceAmountAndDay) {
  const Lines here = {In("a", 100, 10), In("b", 200, 10)};
  const Lines there = {In("b", 200, 12), In("a", 100, 10)};
  const Reconciliation result = Reconcile(here, there, 2);
  EXPECT_EQ(result.matched, (std::vector<LinePair>{{1, 0, kReference}, {0, 1, kReference}}));
  EXPECT_TRUE(result.differing.empty() && result.missing_here.empty() && result.missing_there.empty());
}

TEST(Reconcile, SaysWhatEitherSideLacks) {
  const Reconciliation result =
      Reconcile(Lines{In("a", 100, 1), In("b", 7, 1)}, Lines{In("c", 5, 1), In("a", 100, 1)}, 0);
  EXPECT_EQ(result.matched, (std::vector<LinePair>{{0, 1, kReference}}));
  EXPECT_EQ(result.missing_here, std::vector<size_t>{0});
  EXPECT_EQ(result.missing_there, std::vector<size_t>{1});
}

TEST(Reconcile, TheSameAmountTwiceNeedsTwoPartners) {
  const Reconciliation result = Reconcile(Lines{In("", 50, 1), In("", 50, 1)}, Lines{In("", 50, 1)}, 0);
  EXPECT_EQ(result.matched, (std::vector<LinePair>{{0, 0, kAmount}}));
  EXPECT_EQ(result.missing_there, std::vector<size_t>{1});
}

TEST(Reconcile, ADuplicateOfAReferenceIsMissing) {
  const Reconciliation result = Reconcile(Lines{In("a", 50, 1)}, Lines{In("a", 50, 1), In("a", 50, 1)}, 0);
  EXPECT_EQ(result.matched, (std::vector<LinePair>{{0, 0, kReference}}));
  EXPECT_EQ(result.missing_here, std::vector<size_t>{1});
}

TEST(Reconcile, TheSameReferenceWithAnotherAmountOrFarApartDiffers) {
  const Lines here = {In("a", 100, 1), In("b", 5, 1)};
  const Lines there = {In("a", 101, 1), In("b", 5, 9)};
  const Reconciliation result = Reconcile(here, there, 3);
  EXPECT_EQ(result.differing, (std::vector<LinePair>{{0, 0, kReference}, {1, 1, kReference}}));
  EXPECT_TRUE(result.matched.empty());
}

TEST(Reconcile, AReferenceGoesBeforeAnAmount) {
  // By amount alone the first of theirs would take the first of ours.
  const Lines here = {In("a", 100, 1), In("b", 100, 1)};
  const Lines there = {In("bank-1", 100, 1), In("a", 100, 1)};
  const Reconciliation result = Reconcile(here, there, 3);
  EXPECT_EQ(result.matched, (std::vector<LinePair>{{1, 0, kAmount}, {0, 1, kReference}}));
}

TEST(Reconcile, ShiftedDaysStillPairAsManyAsCanBe) {
  // Each of theirs is two days later; the nearest partner of the first would be the second's only one.
  const Lines here = {In("", 9, 1), In("", 9, 3), In("", 9, 5)};
  const Lines there = {In("", 9, 3), In("", 9, 5), In("", 9, 7)};
  EXPECT_EQ(Reconcile(here, there, 2).matched.size(), 3u);
  EXPECT_EQ(Reconcile(here, there, 1).matched.size(), 2u);
}

TEST(Reconcile, ACreditIsNoDebit) {
  const Lines here = {In("a", 100, 1)};
  const Lines there = {{"", Flow::kDebit, 100, 1}, {"a", Flow::kDebit, 100, 1}};
  const Reconciliation result = Reconcile(here, there, 0);
  EXPECT_TRUE(result.matched.empty());
  EXPECT_EQ(result.differing, (std::vector<LinePair>{{0, 1, kReference}}));
}

TEST(Reconcile, UsesEveryLineOnceWhateverTheLinesAre) {
  Random random(7);
  for (int round = 0; round < 200; ++round) {
    const auto lines = [&] {
      Lines made(random.Below(40));
      for (MoneyLine& line : made) {
        line = In(random.Below(3) == 0 ? "" : absl::StrCat("r", random.Below(12)), 1 + random.Below(4),
                  static_cast<int64_t>(random.Below(9)));
        if (random.Below(4) == 0) line.flow = Flow::kDebit;
      }
      return made;
    };
    const Lines here = lines();
    const Lines there = lines();
    const int64_t days = static_cast<int64_t>(random.Below(4));
    const Reconciliation result = Reconcile(here, there, days);
    std::vector<int> ours(here.size());
    std::vector<int> theirs(there.size());
    for (const auto* pairs : {&result.matched, &result.differing}) {
      for (const LinePair& pair : *pairs) {
        ++ours[pair.here];
        ++theirs[pair.there];
      }
    }
    for (const LinePair& pair : result.matched) {
      EXPECT_EQ(here[pair.here].amount, there[pair.there].amount);
      EXPECT_EQ(here[pair.here].flow, there[pair.there].flow);
      EXPECT_LE(std::abs(here[pair.here].day - there[pair.there].day), days);
    }
    for (size_t line : result.missing_there) ++ours[line];
    for (size_t line : result.missing_here) ++theirs[line];
    EXPECT_EQ(ours, std::vector<int>(here.size(), 1));
    EXPECT_EQ(theirs, std::vector<int>(there.size(), 1));
  }
}

StatementFormat Format() {
  StatementFormat format;
  format.reference = "{ref}";
  format.amount = "{amount}";
  format.date = "{date}";
  return format;
}

TEST(ExternalStatement, ReadsSignedAmounts) {
  absl::StatusOr<ExternalStatement> read = ReadExternalStatement(
      "date,ref,amount\n2026-01-31T12:00:00Z,a,10.5\n1970-01-02,\"b,c\", -3\n", Format(), 2);
  ASSERT_TRUE(read.ok()) << read.status();
  ASSERT_EQ(read->lines.size(), 2u);
  EXPECT_EQ(read->lines[0].reference, "a");
  EXPECT_TRUE(read->lines[0].amount == 1050 && read->lines[0].flow == Flow::kCredit);
  EXPECT_EQ(read->lines[0].day, 20'484);
  EXPECT_TRUE(read->lines[1].amount == 300 && read->lines[1].flow == Flow::kDebit);
  EXPECT_EQ(read->lines[1].day, 1);
  EXPECT_EQ(read->line_in_file, (std::vector<size_t>{2, 3}));
}

TEST(ExternalStatement, ReadsDebitsOfTheirOwnColumnAndOtherDates) {
  StatementFormat format = Format();
  format.delimiter = ';';
  format.amount = "{in}";
  format.debit = "{out}";
  format.date_format = "%d.%m.%Y";
  format.perspective = Perspective::kOpposite;
  absl::StatusOr<ExternalStatement> read =
      ReadExternalStatement("date;ref;in;out\n02.01.1970;a;;7\n02.01.1970;b;8;0.00\n", format, 0);
  ASSERT_TRUE(read.ok()) << read.status();
  EXPECT_TRUE(read->lines[0].amount == 7 && read->lines[0].flow == Flow::kCredit);
  EXPECT_TRUE(read->lines[1].amount == 8 && read->lines[1].flow == Flow::kDebit);
}

TEST(ExternalStatement, BoundsWhatAFileMayAskFor) {
  const auto error = [](const std::string& csv, const StatementFormat& format) {
    return std::string(ReadExternalStatement(csv, format, 2).status().message());
  };
  const std::string header = "date,ref,amount\n";
  const std::string commas(limits::kReconciliationColumnsMax, ',');
  EXPECT_EQ(error("date,ref,amount" + commas, Format()), "line 1: more than 256 fields");
  EXPECT_EQ(CheckStatementFormat("date,ref,amount" + commas, Format()).message(),
            "line 1: more than 256 fields");
  EXPECT_EQ(error(header + "2026-01-31,a,1" + commas, Format()), "line 2: more than 256 fields");
  const std::string field(limits::kReconciliationFieldBytesMax, 'x');
  EXPECT_EQ(error(header + "2026-01-31," + field + ",1", Format()), "");
  EXPECT_EQ(error(header + "2026-01-31," + field + "x,1", Format()),
            "line 2: a field is longer than 4096 bytes");
  EXPECT_EQ(error(header + "2026-01-31,\"" + field + "x\",1", Format()),
            "line 2: a field is longer than 4096 bytes");
  StatementFormat twice = Format();
  twice.reference = "{ref}{ref}";
  EXPECT_EQ(error(header + "2026-01-31," + field + ",1", twice),
            "line 2: a template expands to more than 4096 bytes");
  std::string rows = header;
  for (size_t bytes = 0; bytes <= limits::kReconciliationTextBytesMax; bytes += field.size())
    absl::StrAppend(&rows, "2026-01-31,", field, ",1\n");
  EXPECT_EQ(error(rows, Format()), "line 4098: the total size of the references is too large");
}

TEST(ExternalStatement, KnowsTheYearsThatBooksMayHave) {
  StatementFormat format = Format();
  format.date_format = "%Y-%m-%d ";
  for (const char* date : {"1969-12-31", "10000-01-01", "-5-01-01", "infinite-future", "infinite-past"}) {
    const std::string csv = absl::StrCat("date,ref,amount\n", date, ",a,1\n");
    EXPECT_THAT(std::string(ReadExternalStatement(csv, format, 2).status().message()),
                testing::HasSubstr("the year must be from 1970 to 9999"))
        << date;
  }
  absl::StatusOr<ExternalStatement> last =
      ReadExternalStatement("date,ref,amount\n9999-12-31,a,1\n", format, 2);
  ASSERT_TRUE(last.ok()) << last.status();
  EXPECT_EQ(last->lines[0].day, 2'932'896);
}

TEST(ExternalStatement, NamesWhatIsWrong) {
  const auto error = [](std::string_view csv) {
    return std::string(ReadExternalStatement(csv, Format(), 2).status().message());
  };
  EXPECT_EQ(error("date,ref,amount\n2026-01-31,a,1\n2026-01-31,a,1.005\n"),
            "line 3: amount '1.005': more decimals than the asset has");
  EXPECT_EQ(error("date,ref,amount\n2026-01-31,a\n"), "line 2: 2 fields, where the first line has 3");
  EXPECT_NE(error("date,ref,amount\n31.1.2026,a,1\n").find("line 2: date '31.1.2026'"), std::string::npos);
  EXPECT_NE(error("date,amount\n").find("no column 'ref'"), std::string::npos);
  EXPECT_FALSE(CheckStatementFormat("", Format()).ok());
  EXPECT_TRUE(CheckStatementFormat("date,ref,amount\nbad", Format()).ok());
}

}  // namespace
}  // namespace paxledger::audit
