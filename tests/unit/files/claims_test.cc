// What a statement says about itself, and the checks of that.
#include "files/claims/claims.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/strings/str_join.h"
#include "absl/strings/str_replace.h"
#include "files/cells/text.h"
#include "files/claims/bank_account.h"
#include "files/claims/checks.h"
#include "files/payments/payment_list.h"
#include "files/rows/reader.h"
#include "tests/files/trial_import.h"

namespace paxledger::files {
namespace {

using Cause = Failure::Cause;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

Day May(int day) { return ParseIsoDay("2025-05-01").value_or(0) + day - 1; }

/// Of one day in May, in a file of its own.
Claims Daily(int day, int opening, int closing) {
  static uint64_t files = 0;
  return {.first_day = May(day),
          .last_day = May(day),
          .opening = Number(opening, 0),
          .closing = Number(closing, 0),
          .file = ++files,
          .moved = Number(closing - opening, 0)};
}

Claims Numbered(uint64_t number, Claims claims) {
  claims.number = number;
  return claims;
}

std::vector<Cause> CausesOf(const std::vector<Claims>& statements) {
  std::vector<Cause> causes;
  for (const Failure& failure : CheckClaims(statements)) causes.push_back(failure.cause);
  return causes;
}

TEST(Claims, StatementsContinueEachOtherInAnyOrder) {
  EXPECT_THAT(CausesOf({Daily(7, 30, 20), Daily(5, 0, 10), Daily(6, 10, 30), Daily(6, 10, 30)}), IsEmpty());
  EXPECT_THAT(CausesOf({Daily(7, 30, 20), Daily(5, 0, 10)}), ElementsAre(Cause::kBalanceBreak));
}

TEST(Claims, OnlyFinalBalancesOfOneDayConflict) {
  EXPECT_THAT(CausesOf({Daily(5, 0, 10), Daily(5, 0, 8)}), ElementsAre(Cause::kConflict));
  EXPECT_THAT(CausesOf({Daily(5, 0, 10), Daily(5, 0, 0)}), ElementsAre(Cause::kConflict));
  EXPECT_THAT(CausesOf({Daily(5, 0, 10), Daily(5, 10, 8)}), IsEmpty()) << "one continues the other";
  Claims intraday = Daily(5, 0, 8);
  intraday.finality = Finality::kInterim;
  EXPECT_THAT(CausesOf({Daily(5, 0, 10), intraday}), IsEmpty());
}

TEST(Claims, EveryPageIsNeeded) {
  Claims first = Numbered(9, Daily(5, 0, 10));
  Claims second = Numbered(9, Daily(5, 10, 30));
  first.page = 1;
  second.page = 2;
  first.has_next_page = second.opens_midway = true;
  EXPECT_THAT(CausesOf({first}), ElementsAre(Cause::kMissingPage));
  EXPECT_THAT(CausesOf({second}), ElementsAre(Cause::kMissingPage));
  EXPECT_THAT(CausesOf({second, first}), IsEmpty());
  EXPECT_THAT(CausesOf({first, Daily(5, 0, 30)}), IsEmpty()) << "a whole statement covers the day";
}

TEST(Claims, ANumberIsMissingOnlyWhereNumbersRiseByOne) {
  const auto causes = [](uint64_t first, uint64_t second, uint64_t third) {
    return CausesOf(
        {Numbered(first, Daily(5, 0, 1)), Numbered(second, Daily(6, 1, 2)), Numbered(third, Daily(8, 2, 3))});
  };
  EXPECT_THAT(causes(11, 12, 14), ElementsAre(Cause::kMissingNumber));
  EXPECT_THAT(causes(11, 12, 13), IsEmpty());
  EXPECT_THAT(causes(0, 0, 0), IsEmpty());
  EXPECT_THAT(causes(11, 50, 52), IsEmpty()) << "they count downloads";
}

TEST(Claims, AnAccountHasSeveralSpellings) {
  for (const char* same :
       {"de02 1203 0000 0000 2020 51", "12030000/202051", "12030000/0000202051EUR", "202051"})
    EXPECT_TRUE(IsSameAccount("DE02120300000000202051", same)) << same;
  for (const char* other : {"DE02120300000000202052", "12030000/1202051", "2051", ""})
    EXPECT_FALSE(IsSameAccount("DE02120300000000202051", other)) << other;
  EXPECT_FALSE(IsSameAccount("445566/01", "778899/01")) << "the last part is a sub-account";
  EXPECT_FALSE(IsSameAccount(AccountFingerprint::Of("202051", "a"), AccountFingerprint::Of("202051", "b")));
}

/// `options`: with ; between.
File Open(const std::string& bytes, std::string_view options = "") {
  Mapping mapping = Mapping::Parse(absl::StrReplaceAll(ToAbsl(options), {{";", "\n"}})).value();
  mapping.Propose(Mapping::Parse("asset=EUR/2\ndebit=a\ncredit=b\nintraday=yes").value());
  return Inspect("", Spool(bytes), mapping, Purpose::kImport).value();
}

/// Each statement as "account days #number/page opening>closing finality", and then the findings.
std::string ClaimsOf(const std::string& bytes, std::string_view options = "") {
  const Balances balances = Read(Open(bytes, options), [](const Row&) { return true; });
  const auto day = [](const std::optional<Day>& one) { return one ? DayText(*one).substr(8) : ""; };
  const auto text = [](const std::optional<Number>& one) { return one ? one->Text(0) : ""; };
  std::vector<std::string> parts;
  for (const Claims& one : balances.statements) {
    constexpr std::array kFinalities = {" interim", " latest", " final"};
    parts.push_back(Cat(one.account, " ", day(one.first_day), "-", day(one.last_day), " #",
                        one.number.value_or(0), "/", one.page.value_or(0), one.has_next_page ? "+ " : " ",
                        text(one.opening), ">", text(one.closing),
                        kFinalities[static_cast<size_t>(one.finality)]));
  }
  parts.insert(parts.end(), balances.findings.begin(), balances.findings.end());
  return absl::StrJoin(parts, " | ");
}

std::string Balance(std::string_view type, int amount) {
  return Cat("<Bal><Tp><CdOrPrtry><Cd>", type, "</Cd></CdOrPrtry></Tp><Amt Ccy='EUR'>", amount,
             "</Amt><CdtDbtInd>CRDT</CdtDbtInd><Dt><Dt>2025-05-06</Dt></Dt></Bal>");
}

/// With a credit of 20.
std::string Camt(std::string_view claims) {
  return Cat("<Document><BkToCstmrStmt><Stmt><Acct><Id><IBAN>DE77</IBAN></Id></Acct>", claims,
             "<Ntry><Amt Ccy='EUR'>20</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts>"
             "<BookgDt><Dt>2025-05-06</Dt></BookgDt></Ntry></Stmt></BkToCstmrStmt></Document>");
}

/// Opens with 10, and has one credit.
std::string Mt940(std::string_view account, int credit, std::string_view closing_tag = "62F") {
  return Cat(":20:X\n:25:", account, "\n:28C:17/1\n:60F:C250505EUR10,\n:61:250508C", credit,
             ",NTRFR-1\n:", closing_tag, ":C250506EUR", 10 + credit, ",\n-\n");
}

TEST(Claims, OfCamt) {
  const std::string balances = Balance("OPBD", 10) + Balance("CLBD", 30);
  EXPECT_EQ(ClaimsOf(Camt("<ElctrncSeqNb>17</ElctrncSeqNb><FrToDt><FrDtTm>2025-05-06T00:00:00</FrDtTm>"
                          "<ToDtTm>2025-05-07T00:00:00</ToDtTm></FrToDt>" +
                          balances)),
            "DE77 06-06 #17/0 10>30 final");
  EXPECT_EQ(ClaimsOf(Camt("<StmtPgntn><PgNb>1</PgNb><LastPgInd>false</LastPgInd></StmtPgntn>" +
                          Balance("OPBD", 10) + Balance("ITBD", 30))),
            "DE77 -06 #0/1+ 10>30 interim");
  EXPECT_THAT(ClaimsOf(Camt(Balance("OPBD", 10) + Balance("ITBD", 26))), HasSubstr("-4.00 are missing"));
  EXPECT_THAT(ClaimsOf(Camt("<TxsSummry><TtlNtries><NbOfNtries>3</NbOfNtries></TtlNtries></TxsSummry>")),
              HasSubstr("states 3 entries, but it has 1"));
}

TEST(Claims, OfMt940AndMt942) {
  EXPECT_EQ(ClaimsOf(Mt940("4711", 20)), "4711 06-06 #17/1 10>30 final");
  EXPECT_EQ(ClaimsOf(Mt940("4711", 20, "62M")), "4711 06-06 #17/1+ 10>30 final");
  Read(Open(Mt940("4711", 20)), [](const Row& row) {
    EXPECT_EQ(row.day, May(8)) << "the ids of earlier imports depend on it";
    EXPECT_EQ(row.booked_by, May(6));
    return true;
  });
  const auto report = [](std::string_view floor) {
    return ClaimsOf(Cat(":20:X\n:25:4711\n:28C:3/1\n:34F:EUR", floor,
                        "\n:13D:2505061200+0000\n:61:250506C20,NTRFR-1\n:90D:1EUR4,\n:90C:1EUR20,\n-\n"));
  };
  EXPECT_THAT(report("0,"), HasSubstr("states debits of 4.00"));
  EXPECT_EQ(report("5,"), "4711 - #3/1 > interim") << "the debit is below the floor limit";
}

TEST(Claims, OfBai2AndOfx) {
  const auto bai2 = [](int debits) {
    const int sum = 8000 + debits;
    return ClaimsOf(
        Cat("01,B,C,250507,0100,1,,,2/\n02,C,B,1,250506,,EUR,2/\n"
            "03,4711,EUR,010,1000,,,015,3000,,,100,2000,1,,400,",
            debits, ",,/\n16,165,2000,,,R-1,/\n49,", sum, ",3/\n98,", sum, ",1,5/\n99,", sum, ",1,7/\n"));
  };
  EXPECT_EQ(bai2(0), "4711 06-06 #0/0 10>30 final");
  EXPECT_THAT(bai2(400), HasSubstr("states debits of 4.00"));
  EXPECT_EQ(ClaimsOf("<OFX><STMTRS><CURDEF>EUR<BANKACCTFROM><ACCTID>4711</BANKACCTFROM><BANKTRANLIST>"
                     "<DTSTART>20250505<DTEND>20250506235959</BANKTRANLIST>"
                     "<LEDGERBAL><BALAMT>30<DTASOF>20250506</LEDGERBAL></STMTRS></OFX>"),
            "4711 05-06 #0/0 >30 final");
}

TEST(Claims, OfATable) {
  const std::string rows = "date;text;amount\n2025-05-05;a;21\n2025-05-06;b;-4\n";
  EXPECT_EQ(ClaimsOf("IBAN:;DE77 1234\nBalance 2025-05-06:;27\n" + rows), "DE77 1234 05-06 #0/0 >27 latest");
  EXPECT_EQ(ClaimsOf(rows, "closing-balance=2025-05-07=27"), " 05-07 #0/0 >27 latest");
  EXPECT_THAT(ClaimsOf("Opening balance;10\n" + rows, "closing-balance=20"), HasSubstr("-7.00 are missing"));
  EXPECT_THAT(ClaimsOf("Opening balance;10\n" + rows + "Balance;;20\n"), HasSubstr("-7.00 are missing"));
  EXPECT_THAT(ClaimsOf(rows + ";Total;12\n"), HasSubstr("states a total of 12.00"));
  EXPECT_EQ(ClaimsOf("date;amount;currency;balance\n2025-05-05;21;EUR;31\n2025-05-05;3;USD;903\n"
                     "2025-05-06;-4;EUR;27\n",
                     "take=currency=EUR"),
            " 05-06 #0/0 10>27 latest");
}

TEST(Claims, AColumnThatSplitsTheBalanceIsTheAccount) {
  const std::string table =
      "date;pot;amount;balance\n2025-05-05;P-4711;21;31\n2025-05-05;P-4712;3;903\n"
      "2025-05-06;P-4711;-4;27\n2025-05-06;P-4712;6;909\n";
  EXPECT_THAT(TryImport(table, "amount={amount}").Text(), HasSubstr("covers the accounts P-4711, P-4712"));
  EXPECT_EQ(ClaimsOf(table, "statement=P-4712"), "P-4712 05-06 #0/0 900>909 latest");
  EXPECT_EQ(TryImport(table, "amount={amount}\nstatement=*").Text(), "4 rows, balance 26.00, fees 0.00");
}

ImportChecks ImportAfter(const std::string& earlier, const std::string& bytes) {
  const File first = Open(earlier);
  const File second = Open(bytes);
  PaymentList before(first);
  PaymentList list(second);
  before.Settle(PaymentList::Doubts::kLeave);
  before.ForNewMarks([&](std::string_view marks) { return list.Recall(marks); });
  list.Settle(PaymentList::Doubts::kLeave);
  return list.checks();
}

TEST(Claims, ARejectedRowIsNamedAsTheReasonWhyBalancesAreNotChecked) {
  const auto unchecked = [](const std::string& table) {
    const File file = Open(table, "amount={amount}");
    PaymentList list(file);
    list.Settle(PaymentList::Doubts::kLeave);
    return std::ranges::find(list.checks().results, CheckName::kComplete, &CheckResult::check)->reason;
  };
  EXPECT_EQ(unchecked("date,amount,balance\n2025-05-01,10,110\n2025-05-02,1,111\n2025-05-03,5,116\n"), "");
  EXPECT_EQ(unchecked("date,amount,balance\n2025-05-01,10,110\n2025-05-02,1x,111\n2025-05-03,5,116\n"),
            "the file has balances that include rejected or excluded rows");
  EXPECT_EQ(unchecked("date,amount\n2025-05-01,10\n2025-05-02,1x\n2025-05-03,5\n"),
            "the file has neither totals nor two balances");
}

TEST(Claims, AnImportIsComparedWithEarlierOnes) {
  const std::string first = Mt940("12030000/202051", 20);
  EXPECT_THAT(ImportAfter(first, first).findings, IsEmpty());
  EXPECT_THAT(ImportAfter(first, Mt940("DE02120300000000202051", 2)).objection,
              HasSubstr("one corrects the other"));
  EXPECT_THAT(ImportAfter(first, Mt940("12030000/303062", 2)).objection, HasSubstr("were of another"));
  const ImportChecks page = ImportAfter(Mt940("4711", 20, "62M"), Mt940("4711", 20, "62M"));
  EXPECT_THAT(page.findings, ElementsAre(HasSubstr("the next page is missing")));
  EXPECT_EQ(page.objection, "") << "its rows are right";
  EXPECT_THAT(TryImport(first, "asset=USD/2").Text(), HasSubstr("EUR"));
}

/// Imports the files in turn. Returns the amounts of the last one's rows that are booked anew, with `?` after those in doubt.
std::string NewRowsOfLast(const std::vector<std::string>& downloads, ImportChecks* checks = nullptr) {
  std::vector<std::string> marks;
  std::set<std::string> booked;
  std::string rows;
  for (const std::string& bytes : downloads) {
    const File file = Open(bytes, bytes.starts_with("date") ? "amount={amount}" : "");
    PaymentList list(file);
    for (const std::string& record : marks) EXPECT_TRUE(list.Recall(record));
    list.Settle(PaymentList::Doubts::kLeave);
    EXPECT_EQ(list.checks().objection, "");
    list.ForNewMarks([&](std::string_view record) { return !marks.emplace_back(record).empty(); });
    rows.clear();
    list.ForEach(PaymentList::Order::kOfFile, [&](const Payment& row) {
      const bool is_doubtful = row.standing == Standing::kDoubtful;
      if (is_doubtful || booked.insert(row.id).second)
        rows += Cat(static_cast<int64_t>(row.amount / 100), is_doubtful ? "? " : " ");
      return true;
    });
    if (checks != nullptr) *checks = list.checks();
  }
  return rows;
}

/// `rows` are credits, each with its day of May 2025.
std::string Statement(int number, int opening, const std::vector<std::pair<int, int>>& rows,
                      std::string_view account = "4711") {
  std::string text = Cat(":20:S\n:25:", account, "\n:28C:", number, "/1\n:60F:C2505", rows.front().first,
                         "EUR", opening, ",\n");
  for (const auto& [day, amount] : rows) {
    text += Cat(":61:2505", day, "C", amount, ",NTRFNONREF\n");
    opening += amount;
  }
  return Cat(text, ":62F:C2505", rows.back().first, "EUR", opening, ",\n");
}

TEST(CorrectedRows, AreInDoubtAlthoughNoClosingBalancesConflict) {
  ImportChecks checks;
  EXPECT_EQ(NewRowsOfLast({Statement(1, 0, {{12, 70}}), Statement(1, 0, {{12, 75}, {13, 4}})}, &checks),
            "75? 4 ");
  EXPECT_THAT(DescribeChecks(checks.results),
              testing::Contains(testing::MatchesRegex("checks failed: .*consistent")));
  EXPECT_EQ(NewRowsOfLast({Statement(1, 0, {{12, 70}, {12, 8}, {12, 30}}),
                           Statement(1, 0, {{12, 60}, {12, 8}, {12, 40}})}),
            "60? 40? ");
  EXPECT_EQ(NewRowsOfLast({Statement(2, 9, {{12, 70}}), Statement(9, 0, {{11, 9}, {12, 75}, {13, 4}})}),
            "9 75? 4 ");
}

TEST(CorrectedRows, AreFoundInTablesByTheRowsThatStayed) {
  const std::string first = "date;amount;balance\n2025-05-05;9;9\n2025-05-06;70;79\n2025-05-08;2;81\n";
  EXPECT_EQ(
      NewRowsOfLast(
          {first,
           "date;amount;balance\n2025-05-05;9;9\n2025-05-06;75;84\n2025-05-08;2;86\n2025-05-09;4;90\n"}),
      "75? 4 ");
  EXPECT_EQ(
      NewRowsOfLast({first, "date;amount;balance\n2025-05-05;9;9\n2025-05-06;75;84\n2025-05-08;2;86\n"}),
      "75? ");
  EXPECT_EQ(
      NewRowsOfLast({first, "date;amount;balance\n2025-05-05;9;9\n2025-05-06;70;79\n2025-05-08;3;82\n"}),
      "3? ");
  EXPECT_EQ(
      NewRowsOfLast({first, "date;amount;balance\n2025-05-05;9;9\n2025-05-07;70;79\n2025-05-08;2;81\n"}),
      "70? ");
}

TEST(CorrectedRows, AreNotSeenInPartsOfADayOrInOtherAccounts) {
  EXPECT_EQ(NewRowsOfLast({Statement(1, 0, {{12, 70}}), Statement(2, 70, {{12, 5}}),
                           Statement(3, 75, {{12, 6}, {13, 4}})}),
            "6 4 ");
  EXPECT_EQ(NewRowsOfLast({Statement(2, 70, {{12, 5}}), Statement(1, 0, {{11, 30}, {12, 40}})}), "30 40 ");
  EXPECT_EQ(NewRowsOfLast({"date;amount;balance\n2025-05-05;9;9\n2025-05-06;70;79\n2025-05-08;2;81\n",
                           "date;amount;balance\n2025-05-04;1;501\n2025-05-06;3;504\n2025-05-09;5;509\n"}),
            "1 3 5 ");
}

TEST(UnbookedRows, AreNotBooked) {
  const auto import = [](const std::string& table, std::string_view options = "") {
    return TryImport(table, Cat("amount={amount}\n", options)).Text();
  };
  EXPECT_EQ(import("date;id;amount;fee;net\n2025-05-05;T1;21;-1;20\n2025-05-05;T1;8;;\n2025-05-05;T1;13;;\n",
                   "bank-id={id}\nfee={fee}\nnet={net}\nfee-account=fees"),
            "1 rows, balance 20.00, fees 1.00");
  EXPECT_THAT(import("date;amount;balance\n2025-05-05;21;31\n2025-05-06;-4;27\n2025-05-07;-9;\n"),
              HasSubstr("line 4 has no balance"));
  EXPECT_EQ(import("date;amount;balance\n2025-05-05;21;31\n2025-05-06;-4;\n2025-05-07;-9;18\n"),
            "3 rows, balance 8.00, fees 0.00");
  const std::string hold = "date;reference;amount\n2025-05-05;R-1;21\n2025-05-06;Hold;-4\n";
  EXPECT_THAT(import(hold), HasSubstr("the row is pending"));
  EXPECT_EQ(import(hold, "moves=reference=Hold,R-*"), "2 rows, balance 17.00, fees 0.00");
  EXPECT_THAT(import("date;amount\n2025-05-05;21\n;-4\n"), HasSubstr("add --skip '{date}='"));
  EXPECT_EQ(import("date;amount\n2025-05-05;21\n;-4\n", "skip={date}="), "1 rows, balance 21.00, fees 0.00");
  EXPECT_THAT(import("date;moved;amount\n2025-05-05;21;31\n2025-05-06;-4;27\n2025-05-07;-9;18\n"),
              HasSubstr("add --amount '{moved}' --balance '{amount}'"));
}

}  // namespace
}  // namespace paxledger::files
