// The built-in profiles of payment providers, and profiles that users write. All reports here are made up.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unicode/unistr.h>

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "absl/strings/str_replace.h"
#include "absl/time/time.h"
#include "files/cells/text.h"
#include "files/profiles/profile.h"
#include "files/rows/reader.h"
#include "files/rows/ready_mappings.h"
#include "tests/files/trial_import.h"

namespace paxledger::files {
namespace {

using testing::HasSubstr;

constexpr char kFees[] = "fee-account = fees\n";

struct Export {
  const char* profile;
  std::string report;
  const char* result;
  const char* asset = "EUR/2";
};

const char kAdyenSettlement[] =
    "Psp Reference,Creation Date,TimeZone,Type,Gross Currency,Gross Credit (GC),Net Currency,Net Debit (NC),"
    "Net Credit (NC),Commission (NC),Markup (NC),Scheme Fees (NC),Modification Merchant Reference\n"
    ",2026-02-01 00:10:00,CET,Balancetransfer,,,EUR,,500,,,,Balancetransfer from batch 6\n"
    "P1,2026-02-01 00:20:00,CET,Settled,SEK,1100,EUR,,98.5,,1.2,.3,\n"
    "P2,2026-07-01 09:00:00,CEST,Chargeback,EUR,,EUR,27.50,,7.50,,,\n"
    ",2026-07-02 09:00:00,CEST,MerchantPayout,,,EUR,60,,,,,\n";
const char kPayPalSettlement[] =
    "RH,2026/03/02 02:00:00 -0800,A,M1,008\nSH,2026/03/01 00:00:00 -0800,2026/03/01 23:59:59 -0800,M1\n"
    "CH,Transaction ID,Transaction Completion Date,Transaction Debit or Credit,Gross Transaction Amount,"
    "Gross Transaction Currency,Fee Debit or Credit,Fee Amount,Fee Currency\n"
    "SB,T1,2026/03/01 09:00:00 -0800,CR,12000,EUR,DR,400,EUR\n"
    "SB,T2,2026/03/01 10:00:00 -0800,DR,3000,EUR,CR,90,EUR\n"
    "SF,EUR,12000,3000,90,400,CR,0,CR,8690,CR,2\nRF,EUR,12000,3000,90,400,CR,0,CR,8690,CR,2\n"
    "RF,USD,77,0,0,0,CR,0,CR,77,CR,1\nRC,2\nFF,2\n";
const char kPayPalActivity[] =
    "Date,Name,Type,Status,Currency,Gross,Fee,Net,Transaction ID,Balance\n"
    "3/21/2026,A,Payment,Completed,EUR,300.00,-9.00,291.00,T1,291.00\n"
    "3/22/2026,B,General Authorization,Pending,EUR,-5.00,0.00,-5.00,T2,291.00\n"
    "3/23/2026,,General Withdrawal,Pending,EUR,-200.00,0.00,-200.00,T3,91.00\n"
    "3/24/2026,,Temporary Hold,Placed,EUR,-11.00,0.00,-11.00,T4,80.00\n";
const char kAlipayAccount[] =
    "#支付宝账务明细查询\n账务流水号,发生时间,收入金额（+元）,支出金额（-元）,账户余额（元）,业务类型\n"
    "900001\t,2026-04-01 07:00:00,50.00,0.00,150.00,在线支付\n900002\t,2026-04-01 "
    "09:00:00,0.00,-0.30,149.70,收费\n"
    "#-----账务明细列表结束-----\n#支出合计：1笔，共-0.30元\n#收入合计：1笔，共50.00元\n";

std::vector<Export> WesternExports() {
  return {
      {"stripe",
       "balance_transaction_id,created,currency,gross,fee,net,reporting_category,trace_id_status\n"
       "t1,2026-05-04 10:00:00,eur,50.00,1.00,49.00,charge,pending\n"
       "t2,2026-05-05 10:00:00,eur,-10.00,-0.20,-9.80,refund,supported\n",
       "2 rows, balance 39.20, fees 0.80"},
      {"stripe",
       "id,Type,Source,Amount,Fee,Net,Currency,Created (UTC),Customer Facing Amount\n"
       "t1,charge,ch1,\"20,00\",\"0,55\",\"19,45\",eur,2026-05-04 10:00,\"3,10\"\n",
       "1 rows, balance 19.45, fees 0.55"},
      {"stripe",
       "payout_id,effective_at,currency,gross,fee,net,balance_transaction_id,payout_status\n"
       "po1,2026-05-04 10:00:00,eur,70.00,0.00,70.00,t1,pending\n",
       "1 rows, balance -70.00, fees 0.00"},
      {"stripe",
       "Type,ID,Created,Amount,Currency,Converted Amount,Fees,Net,Converted Currency\n"
       "Charge,ch1,2026-05-04 10:00,10.00,usd,9.00,0.50,8.50,eur\n",
       "1 rows, balance 8.50, fees 0.50"},
      {"adyen", kAdyenSettlement, "3 rows, balance 11.00, fees 9.00"},
      {"adyen",
       "Psp Reference,Booking Date,TimeZone,Record Type,Settlement Currency,Payable (SC),Commission (SC)\n"
       "P1,2026-02-01 08:00:00,CET,Received,,,\nP1,2026-02-01 08:01:00,CET,SentForSettle,EUR,9.70,0.30\n"
       "P1,2026-02-02 08:00:00,CET,Settled,EUR,9.70,0.30\n",
       "1 rows, balance 9.70, fees 0.30"},
      {"adyen",
       "BalanceAccount,Transfer Id,Status,Booking Date,Booking Date TimeZone,Amount,Payment Currency,Balance "
       "(PC)\n"
       "B1,T1,received,2026-02-01 08:00:00,CET,8.00,EUR,0.00\nB1,T1,captured,2026-02-01 "
       "08:01:00,CET,8.00,EUR,8.00\n",
       "1 rows, balance 8.00, fees 0.00"},
      {"paypal", kPayPalActivity, "3 rows, balance 80.00, fees 9.00"},
      {"paypal",
       "Date;Nom;Type;État;Devise;Avant commission;Commission;Net;Numéro de transaction;Solde;Impact sur le "
       "solde\n"
       "21/03/2026;A;Paiement;Terminé;EUR;30,00;-1,00;29,00;T1;29,00;Crédit\n"
       "22/03/2026;B;Commande;Terminé;EUR;-8,00;0,00;-8,00;T2;29,00;Mémo\n"
       "23/03/2026;;Virement;En attente;EUR;-9,00;0,00;-9,00;T3;20,00;Débit\n",
       "2 rows, balance 20.00, fees 1.00"},
      {"paypal",
       "Date,Name,Type,Status,Currency,Amount,Receipt "
       "ID,Balance\n3/21/2026,A,Payment,Completed,EUR,-4.00,,-4.00\n"
       "3/21/2026,,Bank deposit,Pending,EUR,4.00,,0.00\n",
       "2 rows, balance 0.00, fees 0.00"},
      {"paypal", kPayPalSettlement, "2 rows, balance 86.90, fees 3.10"},
      {"braintree",
       "Transaction ID,Transaction Type,Settlement Currency,Settlement Amount,Settlement Date,Discount,Total "
       "Fee Amount\n"
       "a,sale,EUR,80.00,2026-06-01,0.0190,1.82\nb,credit,EUR,30.00,2026-06-02,0.0190,0.00\n",
       "2 rows, balance 48.18, fees 1.82"},
      {"braintree",
       "Transaction ID,Transaction Type,Transaction Status,Settlement Date,Settlement Amount,"
       "Settlement Currency ISO Code\na,sale,settled,06/21/2026,80.00,EUR\nb,sale,voided,,7.00,EUR\n",
       "1 rows, balance 80.00, fees 0.00"},
      {"square",
       "Date,Time,Time Zone,Gross Sales,Tip,Total Collected,Card,Cash,Fees,Net Total,Transaction ID\n"
       "2026-08-01,12:00:00,Pacific Time (US & Canada),$30.00,$3.00,$33.00,$23.00,$10.00,-$0.70,$32.30,a\n"
       "2026-08-01,13:00:00,Pacific Time (US & Canada),$5.00,$0.00,$5.00,$0.00,$5.00,$0.00,$5.00,b\n",
       "1 rows, balance 22.30, fees 0.70", "USD/2"}};
}

std::vector<Export> AccountExports() {
  return {
      {"wise",
       "TransferWise ID,Date,Amount,Currency,Description,Running Balance,Total fees\n"
       "T2,03-04-2026,-41.00,EUR,Sent,59.00,1.00\nT1,02-04-2026,100.00,EUR,Received,100.00,0.00\n",
       "2 rows, balance 59.00, fees 0.00"},
      {"wise",
       "ID,Status,Direction,Finished on,Source fee amount,Source amount (after fees),Source "
       "currency,Exchange rate\n"
       "T1,COMPLETED,IN,2026-04-02 10:00:00,4.00,96.00,EUR,1.0\nT2,COMPLETED,OUT,2026-04-03 "
       "10:00:00,1.00,40.00,EUR,1.1\n"
       "T3,CANCELLED,OUT,2026-04-03 11:00:00,1.00,7.00,EUR,1\n",
       "2 rows, balance 55.00, fees 5.00"},
      {"revolut",
       "Rodzaj,Data zrealizowania,Opis,Kwota,Opłata,Waluta,State,Saldo\n"
       "TOPUP,2026-04-02 10:00:00,a,50.00,0.00,EUR,ZAKOŃCZONO,50.00\n"
       "ATM,2026-04-03 10:00:00,b,-20.00,0.40,EUR,ZAKOŃCZONO,29.60\nATM,,c,-5.00,0.10,EUR,OCZEKUJĄCE,\n",
       "2 rows, balance 29.60, fees 0.40"},
      {"revolut",
       "Date completed (UTC),ID,Type,State,Orig amount,Payment currency,Amount,Fee,Balance\n"
       "2026-04-03,b,TRANSFER,COMPLETED,20.00,EUR,-20.00,-0.20,29.80\n2026-04-02,a,TOPUP,COMPLETED,50.00,EUR,"
       "50.00,0,50.00\n",
       "2 rows, balance 29.80, fees 0.20"},
      {"checkout",
       "Type,Payment ID,Processed On,Holding Currency,Gross In Holding Currency,Deduction In Holding "
       "Currency,"
       "Net In Holding Currency,Reserve In Holding "
       "Currency\nCharge,p1,2026-07-01T10:00:00.000,EUR,100,-12,88,-10\n"
       "Void,p2,2026-07-01T11:00:00.000,EUR,0,-0.25,-0.25,0\n",
       "2 rows, balance 87.75, fees 2.25"},
      {"checkout",
       "Action ID,Processed On,Holding Currency,Breakdown Type,Holding Currency Amount\n"
       "a,2026-07-01 10:00:00,EUR,Capture,20\na,2026-07-01 10:00:00,EUR,Authorization Fixed Fee,-0.002\n",
       "2 rows, balance 19.998, fees 0.00", "EUR/8"},
      {"wechat",
       "微信支付账单明细\n收入：1笔 70.00元\n支出：1笔 12.50元\n交易时间,交易类型,收/支,金额(元),当前状态\n"
       "2026-04-01 08:00:00,转账,收入,¥70.00,已收钱\n2026-04-01 09:00:00,商户消费,支出,¥12.50,支付成功\n"
       "2026-04-01 10:00:00,零钱提现,/,¥5.00,提现已到账\n",
       "2 rows, balance 57.50, fees 0.00", "CNY/2"},
      {"wechat",
       "交易时间,微信订单号,商户订单号,交易状态,货币种类,应结订单金额,退款金额,手续费,费率\n"
       "`2026-04-01 08:00:00,`41,`A1,`SUCCESS,`CNY,`100.00,`0.00,`0.60000,`0.60%\n"
       "`2026-04-01 09:00:00,`41,`A1,`REFUND,`CNY,`0.00,`50.00,`-0.30000,`0.60%\n"
       "总交易单数,应结订单总金额,退款总金额\n`2.0,`100.00,`50.00\n",
       "2 rows, balance 49.70, fees 0.30", "CNY/2"},
      {"wechat",
       "记账时间,资金流水单号,业务类型,收支类型,收支金额(元),账户结余(元)\n`2026-04-01 "
       "08:00:00,`1,`交易,`收入,`9.00,`9.00\n"
       "`2026-04-01 09:00:00,`2,`退款,`支出,`2.00,`7.00\n资金流水总笔数,收入金额,支出金额\n`2,`9.00,`2.00\n",
       "2 rows, balance 7.00, fees 0.00", "CNY/2"},
      {"alipay", kAlipayAccount, "2 rows, balance 49.70, fees 0.00", "CNY/2"},
      {"alipay",
       "交易时间,交易分类,收/支,金额,收/付款方式,交易状态\n2026-04-01 "
       "08:00:00,餐饮,支出,30.00,余额,交易关闭\n"
       "2026-04-01 09:00:00,退款,不计收支,30.00,余额,退款成功\n2026-04-01 10:00:00,餐饮,支出,8.00,,交易关闭\n"
       "2026-04-01 11:00:00,餐饮,支出,6.00,余额,交易成功\n----------\n共4笔记录\n支出：1笔,6.00元\n",
       "3 rows, balance -6.00, fees 0.00", "CNY/2"},
      {"alipay",
       "交易号,交易创建时间,金额（元）,服务费（元）,资金状态\n1,2026-04-01 08:00:00,3.00,0.00,已支出\n"
       "2,2026-04-01 09:00:00,9.00,0.00,资金转移\n",
       "1 rows, balance -3.00, fees 0.00", "CNY/2"},
      {"alipay",
       "支付宝交易号,业务类型,完成时间,商家实收（元）,服务费（元）\n1,交易,2026-04-01 08:00:00,100.00,-0.60\n"
       "1,退款,2026-04-01 09:00:00,-50.00,0.30\n",
       "2 rows, balance 49.70, fees 0.30", "CNY/2"}};
}

std::string InEncoding(const std::string& text, const char* encoding) {
  std::string bytes(4 * text.size(), '\0');
  const icu::UnicodeString wide = icu::UnicodeString::fromUTF8(text);
  bytes.resize(static_cast<size_t>(
      wide.extract(0, wide.length(), bytes.data(), static_cast<uint32_t>(bytes.size()), encoding)));
  return bytes;
}

TEST(ProviderProfiles, EachLayoutIsRecognisedAndGivesTheSameWhenNamed) {
  std::vector<Export> exports = WesternExports();
  for (const Export& one : AccountExports()) exports.push_back(one);
  std::set<std::string> recognised;
  for (const Export& one : exports) {
    SCOPED_TRACE(one.report);
    const std::string options = Cat(kFees, "asset = ", one.asset);
    const TrialImport found = TryImport(one.report, options);
    EXPECT_EQ(found.Text(), one.result);
    EXPECT_EQ(TryImport(one.report, options, one.profile).ids, found.ids);
    const absl::StatusOr<File> file = Inspect("", Spool(one.report), {}, Purpose::kReconcile);
    ASSERT_TRUE(file.ok()) << file.status();
    recognised.insert(file->notes.front());
    // What --save-mapping writes reads the file in the same way.
    const File read =
        Inspect("", Spool(one.report), Mapping::Parse(options).value(), Purpose::kImport).value();
    EXPECT_EQ(TryImport(one.report, read.mapping.Text()).ids, found.ids);
  }
  for (size_t i = 0; i < BuiltInProfiles().size(); ++i) {
    for (const Layout& layout : ParsedBuiltInProfiles()[i].layouts()) {
      const std::string note = Cat("profile: ", BuiltInProfiles()[i].name, ", ", layout.title);
      EXPECT_TRUE(!layout.rejection.empty() || recognised.contains(note)) << "no test for " << note;
    }
  }
}

TEST(ProviderProfiles, TransfersKeepTheIdsThatEarlierMappingsGave) {
  const std::map<std::string_view, std::string> exports = {
      {"paypal",
       "Date,Time,TimeZone,Name,Type,Status,Currency,Gross,Fee,Net,Transaction ID,Invoice Number,Balance\n"
       "3/24/2026,10:00:00,PST,A,Payment,Completed,EUR,9.00,-1.00,8.00,X,I7,8.00\n"},
      {"revolut",
       "Type,Started Date,Completed Date,Description,Amount,Fee,Currency,State,Balance\n"
       "TOPUP,2026-03-23,2026-03-24 10:00:00,x,9,1,EUR,COMPLETED,8\n"},
      {"sparkasse",
       "Buchungstag;Valutadatum;Buchungstext;Verwendungszweck;Kundenreferenz (End-to-End);"
       "Beguenstigter/"
       "Zahlungspflichtiger;Betrag;Waehrung;Info\n24.03.26;25.03.26;GUTSCHRIFT;x;;A;9,00;EUR;Umsatz "
       "gebucht\n"},
      {"stripe",
       "balance_transaction_id,created,created_utc,currency,gross,fee,net,reporting_category,description,"
       "automatic_payout_id\nX,2026-03-24 11:00:00,2026-03-24 10:00:00,eur,9.00,1.00,8.00,charge,tea,po1\n"},
      {"wise",
       "TransferWise ID,Date,Amount,Currency,Description,Payment Reference,Running Balance,Merchant,Total "
       "fees\n"
       "X,24-03-2026,9.00,EUR,x,r,9.00,m,1.00\n"}};
  for (const auto& [name, earlier] : kReadyMappings) {
    const TrialImport before = TryImport(exports.at(name), Cat(kFees, earlier));
    EXPECT_EQ(before.ids.size(), 1) << before.problem;
    EXPECT_EQ(TryImport(exports.at(name), kFees, name).ids, before.ids) << name;
  }
}

TEST(ProviderProfiles, StopAtWhatTheyDoNotKnow) {
  const auto problem = [](const std::string& report, const char* options = "") {
    return TryImport(report, Cat(kFees, options)).problem;
  };
  const std::string accounting =
      "Psp Reference,Booking Date,Record Type,Settlement Currency,Payable "
      "(SC)\nP1,2026-02-02,Levied,EUR,-3.00\n";
  EXPECT_THAT(problem(accounting), HasSubstr("add --moves '{Record Type}=Levied'"));
  EXPECT_EQ(TryImport(accounting, "moves = {Record Type}=Levied").Text(), "1 rows, balance -3.00, fees 0.00");
  EXPECT_THAT(problem("reporting_category,currency,count,gross,fee,net\ncharge,eur,2,9.00,1.00,8.00\n"),
              HasSubstr("only totals"));
  EXPECT_THAT(TryImport(kAdyenSettlement, "", "stripe").problem, HasSubstr("none of the exports"));
  EXPECT_THAT(problem(absl::StrReplaceAll(kPayPalSettlement, {{"DR,3000", "DR,2000"}})),
              HasSubstr("line 7: the file states debits of 30.00, but its rows total 20.00"));
  EXPECT_THAT(problem(absl::StrReplaceAll(kAlipayAccount, {{"共50", "共51"}}), "asset = CNY/2"),
              HasSubstr("states credits of 51.00"));
  EXPECT_THAT(problem(kAlipayAccount), HasSubstr("different currency"));
  EXPECT_THAT(problem(absl::StrReplaceAll(kAdyenSettlement, {{"CEST", "IST"}})),
              HasSubstr("\"IST\" is unknown"));
}

TEST(ProviderProfiles, GiveUnitsZonesAndEncodings) {
  EXPECT_EQ(
      TryImport(kPayPalSettlement, Cat(kFees, "amount = {Gross Transaction Amount}\nfee = {Fee Amount}\n",
                                       "direction = {Transaction Debit or Credit}"))
          .Text(),
      "2 rows, balance 86.90, fees 3.10");
  const auto first_time = [](const TrialImport& result) {
    return absl::FormatTime("%F %R", absl::FromUnixMicros(result.times_us.at(0)), absl::UTCTimeZone());
  };
  EXPECT_EQ(first_time(TryImport(kAdyenSettlement, kFees)), "2026-01-31 23:20");
  EXPECT_EQ(first_time(TryImport(InEncoding(kAlipayAccount, "GBK"), "asset = CNY/2")), "2026-03-31 23:00");
  EXPECT_EQ(
      TryImport(InEncoding("日付,入金額\n2026-04-01,1200\n", "Shift_JIS"), "asset = JPY/0\namount = {入金額}")
          .Text(),
      "1 rows, balance 1200.00, fees 0.00");
}

TEST(ProviderProfiles, APendingRowIsBookedOnlyIfTheBalanceShowsIt) {
  std::vector<std::string_view> lines = Split(kPayPalActivity, "\n");
  std::string newest_first(lines.front());
  for (size_t i = lines.size() - 1; i > 0; --i) newest_first += Cat("\n", lines[i]);
  EXPECT_EQ(TryImport(newest_first + "\n", kFees).Text(), "3 rows, balance 80.00, fees 9.00");
  EXPECT_THAT(TryImport(Cat(lines[0], "\n", lines[3], "\n"), kFees).problem,
              HasSubstr("\"Pending\" would be skipped, but the row has a fee or a net amount"));
}

TEST(ProviderProfiles, UsersCanWriteTheirOwn) {
  constexpr char kProfile[] =
      "fee-account = fees\n[columns]\nsum = Summa | Määrä\n[all]\nencoding = ISO-8859-15\n"
      "[payments]\nheader = Päivä, sum\ndate = {Päivä}\namount = {sum}\nfee = {Kulu} + {Lisäkulu}\n"
      "direction = {Suunta}\ncredit-words = tulo\ndebit-words = meno*\nskip = {Tila}=peruttu\n";
  EXPECT_EQ(
      TryImport(InEncoding("Päivä;Määrä;Suunta;Kulu\n1.4.2026;9,00 €;Tulo;0,50\n2.4.2026;2,00 €;Menoerä;\n",
                           "ISO-8859-15"),
                kProfile)
          .Text(),
      "2 rows, balance 6.50, fees 0.50");
  EXPECT_EQ(Mapping::Parse(kProfile)->Text(), kProfile);
  EXPECT_THAT(TryImport("a,b\n", "\n[x]\nheader = a\ncolour = red\n").problem,
              HasSubstr("line 4: unknown option"));
  EXPECT_THAT(TryImport("a,b\n", "[x]\namount = {a}\n").problem, HasSubstr("[x] needs a line"));
}

}  // namespace
}  // namespace paxledger::files
