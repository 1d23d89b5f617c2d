#include "tests/unit/reconciliation/statement_files.h"

#include <cstdlib>

#include "absl/strings/str_format.h"
#include "absl/strings/str_replace.h"
#include "files/cells/day.h"
#include "files/cells/text.h"
#include "tests/unit/reconciliation/reconciled_account.h"

namespace paxledger::audit {
namespace {

using files::Cat;

std::string Unsigned(int64_t cents, char mark = '.') {
  return absl::StrFormat("%d%c%02d", std::abs(cents) / 100, mark, std::abs(cents) % 100);
}
std::string Signed(int64_t cents) { return (cents < 0 ? "-" : "") + Unsigned(cents); }
std::string Iso(int64_t day) { return files::DayText(kMonthStart + day); }
std::string Digits(int64_t day) { return absl::StrReplaceAll(Iso(day), {{"-", ""}}); }

std::string Camt(const DayStatement& one) {
  const auto money = [](int64_t cents) {
    return Cat("<Amt Ccy=\"EUR\">", Unsigned(cents), "</Amt><CdtDbtInd>", cents < 0 ? "DBIT" : "CRDT",
               "</CdtDbtInd>");
  };
  std::string text = Cat("<?xml version=\"1.0\"?><Document><BkToCstmrStmt><Stmt><ElctrncSeqNb>", one.number,
                         "</ElctrncSeqNb><Acct><Id><IBAN>DE001234567800000", one.account,
                         "</IBAN></Id><Ccy>EUR</Ccy></Acct>\n");
  for (const auto& [type, cents] : {std::pair("OPBD", one.opening), std::pair("CLBD", one.closing)})
    text += Cat("<Bal><Tp><CdOrPrtry><Cd>", type, "</Cd></CdOrPrtry></Tp>", money(cents), "<Dt><Dt>",
                Iso(one.day), "</Dt></Dt></Bal>\n");
  for (const BankRow& row : one.rows) {
    text += Cat("<Ntry>", money(row.amount), "<Sts>BOOK</Sts><BookgDt><Dt>", Iso(one.day),
                "</Dt></BookgDt><BkTxCd><Prtry><Cd>", row.code,
                "</Cd></Prtry></BkTxCd><NtryDtls><TxDtls><Refs><EndToEndId>", row.reference,
                "</EndToEndId></Refs><RmtInf><Ustrd>", row.text,
                "</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>\n");
  }
  return text + "</Stmt></BkToCstmrStmt></Document>\n";
}

std::string Mt940(const DayStatement& one) {
  const auto balance = [&](int64_t cents) {
    return Cat(cents < 0 ? "D" : "C", Digits(one.day).substr(2), "EUR", Unsigned(cents, ','), "\n");
  };
  std::string text = Cat(":20:S", one.day, "\n:25:12345678/", one.account, "\n:28C:", one.number,
                         "/1\n:60F:", balance(one.opening));
  for (const BankRow& row : one.rows)
    text += Cat(":61:", Digits(one.day).substr(2), row.amount < 0 ? "D" : "C", Unsigned(row.amount, ','),
                row.code, row.reference, "\n:86:", row.text, "\n");
  return Cat(text, ":62F:", balance(one.closing), "-\n");
}

std::string Bai2(const DayStatement& one) {
  const std::string day = Digits(one.day).substr(2);
  std::string text = Cat("01,BANK,US,", day, ",2300,1,,,2/\n02,US,BANK,1,", day, ",,EUR,2/\n03,", one.account,
                         ",EUR,010,", one.opening, ",,,015,", one.closing, ",,/\n");
  int64_t sum = one.opening + one.closing;
  for (const BankRow& row : one.rows) {
    text += Cat("16,", row.amount < 0 ? 495 : 195, ",", std::abs(row.amount), ",,,", row.reference, ",",
                row.text, "\n");
    sum += std::abs(row.amount);
  }
  const size_t count = one.rows.size();
  return Cat(text, "49,", sum, ",", count + 2, "/\n98,", sum, ",1,", count + 4, "/\n99,", sum, ",1,",
             count + 6, "/\n");
}

std::string Ofx(const DayStatement& one) {
  const std::string day = Digits(one.day);
  std::string text = Cat("OFXHEADER:100\n\n<OFX><STMTRS><CURDEF>EUR<BANKACCTFROM><ACCTID>", one.account,
                         "</BANKACCTFROM><BANKTRANLIST><DTSTART>", day, "<DTEND>", day, "235959\n");
  for (const BankRow& row : one.rows)
    text += Cat("<STMTTRN><TRNTYPE>", row.code, "<DTPOSTED>", day, "<TRNAMT>", Signed(row.amount),
                "<CHECKNUM>", row.reference, "<MEMO>", row.text, "</STMTTRN>\n");
  return Cat(text, "</BANKTRANLIST><LEDGERBAL><BALAMT>", Signed(one.closing), "<DTASOF>", day,
             "</LEDGERBAL></STMTRS></OFX>\n");
}

std::string Table(FileFormat format, const DayStatement& one) {
  const bool is_stated = format == FileFormat::kStatedBalances;
  std::string text =
      is_stated ? Cat("IBAN:;DE001234567800000", one.account, "\nOpening balance;", Signed(one.opening), "\n")
                : "";
  text += Cat("Date;Reference;Description;Amount", is_stated ? "\n" : ";Balance\n");
  for (const BankRow& row : one.rows)
    text += Cat(Iso(one.day), ";", row.reference, ";", row.text, ";", Signed(row.amount),
                is_stated ? "" : ";" + Signed(row.balance), "\n");
  return is_stated ? Cat(text, "Closing balance;;;", Signed(one.closing), "\n") : text;
}

}  // namespace

std::string WriteStatement(FileFormat format, const DayStatement& statement) {
  if (format == FileFormat::kCamt) return Camt(statement);
  if (format == FileFormat::kMt940) return Mt940(statement);
  if (format == FileFormat::kBai2) return Bai2(statement);
  return format == FileFormat::kOfx ? Ofx(statement) : Table(format, statement);
}

std::string MappingFor(FileFormat format, const DayStatement& statement) {
  if (format < FileFormat::kRunningBalance || statement.closing != statement.opening ||
      !statement.rows.empty())
    return "";
  return Cat("closing-balance = ", Iso(statement.day), "=",
             Signed(statement.closing));  // a table without rows has no day
}

}  // namespace paxledger::audit
