// ISO 20022 camt.052, camt.053 and camt.054, of any version.
#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "base/planted.h"
#include "files/cells/bounds.h"
#include "files/cells/text.h"
#include "files/formats/formats.h"
#include "files/formats/xml.h"

namespace paxledger::files {
namespace {

/// The texts below an element, by their paths from it; the currency of an amount is at its path and "@".
class Fields {
 public:
  absl::Status Add(std::string_view path, const XmlElement& element) {
    const std::string_view text = Trim(element.text);
    if (text.empty()) return absl::OkStatus();
    AddText(&texts_[std::string(path)], text);
    const std::string_view currency = element.Attribute("Ccy");
    if (!currency.empty()) texts_[Cat(path, "@")] = currency;
    bytes_ += path.size() + text.size() + currency.size();
    return bytes_ <= kRecordBytesMax ? absl::OkStatus()
                                     : Unreadable("line ", element.line, ": more than 1 MiB in one entry");
  }
  /// The first that is there.
  template <class... Paths>
  std::string Get(const Paths&... paths) const {
    for (std::string_view path : std::initializer_list<std::string_view>{paths...}) {
      if (const auto found = texts_.find(path); found != texts_.end()) return found->second;
    }
    return "";
  }
  std::string Date(std::string_view of) const { return Get(Cat(of, "/Dt"), Cat(of, "/DtTm")); }
  /// Where it names no direction, with that of `otherwise`.
  std::optional<Number> Signed(std::string_view path, std::string_view otherwise = "") const {
    const std::string own = Get("CdtDbtInd");
    const std::string_view direction = own.empty() ? otherwise : own;
    const std::optional<Number> amount = Number::Parse(Get(path));
    if (!amount.has_value() || amount->sign() < 0 || !Listed(direction, "CRDT DBIT")) return std::nullopt;
    return direction == "DBIT" ? -*amount : *amount;
  }
  Number Charges() const {
    const std::string amounts = Get("Chrgs/TtlChrgsAndTaxAmt", "Chrgs/Rcrd/Amt", "Chrgs/Amt");
    Number sum;
    for (std::string_view amount : Split(amounts, " ")) sum += Number::Parse(amount).value_or(Number());
    return sum;
  }

 private:
  std::map<std::string, std::string, std::less<>> texts_;
  size_t bytes_ = 0;
};

class CamtReader {
 public:
  explicit CamtReader(Table* table) : table_(*table) {}

  absl::Status On(const XmlElement& element) {
    constexpr std::pair<std::string_view, std::string_view> kMessages[] = {
        {"/BkToCstmrStmt/Stmt", "camt.053"},
        {"/BkToCstmrAcctRpt/Rpt", "camt.052"},
        {"/BkToCstmrAcctRptV01/Rpt", "camt.052"},
        {"/BkToCstmrDbtCdtNtfctn/Ntfctn", "camt.054"}};
    if (first_path_.empty()) first_path_ = element.path;
    if (Holds(element.path, "/GrpHdr/MsgPgntn/")) ReadPagination(element, &message_);
    for (const auto& [message, format] : kMessages) {
      std::string_view path = element.path;
      if (!Holds(path, message)) continue;
      TakeUntil(&path, message);
      table_.format = format;
      table_.intraday = table_.intraday || format != "camt.053";
      if (!std::exchange(within_, true)) {
        if (absl::Status begun = table_.Begin({element.line}); !begun.ok()) return begun;
        table_.statements.back().countings.resize(4);  // also by entry, instead of by detail
      }
      return InStatement(path, element);
    }
    return absl::OkStatus();
  }
  const std::string& first_path() const { return first_path_; }

 private:
  static void ReadPagination(const XmlElement& element, Claims* claims) {
    if (element.path.ends_with("/PgNb")) claims->page = SmallNumber(Trim(element.text));
    if (element.path.ends_with("/LastPgInd")) claims->has_next_page = Listed(Trim(element.text), "false 0");
    claims->opens_midway = claims->page.value_or(1) > 1;
  }

