#include "audit/export/camt053.h"

#include <algorithm>

#include "absl/strings/str_cat.h"
#include "audit/export/names.h"
#include "audit/report/text.h"
#include "base/digest.h"
#include "base/text/characters.h"
#include "base/text/decimal.h"

namespace paxledger::audit {

namespace {

// Of the schema: Max34Text, ...
constexpr size_t kNameMax = 70;
constexpr size_t kAccountIdMax = 34;
constexpr size_t kReferenceMax = 35;
constexpr size_t kRemittanceMax = 140;
constexpr uint32_t kDecimalsMax = 5;
constexpr Uint128 kSumMax = 999'999'999'999'999'999;

bool IsContinuation(char c) { return (static_cast<uint8_t>(c) & 0xC0) == 0x80; }

/// Up to `bytes_max` from the beginning, without cutting a character of UTF-8.
std::string_view Head(std::string_view text, size_t bytes_max) {
  if (text.size() <= bytes_max) return text;
  while (bytes_max > 0 && IsContinuation(text[bytes_max])) --bytes_max;
  return text.substr(0, bytes_max);
}

/// With what XML cannot hold, or a terminal would obey, as U+FFFD.
std::string XmlText(std::string_view text) {
  constexpr std::string_view kReplacement = "\xEF\xBF\xBD";
  std::string out;
  while (!text.empty()) {
    const Character first = FirstCharacter(text);
    const char32_t c = first.code;
    const bool control = (c < 0x20 && c != '\t' && c != '\n') || (c >= 0x7F && c < 0xA0);
    const bool unfit = control || c == kMalformed || c == 0xFFFE || c == 0xFFFF;
    if (c == '&') {
      out.append("&amp;");
    } else if (c == '<') {
      out.append("&lt;");
    } else if (c == '>') {
      out.append("&gt;");
    } else {
      out.append(unfit ? kReplacement : text.substr(0, first.bytes));
    }
    text.remove_prefix(first.bytes);
  }
  return out;
}

void Element(std::string_view name, std::string_view text, std::string* out) {
  absl::StrAppend(out, "<", ToAbsl(name), ">", XmlText(text), "</", ToAbsl(name), ">");
}

void AppendAccount(std::string_view name, std::string_view id, std::string* out) {
  absl::StrAppend(out, "<", ToAbsl(name), "><Id><Othr>");
  Element("Id", Shortened(id, kAccountIdMax), out);
  out->append("</Othr></Id>");
  Element("Nm", Shortened(id, kNameMax), out);
  absl::StrAppend(out, "</", ToAbsl(name), ">");
}

/// By ISO 13616. Some programs take no other account.
bool IsIban(std::string_view id) {
  if (id.size() < 15 || id.size() > kAccountIdMax) return false;
  size_t rest = 0;
  for (size_t i = 0; i < id.size(); ++i) {
    const size_t at = (i + 4) % id.size();
    const size_t value = std::string_view("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ").find(id[at]);
    if (value == std::string_view::npos || (at < 4 && (at < 2) != (value >= 10))) return false;
    rest = (rest * (value < 10 ? 10 : 100) + value) % 97;
  }
  return rest == 1;
}

std::string_view Code(std::string_view asset) { return asset.substr(0, asset.find('/')); }

}  // namespace

std::string Shortened(std::string_view text, size_t bytes_max) {
  constexpr size_t kDigits = 16;
  if (text.size() <= bytes_max) return std::string(text);
  return absl::StrCat(ToAbsl(Head(text, bytes_max - kDigits - 1)), "~",
                      ToHex(Sha256(text).view().substr(0, kDigits / 2)));
}

absl::Status Camt053Writer::Fits() const {
  const std::string_view code = Code(head_.asset);
  const bool letters = std::all_of(code.begin(), code.end(), [](char c) { return c >= 'A' && c <= 'Z'; });
  if (code.size() != 3 || !letters)
    return absl::InvalidArgumentError("camt.053 supports only three-letter currency codes");
  if (AssetScale(head_.asset).value_or(0) > kDecimalsMax)
    return absl::InvalidArgumentError("camt.053 supports only amounts with up to 5 decimals");
  if (std::max(head_.closing.debits, head_.closing.credits) > kSumMax)
    return absl::InvalidArgumentError("camt.053 supports only amounts with up to 18 digits");
  return absl::OkStatus();
}

void Camt053Writer::Begin(std::string* out) const {
  const std::string made = TimeText(head_.days.has_value() ? head_.as_of_us : head_.until_us);
  // The same statement has the same name, whenever and wherever it is made.
  const Digest name = Sha256(absl::StrCat(head_.ledger, "\n", head_.account, "\n", head_.from_us, "\n",
                                          head_.until_us, head_.days.has_value() ? "\n" + made : ""));
  const std::string id = ToHex(name.view().substr(0, 16));
  out->append(
      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
      "<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:camt.053.001.08\"><BkToCstmrStmt>\n<GrpHdr>");
  Element("MsgId", id, out);
  Element("CreDtTm", made, out);
  out->append("</GrpHdr>\n<Stmt>");
  Element("Id", id, out);
  Element("CreDtTm", made, out);
  out->append("<FrToDt>");
  Element("FrDtTm", TimeText(head_.from_us), out);
  Element("ToDtTm", TimeText(head_.until_us), out);
  const bool iban = IsIban(head_.account);
  out->append("</FrToDt>\n<Acct><Id>").append(iban ? "" : "<Othr>");
  Element(iban ? "IBAN" : "Id", Shortened(head_.account, kAccountIdMax), out);
  out->append(iban ? "" : "</Othr>").append("</Id>");
  Element("Ccy", Code(head_.asset), out);
  Element("Nm", Shortened(head_.account, kNameMax), out);
  out->append("</Acct>\n");
  const std::optional<ExportedDays>& days = head_.days;
  AppendBalance("OPBD", head_.opening, days.has_value() ? DateOfDay(days->first) : DateOf(head_.from_us),
                out);
  AppendBalance("CLBD", head_.closing, days.has_value() ? DateOfDay(days->last) : DateOf(head_.until_us),
                out);
  const uint32_t scale = AssetScale(head_.asset).value_or(0);
  out->append("<TxsSummry><TtlCdtNtries>");
  Element("Sum", FormatDecimal(head_.closing.credits - head_.opening.credits, scale), out);
  out->append("</TtlCdtNtries><TtlDbtNtries>");
  Element("Sum", FormatDecimal(head_.closing.debits - head_.opening.debits, scale), out);
  out->append("</TtlDbtNtries></TxsSummry>\n");
}

void Camt053Writer::AddEntry(const ExportedTransfer& transfer, std::string* out) const {
  const bool debited = transfer.debit_account == AccountName{head_.ledger, head_.account};
  out->append("<Ntry>");
  AppendAmount(transfer.amount, out);
  Element("CdtDbtInd", debited ? "DBIT" : "CRDT", out);
  out->append("<Sts><Cd>BOOK</Cd></Sts><BookgDt>");
  Element("Dt", DateOf(transfer.committed_at_us), out);
  out->append("</BookgDt><ValDt>");
  const int64_t value_us =
      transfer.effective_at_us != 0 ? transfer.effective_at_us : transfer.committed_at_us;
  const std::optional<int32_t> day =
      transfer.business_day.has_value() ? transfer.business_day : transfer.effective_day;
  Element("Dt", day.has_value() ? DateOfDay(*day) : DateOf(value_us), out);
  out->append("</ValDt>");
  Element("AcctSvcrRef", Shortened(transfer.id, kReferenceMax), out);
  out->append("<BkTxCd><Prtry>");
  Element("Cd", transfer.code.empty() ? "transfer" : Shortened(transfer.code, kReferenceMax), out);
  out->append("</Prtry></BkTxCd><NtryDtls><TxDtls>");
  const std::string_view reference =
      transfer.reference.empty() ? transfer.original_reference : transfer.reference;
  if (!reference.empty()) {
    out->append("<Refs>");
    Element("EndToEndId", Shortened(reference, kReferenceMax), out);
    out->append("</Refs>");
  }
  out->append("<RltdPties>");
  AppendAccount(debited ? "CdtrAcct" : "DbtrAcct",
                debited ? transfer.credit_account.id : transfer.debit_account.id, out);
  out->append("</RltdPties>");
  if (reference.size() > kReferenceMax) {
    out->append("<RmtInf>");
    for (std::string_view rest = reference; !rest.empty();) {
      const std::string_view piece = Head(rest, kRemittanceMax);
      Element("Ustrd", piece, out);
      rest.remove_prefix(piece.size());
    }
    out->append("</RmtInf>");
  }
  Element("AddtlTxInf", transfer.id, out);
  out->append("</TxDtls></NtryDtls>");
  if (transfer.concerns.has_value())
    Element("AddtlNtryInf", "concerns " + DateOfDay(*transfer.concerns), out);
  out->append("</Ntry>\n");
}

void Camt053Writer::End(std::string* out) const { out->append("</Stmt></BkToCstmrStmt></Document>\n"); }

void Camt053Writer::AppendAmount(Uint128 amount, std::string* out) const {
  absl::StrAppend(out, "<Amt Ccy=\"", ToAbsl(Code(head_.asset)), "\">",
                  FormatDecimal(amount, AssetScale(head_.asset).value_or(0)), "</Amt>");
}

void Camt053Writer::AppendBalance(std::string_view type, const PostedSums& sums, const std::string& date,
                                  std::string* out) const {
  const bool debit = sums.debits > sums.credits;
  out->append("<Bal><Tp><CdOrPrtry>");
  Element("Cd", type, out);
  out->append("</CdOrPrtry></Tp>");
  AppendAmount(debit ? sums.debits - sums.credits : sums.credits - sums.debits, out);
  Element("CdtDbtInd", debit ? "DBIT" : "CRDT", out);
  out->append("<Dt>");
  Element("Dt", date, out);
  out->append("</Dt></Bal>\n");
}

}  // namespace paxledger::audit
