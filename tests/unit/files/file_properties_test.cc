// What holds of any file, by seeds.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unicode/unistr.h>

#include <array>
#include <cstdint>
#include <cstdlib>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_replace.h"
#include "base/random.h"
#include "files/cells/text.h"
#include "files/payments/payment_list.h"
#include "files/rows/reader.h"
#include "tests/files/any_file.h"

namespace paxledger::files {
namespace {

struct Movement {
  Day day;
  int64_t cents;
  std::string reference;
};
using Movements = std::vector<Movement>;

const char* Pick(Random& random, std::vector<const char*> of) { return of[random.Below(of.size())]; }
std::string Written(const char* format, Day day) {
  return absl::FormatTime(format, absl::FromUnixMicros(day * kDayMicros), absl::UTCTimeZone());
}
std::string Units(int64_t cents, const char* mark = ".") {
  return absl::StrFormat("%d%s%02d", std::abs(cents) / 100, mark, std::abs(cents) % 100);
}
std::string Escaped(const std::string& text) {
  return absl::StrReplaceAll(text, {{"&", "&amp;"}, {"<", "&lt;"}});
}

std::string AsTable(const Movements& all, Random& random) {
  const std::string separator = Pick(random, {",", ";", "\t", "|"}), end = Pick(random, {"\n", "\r\n", "\r"});
  const char* mark = Pick(random, {".", ","});
  const char* thousands = Pick(random, {"", " ", "'", *mark == '.' ? "," : "."});
  const char* minus = Pick(random, {"-#", "#-", "(#)", "# DR", "-# EUR"});
  const char* days = Pick(random, {"%Y-%m-%d", "%d.%m.%Y", "%d/%m/%Y", "%m/%d/%Y", "%m/%d/%y", "%y-%m-%d",
                                   "%Y%m%d", "%d %b %Y", "%B %e, %Y"});
  const bool terse = random.Chance(1, 2);
  std::string text = random.Chance(1, 2) ? Cat("Account 7, savings", end, end) : "";
  const auto add = [&](Cells cells) {
    for (std::string& cell : cells) {
      if (Holds(cell, separator) || Holds(cell, "\""))
        cell = Cat("\"", absl::StrReplaceAll(cell, {{"\"", "\"\""}}), "\"");
    }
    text += Cat(absl::StrJoin(cells, separator), terse ? "" : separator, end,
                random.Chance(1, 5) ? separator + end : "");
  };
  add({Pick(random, {"date", "DATE", "Fecha"}), Pick(random, {"Amount", "Betrag (EUR)"}), " reference"});
  for (const Movement& one : all) {
    std::string amount = Units(one.cents, mark);
    for (std::ptrdiff_t at = std::ssize(amount) - 6; at > 0; at -= 3)
      amount.insert(static_cast<size_t>(at), thousands);
    if (terse && one.cents % 100 == 0) amount.resize(amount.size() - 3);
    add({Written(days, one.day), one.cents < 0 ? absl::StrReplaceAll(minus, {{"#", amount}}) : amount,
         one.reference});
  }
  return text;
}

/// camt, MT940, OFX, BAI2, and a workbook.
std::array<std::string, 5> AsStatements(const Movements& all) {
  std::string camt, mt940, ofx, bai2, sheet;
  int64_t sum = 0, total = 0;
  for (const auto& [day, cents, reference] : all) {
    const std::string with_sign = (cents < 0 ? "-" : "") + Units(cents);
    camt += Cat("<Ntry><Amt Ccy='EUR'>", Units(cents), "</Amt><CdtDbtInd>", cents < 0 ? "DBIT" : "CRDT",
                "</CdtDbtInd><Sts>BOOK</Sts><BookgDt><Dt>", DayText(day),
                "</Dt></BookgDt><NtryDtls><TxDtls><Refs><EndToEndId>", Escaped(reference),
                "</EndToEndId></Refs></TxDtls></NtryDtls></Ntry>\n");
    mt940 += Cat(":61:", Written("%y%m%d", day + 3), Written("%m%d", day), cents < 0 ? "D" : "C",
                 Units(cents, ","), "NTRF", reference, "\r\n");
    ofx += Cat("<STMTTRN><DTPOSTED>", Written("%Y%m%d", day), "<TRNAMT>", with_sign, "<REFNUM>",
               Escaped(reference), "</STMTTRN>");
    bai2 +=
        Cat("02,,,1,", Written("%y%m%d", day), ",,EUR/\n03,7/\n16,", cents < 0 ? 699 : 399, ",",
            std::abs(cents), ",,,", reference, "/\n49,", std::abs(cents), "/\n98,", std::abs(cents), "/\n");
    sheet += absl::StrFormat("<row><c s='1'><v>%d</v></c><c><v>%.17g</v></c><c t='str'><v>%s</v></c></row>",
                             day + 25569, static_cast<double>(cents) / 100, Escaped(reference));
    sum += cents;
    total += std::abs(cents);
  }
  return {Cat("<Document><BkToCstmrStmt><Stmt>", camt, "</Stmt></BkToCstmrStmt></Document>"),
          Cat(":20:1\r\n:60F:C900101EUR0,\r\n", mt940, ":62F:", sum < 0 ? "D" : "C", "400101EUR",
              Units(sum, ",")),
          Cat("<OFX><STMTRS>", ofx, "</OFX>"), Cat("01,,/\n", bai2, "99,", total, "/"),
          WorkbookOf("<row><c t='s'><v>0</v></c><c t='str'><v>amount</v></c><c t='str'><v>ref</v></c></row>" +
                     sheet)};
}

/// In UTF-8 where the encoding cannot hold it.
std::string Encoded(const std::string& text, const char* encoding) {
  const icu::UnicodeString wide = icu::UnicodeString::fromUTF8(text);
  std::string bytes(4 * text.size() + 4, '\0');
  const int32_t size =
      wide.extract(0, wide.length(), bytes.data(), static_cast<uint32_t>(bytes.size()), encoding);
  return icu::UnicodeString(bytes.data(), size, encoding) == wide ? bytes.substr(0, static_cast<size_t>(size))
                                                                  : text;
}

absl::StatusOr<File> Open(const std::string& bytes) {
  return Inspect("", Spool(bytes), *Mapping::Parse("asset=EUR/2\ndebit=a\ncredit=b"), Purpose::kImport);
}

std::string Plain(const Movements& all) {
  std::string text = "date\tamount\treference\n";
  for (const Movement& one : all)
    text += Cat(DayText(one.day), "\t", Number(one.cents, 2).Text(), "\t", one.reference, "\n");
  return text;
}

/// The ids that it posts; "?" for one in doubt.
std::multiset<std::string> Import(const std::string& bytes, std::string* marks = nullptr) {
  const File file = Open(bytes).value();
  PaymentList list(file);
  EXPECT_TRUE(marks == nullptr || list.Recall(*marks));
  list.Settle(PaymentList::Doubts::kLeave);
  list.ForNewMarks([&](std::string_view more) { return marks != nullptr && !marks->append(more).empty(); });
  std::multiset<std::string> ids;
  list.ForEach(PaymentList::Order::kOfFile, [&](const Payment& payment) {
    ids.insert(payment.standing == Standing::kPayment ? payment.id : "?");
    return true;
  });
  return ids;
}

TEST(FileProperties, AnyTableInAnyFormIsReadBackOrAskedAbout) {
  constexpr uint64_t kSeeds = 1000;
  uint64_t asked = 0;
  for (uint64_t seed = 1; seed <= kSeeds; ++seed) {
    Random random(seed);
    Movements all(1 + random.Below(6));
    const char* word = Pick(random, {"Größe", "Müller & Söhne", "crème", "Łódź", "Dvořák", "5\" <pipe>",
                                     "a;b|c", "счёт", "請求", "Pending", "ÉTÉ", "São João"});
    for (Movement& one : all) {
      const int64_t cents =
          random.Chance(1, 2) ? 100 * random.Between(1, 9999) : random.Between(1, 999'999'999'999);
      one = {random.Between(10'000, 22'000), random.Chance(1, 2) ? cents : -cents,
             Cat(word, " ", random.Below(99))};
    }
    const size_t format = seed % 10;
    std::string bytes = format < 5 ? AsStatements(all)[format] : AsTable(all, random);
    const char* encoding = Pick(random, {"UTF-8", "UTF-16", "UTF-16BE", "UTF-16LE", "windows-1252",
                                         "windows-1250", "windows-1251", "ISO-8859-2", "cp850", "macintosh"});
    if (format != 4) bytes = Encoded(bytes, encoding);
    SCOPED_TRACE(Cat("seed ", seed, ", ", encoding, "\n", Plain(all)));
    const absl::StatusOr<File> file = Open(bytes);
    if (!file.ok()) {
      ASSERT_THAT(std::string(file.status().message()),
                  testing::ContainsRegex("add --(encoding|decimal|date-order)"));
      ++asked;
      continue;
    }
    Movements read;
    const Balances balances = Read(*file, [&](const Row& row) {
      read.push_back({row.day.value_or(0),
                      static_cast<int64_t>(*row.amount.MinorUnits(2)) * row.amount.sign(),
                      row.texts[kReference] + row.why});
      return true;
    });
    ASSERT_EQ(Plain(read), Plain(all));
    ASSERT_THAT(balances.findings, testing::IsEmpty());
    ASSERT_TRUE(format < 4 || Import(bytes) == Import(Plain(all)));
  }
  EXPECT_LT(asked, kSeeds / 4);
}

TEST(FileProperties, OverlappingDownloadsInAnyOrderPostEachPaymentOnce) {
  for (uint64_t seed = 1; seed <= 100; ++seed) {
    Random random(seed);
    Movements all(30);
    for (Movement& one : all)
      one = {random.Between(1, 6), random.Between(1, 2), Pick(random, {"tea", "coffee"})};
    std::set<std::string> posted;
    std::string marks;
    for (uint64_t download = 0; download < 6; ++download) {
      const auto first = static_cast<Day>(1 + (seed + 5 * download) % 6), last = first + random.Between(0, 3);
      Movements some = all;
      std::erase_if(some, [&](const Movement& one) { return one.day < first || one.day > last; });
      for (Movement& one : some) std::swap(one, some[random.Below(some.size())]);
      posted.merge(Import(Plain(some), &marks));
    }
    ASSERT_THAT(posted, testing::ElementsAreArray(Import(Plain(all)))) << "seed " << seed;
  }
}

TEST(FileProperties, WhatMayBeOldIsInDoubt) {
  const Movement coffee{9, 320, "coffee"}, rent{9, 900, "rent"};
  const auto doubts = [&](const Movements& later) {
    std::string marks;
    Import(Plain({rent, coffee}), &marks);
    return Import(Plain(later), &marks).count("?");
  };
  EXPECT_EQ(doubts({rent, coffee, coffee}), 0U);
  EXPECT_EQ(doubts({{9, 5, "later that day"}}), 0U);
  EXPECT_EQ(doubts({coffee, {10, 320, "coffee"}}), 1U) << "the download begins within the day";
  EXPECT_EQ(doubts({rent, {9, 320, "COFFEE SHOP"}}), 1U) << "the bank changed the text";
}

TEST(FileProperties, BalancesAndIdsOfTheBankRaiseDoubtsToo) {
  const auto doubts = [](const std::string& earlier, const std::string& later) {
    std::string marks;
    Import("date,amount,balance,id\n" + earlier, &marks);
    return Import("date,amount,balance,id\n" + later, &marks).count("?");
  };
  EXPECT_EQ(doubts("2.3.26,-2,8,", "2.3.26,-2,6,"), 1U);
  EXPECT_EQ(doubts("2.3.26,-2,8,", "2.3.26,-2,8,\n2.3.26,-2,6,"), 0U);
  EXPECT_EQ(doubts("2.3.26,-2,8,", "2.3.26,-2,6,\n2.3.26,-2,8,"), 0U);
  EXPECT_EQ(doubts("2.3.26,-2,,T1", "3.3.26,-2,,T1\n3.3.26,-2,,T2"), 1U);
  EXPECT_EQ(doubts("", "3.3.26,-2,,T1\n3.3.26,-2,,T1"), 1U);
}

// Computed from docs/internals/formats.md. With other ids, old files would be paid again.
TEST(FileProperties, IdsNeverChange) {
  EXPECT_THAT(Import(Plain({{9, 320, "tea"}, {9, 320, "tea"}})),
              testing::ElementsAre("f-7edl7sxrs6twzpcoc2rnjrxv5m-1", "f-7edl7sxrs6twzpcoc2rnjrxv5m-2"));
  EXPECT_EQ(Template::Parse("{a|id}", {"a"})->Render({"Zoë  Ray"}, 1), "Zoe-Ray.5nmfiuk7iusb");
}

}  // namespace

}  // namespace paxledger::files