  void EndSummary(const Fields& summary) {
    using enum StatedTotal::Of;
    std::vector<StatedTotal>& totals = table_.statements.back().totals;
    for (const auto& [of, name] : {std::pair(kDebits, "TtlDbtNtries"), std::pair(kCredits, "TtlCdtNtries"),
                                   std::pair(kEntries, "TtlNtries")})
      totals.push_back({of, Number::Parse(summary.Get(Cat(name, "/Sum"))),
                        SmallNumber(summary.Get(Cat(name, "/NbOfNtries")))});
    totals.push_back(
        {kNet, Number::Parse(summary.Get("TtlNtries/TtlNetNtry/Amt", "TtlNtries/TtlNetNtryAmt"))});
    std::erase_if(
        totals, [](const StatedTotal& total) { return !total.sum.has_value() && !total.count.has_value(); });
  }

  absl::Status InStatement(std::string_view path, const XmlElement& element) {
    if (Take(&path, "/Ntry/NtryDtls/TxDtls/")) return detail_.Add(path, element);
    if (path == "/Ntry/NtryDtls/TxDtls") return EndDetail(std::exchange(detail_, {}), element.line);
    if (Take(&path, "/Ntry/") || Take(&path, "/Bal/") || Take(&path, "/TxsSummry/"))
      return fields_.Add(path, element);
    if (path == "/Ntry") return EndEntry(std::exchange(fields_, {}), element.line);
    if (path == "/Bal") return EndBalance(std::exchange(fields_, {}), element.line);
    Statement& statement = table_.statements.back();
    if (path == "/Acct/Id/IBAN" || path == "/Acct/Id/Othr/Id") statement.account = Trim(element.text);
    if (path == "/Acct/Ccy") statement.currency = Trim(element.text);
    if (path == "/FrToDt/FrDtTm") statement.first_day = ParseIsoDay(element.text);
    if (path == "/FrToDt/ToDtTm") period_end_ = Trim(element.text);
    if (path == "/ElctrncSeqNb" || (path == "/LglSeqNb" && !statement.number.has_value()))
      statement.number = SmallNumber(Trim(element.text));
    if (Holds(path, "Pgntn/")) ReadPagination(element, &statement);
    if (path == "/TxsSummry") EndSummary(std::exchange(fields_, {}));
    return path.empty() ? EndStatement(statement) : absl::OkStatus();
  }

  absl::Status EndBalance(const Fields& balance, uint64_t line) {
    const std::string type = balance.Get("Tp/CdOrPrtry/Cd", "Tp/Cd");
    if (!Listed(type, "OPBD PRCD CLBD ITBD")) return absl::OkStatus();
    const std::optional<Number> amount = balance.Signed("Amt");
    if (!amount.has_value())
      return Unreadable("line ", line, ", Bal: ", Quoted(balance.Get("Amt")),
                        " is not a valid amount, or has no CdtDbtInd");
    Statement& statement = table_.statements.back();
    if (statement.currency.empty()) statement.currency = balance.Get("Amt@");
    if (type == "ITBD") {
      interim_.emplace_back(*amount, balance.Date("Dt"));
    } else {
      (type == "CLBD" ? statement.closing : statement.opening) = amount;
    }
    if (type == "CLBD") closed_at_ = balance.Date("Dt");
    return absl::OkStatus();
  }

  /// The balances at the edges of a page, and that of an intraday report.
  void TakeInterimBalances(Statement& statement) {
    const std::vector<std::pair<Number, std::string>> interim = std::exchange(interim_, {});
    statement.finality = !statement.closing.has_value() ? Finality::kInterim
                         : table_.format == "camt.053"  ? Finality::kFinal
                                                        : Finality::kLatest;
    if (interim.empty()) return;
    const bool closes = !statement.closing.has_value();
    if (closes) std::tie(statement.closing, closed_at_) = interim.back();
    if (closes ? interim.size() > 1 : statement.opens_midway) statement.opening = interim.front().first;
  }

