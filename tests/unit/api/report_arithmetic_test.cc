// Exchange rates, and an account's totals by code.
#include <gtest/gtest.h>

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "api/v1/accounts/code_totals.h"
#include "api/v1/reports/exchange_rate.h"
#include "api/v1/responses/render_charts.h"
#include "base/random.h"
#include "base/text/decimal.h"

namespace paxledger {
namespace {

std::string ConvertedText(const WideAmount& amount, const std::string& rate, uint32_t from, uint32_t to) {
  const std::optional<WideAmount> result = ExchangeRate::Parse(rate).value().Convert(amount, from, to);
  return result.has_value() ? SignedText(*result) : "too large";
}

TEST(ExchangeRate, IsAPlainDecimalNumber) {
  for (const char* text : {"", ".", "1.", ".5", "-1", "+1", "1e3", "1,5", "1.2.3", " 1",
                           "1234567890123456789", "0.1234567890123456789"})
    EXPECT_FALSE(ExchangeRate::Parse(text).has_value()) << text;
}

TEST(ExchangeRate, RoundsHalfAwayFromZeroAcrossScales) {
  EXPECT_EQ(ConvertedText(10'000, "1.0850", 2, 2), "10850");
  EXPECT_EQ(ConvertedText(1, "0.5", 2, 2), "1");
  EXPECT_EQ(ConvertedText(WideAmount{} - WideAmount(1), "0.5", 2, 2), "-1");
  EXPECT_EQ(ConvertedText(WideAmount{} - WideAmount(1), "0.499999999999999999", 2, 2), "0");
  EXPECT_EQ(ConvertedText(1000, "0.0067", 0, 2), "670");
  EXPECT_EQ(ConvertedText(199, "157", 2, 0), "312");
  EXPECT_EQ(ConvertedText(5, "1", 30, 0), "0");
  EXPECT_EQ(ConvertedText(5, "0", 0, 30), "0");
}

TEST(ExchangeRate, IsExactBeyond128Bits) {
  const WideAmount largest(~Uint128{0});
  EXPECT_EQ(ConvertedText(largest, "1.000000000000000001", 0, 0), "340282366920938463803656974352706674918");
  EXPECT_EQ(ConvertedText(largest, "1", 0, 11), largest.Text() + "00000000000");
  EXPECT_EQ(ConvertedText(largest, "1", 0, 12), "too large");
}

TEST(ExchangeRate, AgreesWithIntegerDivision) {
  Random random(1);
  for (int i = 0; i < 10'000; ++i) {
    const Uint128 amount = random.Below(uint64_t{1} << (1 + random.Below(60)));
    const Uint128 millionths = random.Below(uint64_t{1} << (1 + random.Below(40)));
    ASSERT_EQ(ConvertedText(amount, FormatDecimal(millionths, 6), 3, 2),
              WideAmount((amount * millionths + 5'000'000) / 10'000'000).Text());
  }
}

TEST(CodeTotals, EveryRowIsCompleteAcrossPassesAndCursors) {
  Random random(1);
  std::vector<StatementLine> lines(2000);
  std::map<std::string, CodeTotal, std::less<>> expected;
  for (StatementLine& line : lines) {
    line.line.key = {LogTime{1}, "t", 0};
    line.line.side = random.Below(2) == 0 ? Side::kDebit : Side::kCredit;
    line.line.amount = 1 + random.Below(100);
    const std::string code = random.Below(20) == 0 ? "" : "é" + std::to_string(random.Below(250));
    (random.Below(2) == 0 ? line.code : line.original.Edit().code) = code;
    CodeTotal& total = expected[code];
    ++total.lines;
    (line.line.side == Side::kDebit ? total.sums.debits : total.sums.credits) += line.line.amount;
  }
  std::map<std::string, CodeTotal, std::less<>> found;
  for (CodeTotals totals{LogTime{1}};; totals = totals.NextPass()) {
    for (const StatementLine& line : lines) {
      if (random.Below(50) == 0) totals = CodeTotals::Decode(totals.Encode()).value();
      totals.Add(line, PreferredCode::kOwn);
    }
    ASSERT_LE(totals.rows.size(), CodeTotals::kCodesMax);
    for (const auto& row : totals.rows) ASSERT_TRUE(found.insert(row).second) << row.first;
    if (!totals.has_later_codes) break;
  }
  EXPECT_TRUE(found == expected);
}

TEST(CodeTotals, ACursorWithACodeThatIsNoTextIsRejected) {
  CodeTotals totals{LogTime{1}};
  totals.rows["\xff"] = {};
  EXPECT_FALSE(CodeTotals::Decode(totals.Encode()).has_value());
}

}  // namespace
}  // namespace paxledger
