// Tables without a profile: money is booked, explained or asked about, and what was read correctly needs no new option.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <string_view>
#include <vector>

#include "absl/strings/str_replace.h"
#include "audit/reconcile/statement_lines.h"
#include "files/cells/text.h"
#include "tests/files/any_file.h"
#include "tests/files/trial_import.h"

namespace paxledger::files {
namespace {

struct Import {
  std::string table;
  std::string_view options;  // with | between them; the amount is the column `sum` unless they say otherwise
  std::string_view result;   // a part of TrialImport::Text
};

void ExpectResults(const std::vector<Import>& imports) {
  for (const Import& one : imports) {
    const std::string options = Cat(absl::StrReplaceAll(ToAbsl(one.options), {{"|", "\n"}}),
                                    Holds(one.options, "amount=") ? "" : "\namount={sum}");
    EXPECT_THAT(TryImport(one.table, options).Text(), testing::HasSubstr(std::string(one.result)))
        << Clipped(one.table, 300) << one.options;
  }
}

std::string Repeated(std::string_view row, size_t count) {
  std::string rows;
  for (size_t i = 0; i < count; ++i) rows += row;
  return rows;
}

TEST(UnusedColumns, ThatMayBeMoneyStopTheImport) {
  const std::string fee = "sum,Kulu\n90.00,2.70\n40.00,1.20\n";
  ExpectResults({
      {fee, "", "\"2.70\" looks like money, but it is not booked"},
      {fee, "fee={Kulu}|fee-account=f", "2 rows, balance 126.10, fees 3.90"},
      {fee, "ignore={Kulu}", "2 rows, balance 130.00"},
      {"sum,Fee\n90.00,2.70\n", "", "or --fee '{Fee}'"},
      {"sum,Fee\n90.00,2.70\n", "fee=", "1 rows, balance 90.00"},
      {"sum,Fee,Other\n90.00,2.70,2.70\n", "fee={Fee}|fee-account=f", "or --fee '{Fee} + {Other}'"},
      {"sum,x,y\n90.00,2.00,1.00\n", "fee={x} + {y}|fee-account=f", "balance 87.00, fees 3.00"},
      {"sum,a,b\n9000,270,8730\n4000,120,3880\n", "asset=JPY/0", "\"270\" looks like money"},
      {"sum,MDR,GST,x\n100.00,2.00,0.36,97.64\n", "fee={MDR}|fee-account=f", "or --fee '{MDR} + {GST}'"},
      {"sum,Payout\n100.00,97.64\n", "", "or --net '{Payout}'"},
      {"sum,x,y\n90.00,a,\n0.00,b,75.00\n", "", "\"75.00\" looks like money"},
      {"sum,Kulu\n" + Repeated("5.00,0.00\n", 3000) + "90.00,2.70\n", "", "line 3002, column 2"},
  });
}

std::string Ofx(const std::vector<std::string_view>& entries, std::string_view closing) {
  std::string text = "OFXHEADER:100\n\n<OFX><STMTRS><CURDEF>EUR<BANKTRANLIST>";
  for (std::string_view entry : entries) {
    text += Cat("<STMTTRN><DTPOSTED>20260511<FITID>x", text.size(), "<TRNTYPE>", TakeUntil(&entry, " "));
    text += Cat("<TRNAMT>", TakeUntil(&entry, " "));
    text += Cat("<MEMO>", entry, "</STMTTRN>");
  }
  return Cat(text, "</BANKTRANLIST><LEDGERBAL><BALAMT>", closing, "</LEDGERBAL></STMTRS></OFX>");
}

TEST(Structure, ShowsTotalsAndBalancesInAnyLanguage) {
  const std::string rows = "a,-7.10\nb,-3.00\nc,50.00\nd,21.45\n", totals = "Käive,-10.10\nKäive,71.45\n";
  ExpectResults({
      {"text,sum\nOpening balance,80.00\n" + rows + totals + "Closing balance,141.35\n", "",
       "4 rows, balance 61.35"},
      {"text,sum\nAlgus,80.00\n" + rows + totals + "Lõpp,141.35\n", "", "4 rows, balance 61.35"},
      {"text,sum\n" + rows + totals, "", "is the total of other rows, so it may not be a payment"},
      {"text,sum\nAlgus,80.00\n" + rows + "Lõpp,141.35\n", "", "is the balance of other rows"},
      {"text,sum\n" + rows + "Sweep,-61.35\n", "", "5 rows, balance 0.00"},
      {"text,sum\na,10.00\nb,20.00\nc,30.00\n", "", "3 rows, balance 60.00"},
      {"date,sum,x\n2026-05-11,8.00,\n2026-05-12,9.00,\nMakse,,17.00\n", "", "2 rows, balance 17.00"},
      {"date,sum,x\n2026-05-11,8.00,\n2026-05-12,9.00,\nMakse,,18.00\n", "", "the amount is empty"},
      {Ofx({"CREDIT 70.00 Saldo anterior", "DEBIT -4.00 a", "CREDIT 66.00 Saldo do dia"}, "66.00"),
       "amount={amount}", "1 rows, balance -4.00"},
      {Ofx({"DEBIT -1.00 b", "CREDIT 70.00 Seis", "DEBIT -4.00 a", "CREDIT 66.00 Seis"}, "66.00"),
       "amount={amount}", "is the balance of other rows"},
      {Ofx({"CREDIT 70.00 First deposit", "DEBIT -4.00 a"}, "66.00"), "amount={amount}",
       "2 rows, balance 66.00"},
  });
}

// Found by model seed 10177.
TEST(Structure, DropsNoPaymentsThatAddUpByChance) {
  const std::string round = "b,30.00\nc,30.00\nd,40.00\ne,100.00\n";
  ExpectResults({
      {"text,sum\na,100.00\n" + round + "f,200.00\n", "", "so it may not be a payment"},
      {"text,sum\nOpening balance,100.00\n" + round + "Closing balance,200.00\n", "",
       "3 rows, balance 100.00"},
      {"ref,sum\nr1,12.34\nr2,12.34\nr3,5.67\nr4,-5.67\nr5,12.34\nr6,24.68\n", "reference={ref}",
       "so it may not be a payment"},
  });
}

TEST(Structure, ShowsDebitsAndUnfinishedPayments) {
  const std::string without_signs = Ofx({"CREDIT 70.00 a", "DEBIT 4.00 b"}, "166.00");
  ExpectResults({
      {"sum,Välja\n12.50,0\n0,7\n", "", "--amount-out '{Välja}'"},
      {"sum,Välja\n12.50,0\n0,7\n", "amount-out={Välja}", "2 rows, balance 5.50"},
      {without_signs, "amount={amount}", "no amount in the file has a sign"},
      {without_signs, "amount={amount}|direction={code}", "2 rows, balance 66.00"},
      {"sum,Fee\n9.00 CR,0.50 DR\n9.00 DR,0.40 CR\n", "fee={Fee}|fee-account=f", "balance -0.10, fees 0.10"},
      {"sum,Estado\n1.00,Hecha\n2.00,Anulada\n", "", "\"Anulada\" is not a known status"},
      {"sum,Estado\n1.00,SP\n2.00,RJ\n", "", "2 rows, balance 3.00"},
      {"Status,Gross,Fee,Net\npaid,9.00,1.00,8.00\npending,5.00,1.00,4.00\n", "amount={Net}",
       "would be skipped"},
      {":20:1\n:25:7\n:60F:C260510EUR1.00\n:61:260511C2.50//a\n:61:260511D0,25\n:62F:C260511EUR3.25\n",
       "amount={amount}", "2 rows, balance 2.25"},
  });
}

TEST(UnusedColumns, ThatAreExplainedNeedNoOption) {
  ExpectResults({
      {"sum,Customer,VAT,Unit price\n11.90,4711,1.90,5.95\n", "", "1 rows, balance 11.90"},
      {"sum,Kurssi,x,y\n-9.20,1.08696,10.00,USD\n", "currency=", "1 rows, balance -9.20"},
      {"a,b,sum\n90.00,2.70,87.30\n40.00,1.20,38.80\n", "", "2 rows, balance 126.10"},
      {"a,Fee,Tax,sum\n100.00,2.00,0.36,97.64\n", "", "1 rows, balance 97.64"},
      {"Subtotal,Delivery fee,Tip,sum\n20.00,2.50,1.00,23.50\n", "", "1 rows, balance 23.50"},
      {"x,VAT,sum\n100.00,7.00,107.00\n", "", "1 rows, balance 107.00"},
      {"Markup,Net credit\n0.20,9.80\n", "amount={Net credit}", "1 rows, balance 9.80"},
      {"Tuition fee,sum\n500.00,250.00\n500.00,500.00\n", "", "2 rows, balance 750.00"},
      {"sum,Fee,Jäljellä\n50.00,0.00,50.00\n-11.00,1.00,39.00\n", "", "2 rows, balance 39.00"},
      {"sum,Fee,x,Rest\n90.00,2.00,7.00,88.00\n", "fee={Fee}|fee-account=f", "balance 88.00, fees 2.00"},
      {"from,to,sum,x\na,b,90.00,2.70\n", "debit={from}|credit={to}", "1 rows, balance 90.00"},
  });
}

TEST(Fees, AreTakenOnceAndInTheirDirection) {
  const std::string net = "Total,Fees,sum\n58.00,-1.60,56.40\n";
  const std::string sided = "sum,Side,Fee side,Fee\n90.00,CR,DR,3.00\n30.00,DR,CR,1.00\n";
  ExpectResults({
      {net, "fee={Fees}|fee-account=f", "--fee would deduct the fee again"},
      {net, "fee={Fees}|fee-account=f|fee-included=all", "balance 56.40, fees 1.60"},
      {sided, "direction={Side}|fee={Fee}|fee-account=f", "add --fee-direction '{Fee side}'"},
      {sided, "direction={Side}|fee={Fee}|fee-account=f|fee-direction={Fee side}",
       "balance 58.00, fees 2.00"},
      {"sum,Fee\n90.00,3.00\n-30.00,-1.00\n", "fee={Fee}|fee-account=f", "add --charges positive"},
      {"sum,Fee\n90.00,3.00\n-30.00,-1.00\n", "fee={Fee}|fee-account=f|charges=positive",
       "balance 58.00, fees 2.00"},
      {"sum,n,Side\n90.00,87.00,CR\n30.00,31.00,DR\n", "net={n}|direction={Side}|fee-account=f",
       "balance 56.00, fees 4.00"},
      {"sum,n\n90.00,87.00\n", "net={n}", "differs from the amount by a fee: add --fee-account"},
      {"sum,n\n90.00,\n", "net={n}|fee-account=f", "the net amount is empty"},
      {"a,b\n1.50,x\n", "amount={a} + {b}", "is not a valid amount"},
      {"a,b\n1.50,\n,4.00\n", "amount=-{a} + {b}", "2 rows, balance 2.50"},
  });
}

TEST(SkippedRows, WithMoneyStopTheImport) {
  const std::string voided = "Type,sum,Fee\nCharge,80.00,2.00\nVoid,0.00,0.40\n";
  const std::string pending = "Status,sum,Balance\nPaid,50.00,50.00\nPending,-20.00,30.00\n";
  ExpectResults({
      {voided, "fee={Fee}|fee-account=f", "\"Void\" would be skipped, but the row has a fee"},
      {voided, "fee={Fee}|fee-account=f|moves={Type}=Void", "2 rows, balance 77.60, fees 2.40"},
      {voided, "fee={Fee}|fee-account=f|skip=Type=void", "1 rows, balance 78.00"},
      {voided, "fee=|ignore=Fee", "1 rows, balance 80.00"},
      {"sum,交易状态\n9.00,交易成功\n2.00,支付失败\n", "", "may mean that no money has moved"},
      {"sum,交易状态\n9.00,交易成功\n2.00,支付失败\n", "skip=交易状态=支付失败", "1 rows, balance 9.00"},
      {"sum,Status\n9.00,Erfolgreich\n2.00,Fehlgeschlagen\n", "", "list the statuses that move money"},
      {"sum,Status\n9.00,Erfolgreich\n2.00,Fehlgeschlagen\n", "moves=Status=Erfolgreich|skip=Status=Fehl*",
       "1 rows, balance 9.00"},
      {pending, "", "the row changes the balance"},
      {pending, "id={#}", "the row changes the balance"},
      {pending, "by-balance=yes", "2 rows, balance 30.00"},
      {"Status,sum,Balance\nPending,-20.00,30.00\nPaid,10.00,50.00\nPaid,40.00,40.00\n", "",
       "changes the balance"},
      {"Status,sum,Fee,Balance\nPaid,50.00,0,50.00\nPending,-20.00,1.00,\n", "fee={Fee}",
       "1 rows, balance 50.00"},
      {"Status,sum,Fee,Net\nPaid,5.00,0,5.00\nFailed,7.00,0,7.00\n", "fee={Fee}", "1 rows, balance 5.00"},
      {"Tila,sum,Jäljellä\na,50.00,50.00\na,5.00,55.00\nb,7.00,55.00\nb,8.00,55.00\nb,-1.00,55.00\n", "",
       "balance is off"},
  });
}

TEST(Balances, AreCheckedAcrossRowsThatAreLeftOut) {
  const std::string head = "Currency,Kind,sum,Balance\nEUR,a,50.00,50.00\n";
  ExpectResults({
      {head + "USD,a,9.00,9.00\nEUR,a,5.00,55.00\n", "take=Currency=EUR", "2 rows, balance 55.00"},
      {head + "USD,a,9.00,9.00\nEUR,a,5.00,75.00\n", "take=Currency=EUR", "balance is off by 20.00"},
      {head + "EUR,b,9.00,59.00\nEUR,a,5.00,64.00\n", "take=Kind=a", "2 rows, balance 55.00"},
      {head + "EUR,b,9.00,900.00\nEUR,a,5.00,55.00\n", "take=Kind=a", "2 rows, balance 55.00"},
      {head + "EUR,b,9.00,\nEUR,a,5.00,64.00\n", "take=Kind=a", "2 rows, balance 55.00"},
      {head + "EUR,b,9.00,59.00\nEUR,a,5.00,70.00\n", "take=Kind=a", "balance is off"},
      {"Kind,sum,Balance\na,5.00,64.00\nb,9.00,59.00\na,50.00,50.00\na,1.00,0.00\n", "take=Kind=a", "3 rows"},
  });
}

TEST(UnsignedAmounts, BesideADirectionAUnitOrAZoneStopTheImport) {
  const std::string chinese = "收/支,sum\n收入,9.00\n支出,2.00\n";
  const std::string zoned = "date,Zone,sum\n2026-02-01 00:20:00,CET,7.00\n";
  ExpectResults({
      {chinese, "", "add --direction '{收/支}' and list its values"},
      {chinese, "direction={收/支}|credit-words=收入|debit-words=支出", "2 rows, balance 7.00"},
      {chinese, "take=收/支=支出", "1 rows, balance 2.00"},
      {"Side of the entry,sum\nDR,9.00\n", "", "add --direction '{Side of the entry}'"},
      {"Type,sum\nSale,9.00\nRefund,2.00\n", "", "\"Refund\" may give the direction"},
      {"Type,sum\nSALE,9.00\nFEE,2.00\n", "", "\"FEE\" may give the direction"},
      {"Type,sum\nSale,9.00\nRefund,-2.00\n", "", "2 rows, balance 7.00"},
      {"Suunta,Määrä\nTulo,9.00\nMeno,2.00\nTulo,1.00\n", "amount={Määrä}", "may give the direction"},
      {"Channel,sum\nweb,9.00\nshop,2.00\nweb,1.00\n", "", "3 rows, balance 12.00"},
      {"Unit,sum\ncents,900\n", "", "add --minor-units"},
      {"Unit,sum\nkg,900\n", "", "1 rows, balance 900.00"},
      {zoned, "", "add --time-zone '{Zone}'"},
      {zoned, "time-zone={Zone}", "1 rows"},
      {"date,TimeZone,sum\n2026-02-01 00:20:00,UTC,7.00\n", "", "1 rows"},
      {"date,TimeZone,sum\n2026-02-01,CET,7.00\n", "", "1 rows"},
  });
}

TEST(OrdinaryFiles, AreReadOrNamed) {
  const auto sheet = [](std::string_view value) {
    return WorkbookOf(Cat("<row><c t='str'><v>sum</v></c></row><row><c><v>", value, "</v></c></row>"));
  };
  const std::string bill = "date,id,x,sum\n`2026-05-18,`1,`a,`8.00\n`2026-05-18,`2,`b,`1.50\ncount,total\n";
  ExpectResults({
      {sheet("6.2699999999999818"), "", "balance 6.27"},
      {sheet("6.275"), "", "more decimals than the asset allows"},
      {"sum,x\n0.30000000000000004,a\n", "", "balance 0.30"},
      {"sum,x\n1.0000001,a\n", "", "more decimals than the asset allows"},
      {bill + "`2,`9.50\n", "", "2 rows, balance 9.50"},
      {bill + "`3,`11.50\n", "", "none is the count or the sum"},
      {"id,date,x,sum\n1,2026-05-18,a,8.00\n#----end----\n#total: 1, 8.00\n", "", "1 rows, balance 8.00"},
      {"id,date,x,sum\n1,2026-05-18,a,8.00\n#1002,2026\n", "", "2 fields where the header has 4"},
      {"101 123456780 9876543202611160900A094101" + std::string(54, ' ') + "\n", "", "NACHA"},
      {"<html><body><table><tr><td>1.00</td></tr></table></body></html>", "", "an HTML page"},
  });
}

TEST(EqualRows, AreInDoubtIfTheirIdIsComposed) {
  const std::string twice = "id,date,from,sum\n7,2026-12-03,ada,3.20\n7,2026-12-03,ada,3.20\n";
  ExpectResults({
      {twice, "id={date}-{from}-{sum}|debit={from}", "line 3: it equals line 2"},
      {twice, "id={date}-{from}|debit={from}", "line 3: it equals line 2"},
      {twice, "id=p-{id}|debit={from}", "line 3: it repeats line 2"},
      {twice, "id={id}-{sum}|debit={from}", "line 3: it repeats line 2"},
  });
}

TEST(Reconciling, FollowsTheSameRules) {
  const auto read = [](const std::string& bytes, std::string_view options) {
    return audit::ReadStatementLines(Spool(bytes), Mapping::Parse(options).value(), "EUR/2",
                                     audit::Perspective::kSame);
  };
  EXPECT_THAT(std::string(read("date,amount,Kulu\n2026-05-18,90.00,2.70\n", "").status().message()),
              testing::HasSubstr("looks like money"));
  EXPECT_THAT(read("date,amount,status\n2026-05-18,9.00,pending\n", "").value().findings,
              testing::ElementsAre(testing::HasSubstr("every line of the file was skipped")));
  EXPECT_THAT(
      read("date,text,amount\n1.3.26,Opening balance,5\n31.3.26,Closing balance,5\n", "").value().findings,
      testing::IsEmpty());
}

}  // namespace
}  // namespace paxledger::files