  /// Midnight is the start of a day for some banks, and stands for the whole day for others. The date of the closing balance decides.
  void EndPeriod(Statement& statement) {
    const std::string end = std::exchange(period_end_, "");
    const std::string closed_at = std::exchange(closed_at_, "");
    statement.last_day = ParseIsoDay(end.empty() ? closed_at : end);
    const bool closes_on_that_day =
        !Holds(closed_at, "T00:00:00") && ParseIsoDay(closed_at) >= statement.last_day;
    if (Holds(end, "T00:00:00") && statement.first_day < statement.last_day && !closes_on_that_day)
      statement.last_day = statement.last_day.value_or(0) - 1;
  }

  absl::Status EndDetail(const Fields& detail, uint64_t line) {
    if (details_.size() == kBatchRowsMax)
      return Unreadable("line ", line, ": more than ", kBatchRowsMax, " TxDtls in one entry");
    Entry& row = details_.emplace_back();
    row.line = line;
    const std::string direction = fields_.Get("CdtDbtInd");
    // Never InstdAmt: that is what was asked for, not what was booked.
    for (std::string_view path : {"AmtDtls/TxAmt/Amt", "Amt"}) {
      const std::optional<Number> amount = detail.Signed(path, direction);
      if (amount.has_value() && detail.Get(Cat(path, "@")) == fields_.Get("Amt@"))
        row.amount = amount->Text();
    }
    charges_ += detail.Charges();
    row.end_to_end_id = detail.Get("Refs/EndToEndId");
    row.reference = detail.Get("RmtInf/Strd/CdtrRefInf/Ref");
    row.bank_id = detail.Get("Refs/AcctSvcrRef");
    row.text = detail.Get("RmtInf/Ustrd", "RmtInf/Strd/AddtlRmtInf", "AddtlTxInf");
    AddText(&row.text, detail.Get("RmtInf/Strd/RfrdDocInf/Nb"));
    const bool returned = Listed(fields_.Get("RvslInd"), "true 1") || !detail.Get("RtrInf/Rsn/Cd").empty();
    const std::string party = (direction == "CRDT") != returned ? "RltdPties/Dbtr" : "RltdPties/Cdtr";
    row.counterparty = detail.Get(party + "/Nm", party + "/Pty/Nm", party + "Acct/Nm");
    return absl::OkStatus();
  }

  /// Its details, where they and the charges make its amount; else one row.
  std::vector<Entry> RowsOf(const Fields& entry, const Number& amount, uint64_t line) {
    std::vector<Entry> rows = std::exchange(details_, {});
    const Number charges = std::exchange(charges_, {});
    Number rest = amount;
    for (const Entry& row : rows) rest += -Number::Parse(row.amount).value_or(Number());
    const bool whole =
        !rows.empty() && std::ranges::none_of(rows, [](const Entry& row) { return row.amount.empty(); });
    if (whole && rest == Number()) return rows;
    Entry one;
    one.line = line;
    if (whole && (rest == -charges || rest == -entry.Charges() || Bug("files.rest_of_batch_lost"))) {
      if (rows.size() == 1) one = rows.front();
      one.amount = Bug("files.rest_of_batch_lost") ? "" : rest.Text();
      one.code = "fee";
      rows.push_back(std::move(one));
      return rows;
    }
    for (const Entry& row : rows) {
      if (one.text.size() < kFieldBytesMax / 2)
        AddText(&one.text, Cat(row.end_to_end_id, " ", row.reference, " ", row.text));
    }
    if (rows.size() == 1) one = rows.front();
    one.amount = amount.Text();
    return {one};
  }

