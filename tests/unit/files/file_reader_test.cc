// Files as people bring them, kind by kind.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_replace.h"
#include "files/cells/asked_options.h"
#include "files/cells/bounds.h"
#include "files/cells/text.h"
#include "files/rows/reader.h"
#include "files/rows/ready_mappings.h"
#include "tests/files/any_file.h"

namespace paxledger::files {
namespace {

using testing::AllOf;
using testing::HasSubstr;

/// Each row as "day amount fee reference" or by its code, then the findings; or why the file is not read. `options`: with ; between.
std::string Reading(const std::string& bytes, std::string_view options = "", std::string* whys = nullptr) {
  Mapping mapping = Mapping::Parse(absl::StrReplaceAll(ToAbsl(options), {{";", "\n"}})).value();
  mapping.Propose("asset", "EUR/2");
  const absl::StatusOr<File> file = Inspect("", Spool(bytes), mapping, Purpose::kImport);
  const std::vector<std::string> asked = AskedOptions(file.status());
  for (const Option& option : OptionsFor(Purpose::kImport)) {
    if (!absl::IsInvalidArgument(file.status())) break;
    if (Holds(Cat(file.status().message(), " "), Cat("--", option.name, " ")))
      EXPECT_THAT(asked, testing::Contains(option.name)) << file.status();
  }
  if (!file.ok())
    return Cat(absl::IsInvalidArgument(file.status()) ? "asks: " : "refuses: ", file.status().message());
  std::vector<std::string> rows;
  const Balances balances = Read(*file, [&](const Row& row) {
    std::string& text = rows.emplace_back(row.code);
    if (whys != nullptr) *whys += row.why;
    if (row.standing != Standing::kPayment) return true;
    if (row.day.has_value()) text = DayText(*row.day);
    for (const std::string& part :
         {row.amount.Text(), row.fee.sign() == 0 ? "" : "fee " + row.fee.Text(), row.texts[kReference]})
      AddText(&text, part);
    return true;
  });
  rows.insert(rows.end(), balances.findings.begin(), balances.findings.end());
  return absl::StrJoin(rows, " | ");
}

struct Case {
  std::string bytes;
  std::string read;  // of a message, how it begins
  const char* options = "";
};

void Expect(const std::vector<Case>& cases) {
  for (const Case& one : cases) {
    const std::string read = Reading(one.bytes, one.options);
    EXPECT_EQ(Holds(one.read, ": ") ? read.substr(0, one.read.size()) : read, one.read)
        << Clipped(one.bytes, 300) << "\n"
        << read;
  }
}

std::string Sample(const std::string& name, const char* from = "", const char* to = "") {
  const std::string text = Spool::OfFile(PAXLEDGER_SAMPLES + name)->Read(0, 1 << 20);
  EXPECT_THAT(text, HasSubstr(from));
  return absl::StrReplaceAll(text, {{from, to}});
}

std::string Amounts(std::string_view cells) {
  return Cat("amount;text\n", absl::StrReplaceAll(ToAbsl(cells), {{"|", ";x\n"}}), ";x\n");
}
std::string Days(std::string_view cells) {
  return Cat("date;amount\n", absl::StrReplaceAll(ToAbsl(cells), {{"|", ";1\n"}}), ";1\n");
}

TEST(FileReader, TheColumnDecidesTheDecimalMark) {
  Expect({{Amounts("2.750|19,95"), "2750.00 | 19.95"},
          {Amounts("2.750|0.00000001"), "2.75 | 0.00000001", "asset=BTC/8"},
          {Amounts("3|2.750"), R"(asks: line 3, column 1 "amount": "2.750" is ambiguous)"},
          {Amounts("2.750"), "2750.00", "decimal=comma"},
          {Amounts("2,750"), "2750.00", "asset=JPY/0"},
          {Amounts("2.750|1.125"), "2.75 | 1.125", "asset=BHD/3"},
          {Amounts("2,75|2.75|2.750"), "2.75 | 2.75 | invalid_amount"},
          {Amounts("1250|12.5"), "12.50 | invalid_amount", "minor-units=yes"},
          {"amount;balance\n2.750;2.750,50\n", "2750.00"}});
}

TEST(FileReader, ReadsAmountsAsPeopleMeanThem) {
  Expect(
      {{Amounts("7,10-|(7,10)|−7,10 €|EUR 1 007,10|7,-|+7"), "-7.10 | -7.10 | -7.10 | 1007.10 | 7.00 | 7.00"},
       {Amounts("($7.10)|$-7.10|1’007.10|12,34,567.00|.5"), "-7.10 | -7.10 | 1007.10 | 1234567.00 | 0.50",
        "asset=USD/2"},
       {Amounts("7.10 x 2|--7|1e3|5k|0.125|1,23,4||$7|0.00"),
        "invalid_amount | invalid_amount | invalid_amount | invalid_amount | invalid_amount | invalid_amount "
        "| invalid_amount | other_currency | zero"},
       {"amount,currency\n1,eur\n2,CHF\n", "1.00 | other_currency"},
       {"Amount (CHF),text\n1,x\n", "other_currency"},
       {"Currency:,CHF\namount,text\n1,x\n", "other_currency"},
       {"gross,fee,net\n10,1,9\n-10,-1,-9\n10,1,8\n", "10.00 fee -1.00 | -10.00 fee 1.00 | invalid_amount"}});
}

TEST(FileReader, TheSignBelongsToTheColumn) {
  Expect({{"debit,credit\n-4,\n0.00,5\n-1,1\n", "-4.00 | 5.00 | invalid_amount"},
          {"debit,credit\n-4,\n3,\n", "asks: line 2"},
          {"debit,credit\n-4,\n3,\n", "-4.00 | -3.00", "minus-in-debit=style"},
          {"debit,credit,balance\n3,,7\n-4,,11\n", "-3.00 | 4.00"},
          {"Bedrag;Af Bij\n4;Af\n5;Bij\n6;\n", "-4.00 | 5.00 | no_direction"},
          {"Bedrag;Af Bij\n4;Af\n", "asks: line 2", "amount={Bedrag}"},
          {"n;S/H\n4;S\n5;H\n", "-4.00 | 5.00", "amount={n} {s/h}"},
          {"amount,kind\n4,Withdrawal\namount,kind\n5,Deposit\n", "-4.00 | header | 5.00"},
          {"Withdrawal Amt.,Deposit Amt.\n4,0\n0,5\n", "-4.00 | 5.00"},
          {Amounts("4 DR|5"), "-4.00 | 5.00"},
          {Amounts("4|5 CR"), "asks: line 3"},
          {Amounts("4|-5"), "-4.00 | 5.00", "amount=-{amount}"}});
}

TEST(FileReader, ColumnsWithoutKnownNamesAreNotPassedOver) {
  Expect({{"a,1.50,EUR\nb,2.50,CHF\n", R"(asks: line 2, column 3: "CHF" is a different currency from EUR)"},
          {"a,1.50,EUR\nb,2.50,CHF\n", "1.50 | other_currency", "currency={3}"},
          {"a,1.50,EUR\nb,2.50,CHF\n", "1.50 | 2.50", "currency="},
          {"amount,paid as\n1,\n2,CHF\n4,\n", "1.00 | 2.00 | 4.00"},
          {"a,-35,100.50\nb,20,120.50\n",
           "asks: two columns could be the amount: add --amount '{2}' or --amount '{3}'"},
          {"a,0,9.00,9.00\nb,2.00,0,7.00\nc,3.00,0,4.00\n",
           "asks: several columns could be the amount: add --amount '{2}' or --amount '{3}' or --amount "
           "'{4}'; also add --amount-out"},
          {"a,0,9.00\nb,2.00,0\nc,0,0\n", "invalid_amount | 2.00 | zero", "amount={2}"},
          {"a,0,9.00\nb,2.00,7.00\n", "zero | 2.00", "amount={2}"},
          {"text,amount,\na,4,\nb,5,\nc,9,CR\n",
           R"(asks: line 4, column 2 "amount": "9" is marked as a credit)"},
          {"text,amount,\na,4,\nb,5,\nc,9,CR\n", "-4.00 | -5.00 | 9.00", "unmarked=debit"},
          {"holder,date,status,amount,start\nme,,,,7\n,1.3.26,paid,2,\n", "note | 2026-03-01 2.00"}});
  const absl::StatusOr<File> undated =
      Inspect("", Spool(std::string("20260304,a,1.50\n")), {}, Purpose::kImport);
  EXPECT_THAT(undated.value().notes, testing::Contains(HasSubstr("--date '{1}' if it has the dates")));
}

TEST(FileReader, TheColumnDecidesTheOrderOfDates) {
  for (const char* day :
       {"2026-03-04", "2026/3/4", "20260304", "4.3.26", "04-Mar-26", "March 4th, 2026", "4 de marzo de 2026",
        "Mi, 4. März 2026", "2026-03-04T23:30-05:00", "2026年3月4日", "20260304233000.000[-5:EST]"})
    EXPECT_EQ(Reading(Days(day)), "2026-03-04 1.00") << day;
  Expect({{Days("05/06/2026|6/25/2026 1:05 PM"), "2026-05-06 1.00 | 2026-06-25 1.00"},
          {Days("05/06/2026"), R"(asks: line 2, column 1 "date": "05/06/2026" is ambiguous)"},
          {Days("05/05/2026"), "2026-05-05 1.00"},
          {"Until 30/06/2026\n" + Days("05/06/2026"), "2026-06-05 1.00"},
          {Days("25/06/2026|06/25/2026"), "refuses: the dates have different orders"},
          {Days("05.06.2026"), "2026-05-06 1.00", "date-format=%m.%d.%Y"},
          {Days("46083"), "invalid_date"},
          {Days("Pending|4.3.26"), "not_done | 2026-03-04 1.00"},
          {Days("990506"), "1999-05-06 1.00", "date-format=%y%m%d"},
          {Days("31.12.99|30.02.2026"), "1999-12-31 1.00 | invalid_date"}});
}

TEST(FileReader, FindsTheTableInTheFile) {
  Expect({{Sample("table/payouts.csv"), "2026-03-02 1200.00 fee -3.50 | not_done | total"},
          {"sep=|\rAMOUNT | Ref\r1,5|'007|\r|\r2|5\" pipe\r", "1.50 007 | 2.00 5\" pipe", "amount={amount}"},
          {"8,a,1.5\n9,b,2\n", "1.50 | 2.00", "amount={3}"},
          {"8;1,5\n9;2,5\n", "asks: the delimiter", "amount={2}"},
          {"ref,amount\na,1,50\nb;2\nref,amount\nPrinted on page 1\n",
           "malformed_row | malformed_row | header | note"},
          {"ref,amount,text\na,1,x\nb,2", "1.00 a | malformed_row"},
          {"ref,amount\na,1\n\"b,2\nc,3\n", "refuses: line 3: a quote"},
          {"ref,amount,\na,1,50\n", "malformed_row"},
          {"ref,amount,balance\n,,5\na,,6\n", "zero | invalid_amount"},
          {"row,amount\n7,1\n", "asks: --id '{row}': {row} can be", "id={row}"},
          {"amount,amount\n7,1\n", "asks: --amount '{amount}': two columns", "amount={amount}"},
          {"id,to,amount\n1,,2\n1.2E+17,a,3\n", "invalid_id | invalid_id", "id={id};credit=shop:{to}"},
          {" \n", "refuses: the file is empty"},
          {"%PDF-1.7", "refuses: this is a PDF"},
          {"PK\3\4", "refuses: this is not a complete"}});
}

TEST(FileReader, AsksForTheEncodingOnlyWhereItMatters) {
  Expect(
      {{"amount,ref\n1,Gr\xFCn\n2 \x80,Sch\xF6n\n", "1.00 Grün | 2.00 Schön"},
       {"amount,ref\n1,Gr\x81n\n", "1.00 Grün"},
       {"amount,ref\n1,m\xE8re\n",
        R"(asks: line 2, column 2 "ref": byte E8 is "è" in windows-1252 and "č" in windows-1250)"},
       {"amount,other\n1,m\xE8re\n", "1.00"},
       {"montant,devise,ref\n1,EUR,m\xE8re\n", "1.00 mère"},
       {"amount,ref\n1,m\xE8re\n", "1.00 mčre", "encoding=cp1250"},
       {"amount,ref\n1,Grün\n1,Gr\xFCn\n", R"(asks: line 2, column 2 "ref": the file is UTF-8, but line 3)"},
       {"\xEF\xBB\xBFref,amount\nGr\xFCn,1\n", "refuses: line 2 has bytes"}});
}

TEST(FileReader, WordsAloneDropNoPayment) {
  Expect({{"amount,status,text\n1,Paid,Pending order\n2,DECLINED,x\n", "1.00 | not_done"},
          {"amount,status\n1,paid\n2,odd\n", R"(asks: line 3, column 2 "status": "odd")"},
          {"amount,status\n1,paid\n2,odd\n", "not_taken | 2.00", "take=status=ODD"},
          {"amount,state\n1,Ohio\n", "1.00"},
          {"amount,type\n1,Card Authorization\n1,Payment\n", "not_done | 1.00"},
          {"id,to,amount\n1,a,5\n2,TOTAL,5\nTotal,,10\n", "5.00 | 5.00 | total", "id={id};credit={to}"},
          {"to,amount\na,5\nTOTAL,6\nTotal,11\n", "5.00 | 6.00 | total", "credit={to}"},
          {"date,name,amount\n1.3.26,a,5\n2.3.26,TOTAL,5\n3.3.26,b,1\n3.3.26,Total,11\n",
           "2026-03-01 5.00 | 2026-03-02 5.00 | 2026-03-03 1.00 | total"},
          {"date,name,amount\n1.3.26,Opening balance transfer,5\n", "in_doubt"},
          {"name,amount\na,5\nb,7\n,12\n", "5.00 | 7.00 | in_doubt"},
          {"name,amount\na,5\nb,7\nTotal,13\n", "5.00 | 7.00 | in_doubt"},
          {"data,causale,importo\n1.3.26,Acconto,5\n2.3.26,Saldo,5\n", "2026-03-01 5.00 | in_doubt"},
          {"1.3.26,a,1\ndate,text,amount\n2.3.26,b,2\n", "asks: line 1 looks like a payment"},
          {"name;amount\na;5\nb 7.00\n", "5.00 | malformed_row"},
          {"Betrag,Info\n5,Umsatz vorgemerkt\n", "asks: according to column"},
          {"amount,status,Balance Impact\n5,Pending,Credit\n5,Completed,Memo\n", "5.00 | not_taken"},
          {"amount,type,balance\n5,Sale,5\n-5,Hold,0\n5,Release,5\n",
           R"(5.00 | not_done | 5.00 | line 4, column 3 "balance": "5")"}});
}

TEST(FileReader, TotalsAndBalancesWithADateAreNoPayments) {
  const std::string head = "date,text,amount\n", two = "1.3.26,a,10\n2.3.26,b,20\n",
                    paid = "2026-03-01 10.00 | 2026-03-02 20.00";
  Expect({{head + two + "2.3.26,Subtotal,30\n3.3.26,c,5\n", paid + " | total | 2026-03-03 5.00"},
          {head + two + "31.3.26,Total March,30\n1.4.26,c,5\n1.4.26,d,6\n30.4.26,Total April,11\n",
           paid + " | total | 2026-04-01 5.00 | 2026-04-01 6.00 | total"},
          {head + two + "2.3.26,c,1\n2.3.26,Daily total,21\n", paid + " | 2026-03-02 1.00 | total"},
          {head + two + "2.3.26,Daily total,20\n", paid + " | in_doubt"},
          {head + two + "3.3.26,TOTAL 4711,20\n4.3.26,c,1\n", paid + " | 2026-03-03 20.00 | 2026-03-04 1.00"},
          {head + "31.3.26,Total,30\n" + two, "total | " + paid},
          {head + "1.3.26,Total,31\n" + two, "2026-03-01 31.00 | " + paid},
          {head + two + "3.3.26,c,-5\n3.3.26,Total credits,30\n3.3.26,Total debits,-5\n",
           paid + " | 2026-03-03 -5.00 | total | total"},
          {"name,amount\na,1\nb,2\nInsgesamt,3\n", "1.00 | 2.00 | total"},
          {head + "1.3.26,Balance b/f,100\n" + two + "2.3.26,Balance c/f,130\n",
           "balance | " + paid + " | balance"},
          {head + "1.3.26,Kontostand am 1.3.,100\n" + two + "2.3.26,Tagessaldo,130\n3.3.26,c,1\n",
           "balance | " + paid + " | balance | 2026-03-03 1.00"},
          {head + two + "3.3.26,Balance on invoice 7,4\n", paid + " | in_doubt"}});
}

TEST(FileReader, WhatAFileSaysBesideItsRowsCounts) {
  Expect(
      {{"direction,amount\nIncoming,1\nOutgoing,2\n", "1.00 | -2.00"},
       {"direction,amount\nhither,1\nthither,2\n",
        R"(asks: column "direction" has values that are not a known direction)"},
       {"direction,amount\nhither,1\n", "1.00", "direction="},
       {"result,amount\nApproved,1\nDeclined,2\n", "1.00 | not_done"},
       {"outcome,amount\nfine,1\nDeclined,2\n",
        R"(asks: line 2, column 1 "outcome": "fine" is not a known status)"},
       {"type,amount\nPayment,1\nDeclined,2\nUnpaid,3\n", "1.00 | not_done | 3.00"},
       {"Pending transactions\ntext,amount\na,1\nPosted transactions\nb,2\n", "in_doubt | note | 2.00"},
       {"gross,fee,net\n10,1,9\n", R"(asks: column "net" is net of the fee)", "amount={net};fee={fee}"},
       {"amount,fee,fee currency\n10,1,EUR\n10,1,USD\n", "10.00 fee -1.00 | other_currency"},
       {"All amounts in USD\ntext,amount\na,1\n", "other_currency"},
       {"text,amount\na,1\nCurrency: USD\ntext,amount\nb,2\n", "1.00 | note | header | other_currency"},
       {"text,amount_cents\na,1000\n",
        R"(asks: the name of column "amount_cents" suggests that it is in cents)", "amount={amount_cents}"},
       {"text,amount_cents\na,1000\n", "10.00", "amount={amount_cents};minor-units=yes"},
       {"text,debit,credit\na,,1\ntext,credit,debit\nb,2,\n",
        "refuses: line 3 is a header with the columns in another order"}});
}

TEST(FileReader, ATableNamesItsPeriod) {
  const auto period = [](const std::string& bytes) {
    const Balances balances =
        Read(Inspect("", Spool(bytes), {}, Purpose::kReconcile).value(), [](const Row&) { return true; });
    return Cat(DayText(balances.first_day.value_or(0)), " ", DayText(balances.last_day.value_or(0)));
  };
  EXPECT_EQ(period("From 01.03.2026 to 31.03.2026\ndate,text,amount\n20.3.26,a,1\n"),
            "2026-03-01 2026-03-31");
  for (const char* opened : {"28.2.26", "1.3.26"})
    EXPECT_EQ(period(Cat("date,text,amount\n", opened,
                         ",Opening balance,0\n20.3.26,a,1\n31.3.26,Closing balance,1\n")),
              "2026-03-01 2026-03-31");
}

TEST(FileReader, BalancesShowRowsThatAreMissingOrDoubled) {
  Expect({{"amount,balance\n4,17\n2,13\n1,11\n", "4.00 | 2.00 | 1.00"},
          {"amount,balance\n1,11\n2,13\n2,13\n2,15\n", "1.00 | 2.00 | doubled | 2.00"},
          {"amount,balance\n1,11\n2,13\n4,20\n",
           R"(1.00 | 2.00 | 4.00 | line 4, column 2 "balance": "20": the running balance is off by 3.00)"},
          {"Opening balance,10\ntext,amount\nx,1\nClosing balance,12\n",
           "1.00 | balance | the opening balance of 10.00 plus the rows is 11.00, but the closing balance "
           "is 12.00: rows"}});
}

TEST(FileReader, ReadsCamt) {
  const char* name = "camt/statement.xml";
  const std::string rest = "2026-03-03 -7.00 LF-3 | 2026-03-04 7.00 | not_done",
                    all = "2026-03-02 30.00 RE-1 | 2026-03-02 40.00 RE-2 | 2026-03-02 -1.00 | " + rest;
  Expect({{Sample(name), all},
          {Sample(name, "CRDT</CdtDbtInd><Rvsl", "DBIT</CdtDbtInd><Rvsl"), all},
          {Sample(name, "30.00", "31.00"), "2026-03-02 69.00 | " + rest},
          {Sample(name, "79.00", "78.00"), "refuses: line 3: the balances differ"},
          {Sample(name, "69.00", "69,00"), "refuses: line 6, Ntry[1]/Amt"},
          {Sample(name, "</Document>"), "refuses: line 16: the XML is truncated"},
          {Sample(name, "<Document", "<!DOCTYPE a><Document"), "refuses: line 2: a DOCTYPE"},
          {absl::StrReplaceAll(Sample(name), {{"CstmrStmt", "CstmrAcctRpt"}, {"Stmt", "Rpt"}}),
           "asks: the day's statement will repeat"}});
}

TEST(FileReader, ReadsMt940OfxAndBai2) {
  const char *mt940 = "mt940/statement.sta", *ofx = "ofx/statement.ofx", *bai2 = "bai2/statement.bai";
  const std::string rows = "2025-12-30 12.00 RE-1 | 2026-01-02 -2.00 RE-0 | 2026-01-02 0.50 LF-2",
                    two = Sample(mt940) + Sample(mt940, "4455", "9");
  Expect({{Sample(mt940), rows},
          {two, "asks: the file covers the accounts"},
          {two, rows, "statement=70010000/9"},
          {Sample(mt940, "20,50", "21,50"), rows + " | line 4: the opening balance"},
          {Sample(mt940, ":62F:"), "refuses: line 4: this statement has no closing balance"},
          {Sample(ofx), "2026-03-31 -31.00 A&B & ä | 2026-03-31 -0.75"},
          {Sample(mt940, "12,00N", "12,00 N"), rows},
          {Sample(ofx, "<REFNUM>", "<CORRECTFITID>9<REFNUM>"), Reading(Sample(ofx))},
          {Sample(ofx, "<REFNUM>", "<CORRECTFITID>8<REFNUM>"), "refuses: line 6: corrects the earlier entry"},
          {Sample(ofx, "<REFNUM>", "<CORRECTFITID>9<CORRECTACTION>DELETE<REFNUM>"),
           "refuses: line 6: corrects the earlier entry"},
          {Sample(ofx, "</OFX>"), "refuses: </OFX> is missing"},
          {Sample(bai2), "2026-03-02 5.00 RE-1 | 2026-03-02 2.50 RE-2 | 2026-03-02 -2.00 1007"},
          {Sample(bai2, "/\n", "/  "), Reading(Sample(bai2))},
          {Sample(bai2, "750,2,/", "750,2,,/"), Reading(Sample(bai2))},
          {Sample(bai2, "88,and", "and"), Reading(Sample(bai2))},
          {Sample(bai2, "16,475", "6,475"), "refuses: line 9: the control total"},
          {Sample(bai2, "165,500", "165,501"), "refuses: line 9: the control total"},
          {Sample(bai2, "BANK,1,", "BANK,4,"), "refuses: line 2: the group has status"},
          {Sample(bai2, "EUR", "JPY"), "asks: line 3: banks write JPY"}});
}

TEST(FileReader, ReadsWorkbooks) {
  const char* name = "sheet/rows.xml";
  Expect({{WorkbookOf(Sample(name)), "2026-03-02 1234.56 00012 | 2026-03-03 1.50 | invalid_amount"},
          {WorkbookOf(Sample(name, ">12<", ">1234567890123456800<"), "date1904='1'"),
           "invalid_id | 2030-03-04 1.50 | invalid_amount"},
          {WorkbookOf(Sample(name, R"(s="1"><v>46085)", R"(t="str"><v>13/03/2026)")),
           R"(refuses: May!A3 "date": "2026-03-02" is a date, but May!A6)"}});
  std::string whys;
  Reading(WorkbookOf(Sample(name)), "", &whys);
  EXPECT_THAT(whys, AllOf(HasSubstr("May!C6"), HasSubstr("a formula without a value")));
}

TEST(FileReader, NamesItsLimits) {
  std::string deep = "<?xml version='1.0'?>", wide;
  for (size_t i = 0; i <= kColumnsMax; ++i) {
    deep += "<a>";
    wide += "a,";
  }
  Expect({{deep, "refuses: line 1: elements are nested more than 64 deep"},
          {wide, "refuses: line 1: more than 256 fields"},
          {Amounts(std::string(kFieldBytesMax + 1, '1')), "refuses: line 2: more than 65536 bytes"},
          {WorkbookOf(std::string(11 << 20, ' ')),
           R"(refuses: sheet "May": it unpacks to more than 200 times)"}});
}

TEST(FileReader, ReadyMappingsReadTheirExports) {
  const std::map<std::string_view, std::string> exports = {
      {"paypal",
       "Date,Name,Type,Status,Currency,Gross,Fee,Net,Transaction "
       "ID\n3/24/2026,A,Payment,Completed,EUR,9.00,-1.00,8.00,X\n"},
      {"revolut",
       "Type,Started Date,Completed "
       "Date,Description,Amount,Fee,Currency,State,Balance\nTOPUP,2026-03-23,2026-03-24 "
       "10:00:00,x,9,1,EUR,COMPLETED,8\n"},
      {"sparkasse",
       "Buchungstag;Valutadatum;Buchungstext;Verwendungszweck;Kundenreferenz "
       "(End-to-End);Beguenstigter/Zahlungspflichtiger;Betrag;Waehrung;Info\n"
       "24.03.26;25.03.26;GUTSCHRIFT;x;;A;9,00;EUR;Umsatz gebucht\n"},
      {"stripe",
       "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category\nX,2026-03-24 "
       "10:00:00,eur,9.00,1.00,8.00,charge\n"},
      {"wise",
       "TransferWise ID,Date,Amount,Currency,Description,Payment Reference,Running Balance,Total "
       "fees\nX,24-03-2026,9.00,EUR,x,,9.00,1.00\n"}};
  for (const auto& [name, text] : kReadyMappings)
    EXPECT_EQ(Reading(exports.at(name), text.substr(text.find('\n'))),
              Cat("2026-03-24 9.00", Listed(name, "sparkasse wise") ? "" : " fee -1.00"));
}

}  // namespace

}  // namespace paxledger::files