  absl::Status EndEntry(const Fields& entry, uint64_t line) {
    const std::string element = Cat("Ntry[", ++entries_, "]");
    const std::optional<Number> amount = entry.Signed("Amt");
    if (!amount.has_value())
      return Unreadable("line ", line, ", ", element, "/Amt: ", Quoted(entry.Get("Amt")),
                        " is not a valid amount, or has no CdtDbtInd");
    const std::string state = entry.Get("Sts/Cd", "Sts", "Sts/Prtry");
    const bool reversal = Listed(entry.Get("RvslInd"), "true 1");
    if (reversal && state == "BOOK") reversed_ += *amount;
    has_reversals_ = has_reversals_ || reversal;
    if (state == "BOOK") table_.statements.back().countings[2].Add(*amount);
    table_.statements.back().countings[3].Add(*amount);
    std::vector<Entry> rows = RowsOf(entry, *amount, line);
    for (size_t i = 0; i < rows.size(); ++i) {
      Entry row = std::move(rows[i]);
      row.element = rows.size() == 1   ? element
                    : row.code.empty() ? Cat(element, "/TxDtls[", i + 1, "]")
                                       : element + "/Chrgs";
      row.currency = entry.Get("Amt@");
      row.date = entry.Date("BookgDt");
      row.value_date = entry.Date("ValDt");
      row.reversal = reversal;
      if (rows.size() > 1) row.batch_total = amount->Text();
      row.state = state == "BOOK"              ? "booked"
                  : state == "INFO"            ? "information"
                  : Listed(state, "PDNG FUTR") ? "pending"
                                               : state;
      row.batch_id = entry.Get("NtryDtls/Btch/PmtInfId", "NtryDtls/Btch/MsgId");
      if (row.batch_id.empty() && rows.size() > 1) row.batch_id = entry.Get("AcctSvcrRef", "NtryRef");
      if (row.bank_id.empty()) row.bank_id = entry.Get("AcctSvcrRef");
      if (row.text.empty()) row.text = entry.Get("AddtlNtryInf");
      if (row.code.empty()) row.code = entry.Get("BkTxCd/Prtry/Cd", "BkTxCd/Domn/Fmly/SubFmlyCd");
      if (absl::Status added = table_.Add(std::move(row)); !added.ok()) return added;
    }
    return absl::OkStatus();
  }

  absl::Status EndStatement(Statement& statement) {
    within_ = false;
    if (!statement.page.has_value()) {
      statement.page = message_.page;
      statement.opens_midway = message_.opens_midway && table_.statements.size() == 1;
      statement.has_next_page = message_.has_next_page;
      // Only the last statement of a message can go on in the next.
      if (continued_.has_value()) table_.statements[*continued_].has_next_page = false;
      continued_ = table_.statements.size() - 1;
    }
    TakeInterimBalances(statement);
    EndPeriod(statement);
    // Banks count a reversal on either side.
    if (std::exchange(has_reversals_, false))
      std::erase_if(statement.totals,
                    [](const StatedTotal& total) { return total.of != StatedTotal::Of::kEntries; });
    const Number reversed = std::exchange(reversed_, {});
    if (!statement.opening.has_value() || !statement.closing.has_value() || reversed.sign() == 0)
      return absl::OkStatus();
    const Number moved = *statement.closing - *statement.opening;
    const Number listed = statement.moved.value_or(Number());
    if (moved == listed) return absl::OkStatus();
    if (moved != listed - reversed - reversed)
      return Unreadable("line ", statement.line, ": the balances differ by ", moved.Text(),
                        ", but the entries add up to ", listed.Text(),
                        "; they do not match even if the sign of the reversals is inverted");
    statement.reversals_turned = true;
    statement.moved = moved;
    return absl::OkStatus();
  }

  Table& table_;
  std::string first_path_;
  bool within_ = false;  // a statement
  uint64_t entries_ = 0;
  Claims message_;                   // its pagination
  std::optional<size_t> continued_;  // the statement that took that last
  std::string period_end_, closed_at_;
  std::vector<std::pair<Number, std::string>> interim_;  // balances with their dates
  Number reversed_;
  bool has_reversals_ = false;
  Fields fields_;  // of an entry or a balance
  Fields detail_;
  std::vector<Entry> details_;
  Number charges_;  // of these
};

}  // namespace

absl::Status ReadCamt(const Spool& text, Table* table) {
  CamtReader reader(table);
  absl::Status read = ReadXml(text, [&](const XmlElement& element) { return reader.On(element); });
  if (!read.ok() || !table->statements.empty()) return read;
  return Unreadable("this XML file contains no camt.052, camt.053 or camt.054 statement; it begins with ",
                    Quoted(reader.first_path()));
}

}  // namespace paxledger::files
