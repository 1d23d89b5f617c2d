// OFX 1 (SGML) and 2 (XML): a value ends at the next tag, with or without an end tag.
#include <unicode/unistr.h>

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "absl/status/status.h"
#include "absl/strings/ascii.h"
#include "base/planted.h"
#include "files/cells/amount.h"
#include "files/cells/bounds.h"
#include "files/cells/text.h"
#include "files/formats/formats.h"

namespace paxledger::files {
namespace {

/// An ampersand that begins nothing stays, as in AT&T.
std::string WithoutEntities(std::string_view text) {
  static const std::map<std::string_view, UChar32> kNamed = {{"amp", '&'},  {"lt", '<'},    {"gt", '>'},
                                                             {"quot", '"'}, {"apos", '\''}, {"nbsp", ' '}};
  std::string out;
  while (true) {
    out += TakeBytes(&text, text.find('&'));
    if (!Take(&text, "&")) return out;
    const size_t end = text.substr(0, 10).find(';');
    std::string_view name = text.substr(0, end == std::string_view::npos ? 0 : end);
    UChar32 code = kNamed.contains(name) ? kNamed.at(name) : 0;
    if (Take(&name, "#")) {
      const int base = Take(&name, "x") ? 16 : 10;
      std::from_chars(name.data(), name.data() + name.size(), code, base);
    }
    const bool known = code > 0 && U_IS_UNICODE_CHAR(code);
    icu::UnicodeString(known ? code : UChar32{'&'}).toUTF8String(out);
    if (known) text.remove_prefix(end + 1);
  }
}

/// "20260331233000.000[-5:EST]" as ISO 8601 has it. What is no time stays, to be refused with its place.
std::string TimeOf(std::string_view written) {
  std::string_view rest = written;
  const std::string_view digits = TakeAll(&rest, kDigits);
  const std::optional<Day> day = digits.size() >= 8 ? ParseIsoDay(digits.substr(0, 8)) : std::nullopt;
  if (!day.has_value()) return std::string(written);
  if (digits.size() != 14) return DayText(*day);
  const std::string time =
      Cat(DayText(*day), "T", digits.substr(8, 2), ":", digits.substr(10, 2), ":", digits.substr(12));
  TakeUntil(&rest, "[");
  const std::string_view sign = TakeAll(&rest, "+-"), hours = TakeAll(&rest, kDigits);
  if (hours.empty()) return time + "Z";
  const std::string_view part = Take(&rest, ".") ? TakeAll(&rest, kDigits) : "";
  return Cat(time, sign == "-" ? "-" : "+", hours,
             Listed(part, "5 50 30") ? ":30"
             : Listed(part, "75 45") ? ":45"
                                     : ":00");
}

class OfxReader {
 public:
  explicit OfxReader(Table* table) : table_(*table) {}

  absl::Status On(const std::string& tag, std::string_view value, uint64_t line) {
    const bool begins_entry = Listed(tag, "STMTTRN STMTTRNP"),
               begins_statement = Listed(tag, "STMTRS CCSTMTRS INVSTMTRS");
    if (entry_.has_value() &&
        (begins_entry || begins_statement || Listed(tag, "/STMTTRN /STMTTRNP /BANKTRANLIST /OFX"))) {
      if (absl::Status added = table_.Add(*std::exchange(entry_, std::nullopt)); !added.ok()) return added;
    }
    if (tag == "INVTRAN")
      return Unreadable("line ", line,
                        ": this is a securities trade; only bank and card statements are supported");
    // One that replaces itself is just that entry: where it was imported otherwise before, its id puts it in doubt.
    const std::string_view own = entry_.has_value() ? entry_->bank_id : std::string_view();
    const bool deletes = tag == "CORRECTACTION" && value == "DELETE";
    if (deletes || (tag == "CORRECTFITID" && !value.empty() && value != own))
      return Unreadable("line ", line, ": corrects the earlier entry ", Quoted(deletes ? own : value),
                        ": book the correction manually, and remove it from the file");
    if (begins_entry || begins_statement || tag == "/OFX") whole_ = tag == "/OFX";
    if (tag == "MESSAGE") message_ = value;
    if (Listed(tag, "LEDGERBAL AVAILBAL CURRENCY ORIGCURRENCY")) aggregate_ = tag;
    if (begins_statement) return table_.Begin({.line = line, .finality = Finality::kLatest});
    if (table_.statements.empty() && !(begins_entry && Bug("files.entry_outside_statement")))
      return begins_entry ? Unreadable("line ", line, ": an entry is outside a statement (STMTRS)")
                          : absl::OkStatus();
    if (begins_entry) {
      entry_.emplace().line = line;
      entry_->element = Cat("STMTTRN[", table_.size() + 1, "]");
      entry_->amount_kind = Record::kTextCell;  // banks write it as their country does
      if (tag == "STMTTRNP") entry_->state = "pending";
    } else if (!value.empty()) {
      entry_.has_value() ? InEntry(tag, value) : InStatement(tag, value);
    }
    return absl::OkStatus();
  }

  absl::Status End() const {
    if (table_.statements.empty())
      return Unreadable("this OFX file contains no statement",
                        message_.empty() ? "" : "; the bank's message is " + Quoted(message_));
    return whole_ ? absl::OkStatus() : Unreadable("</OFX> is missing: the file is truncated");
  }

 private:
  void InEntry(const std::string& tag, std::string_view value) {
    static const std::map<std::string_view, std::string Entry::*> kFields = {
        {"TRNAMT", &Entry::amount},   {"FITID", &Entry::bank_id}, {"NAME", &Entry::counterparty},
        {"MEMO", &Entry::text},       {"TRNTYPE", &Entry::code},  {"CHECKNUM", &Entry::reference},
        {"REFNUM", &Entry::reference}};
    if (kFields.contains(tag) && !(tag == "CHECKNUM" && value == "0")) (*entry_).*kFields.at(tag) = value;
    if (tag == "DTPOSTED") entry_->date = TimeOf(value);
    if (tag == "DTAVAIL") entry_->value_date = TimeOf(value);
    if (tag == "CURSYM" && aggregate_ == "CURRENCY") entry_->currency = value;
  }

  void InStatement(const std::string& tag, std::string_view value) {
    Statement& statement = table_.statements.back();
    if (tag == "CURDEF") statement.currency = value;
    if (tag == "ACCTID") statement.account = value;
    if (tag == "DTSTART") statement.first_day = ParseIsoDay(TimeOf(value));
    if (tag == "DTEND") {
      const std::string end = TimeOf(value);
      end_day_ = ParseIsoDay(end).value_or(0);
      statement.last_day = std::max(statement.first_day.value_or(0),
                                    end_day_ - (Holds(end, "T23:59") ? 0 : 1));  // the last whole day
      if (Holds(end, "T23:59")) statement.finality = Finality::kFinal;
    }
    // Many banks state the balance at the time of the download, which says nothing about the end of the list.
    if (tag == "DTASOF" && aggregate_ == "LEDGERBAL" && statement.last_day.has_value() &&
        ParseIsoDay(TimeOf(value)) > end_day_)
      statement.has_later_balance = std::exchange(statement.closing, std::nullopt).has_value();
    if (tag != "BALAMT" || aggregate_ != "LEDGERBAL") return;
    const std::optional<AmountCell> cell = ParseAmountCell(value);
    if (cell.has_value() && !cell->open()) statement.closing = cell->minus ? -cell->any() : cell->any();
  }

  Table& table_;
  std::optional<Entry> entry_;
  std::string aggregate_;
  std::string message_;
  Day end_day_ = 0;
  bool whole_ = false;
};

/// Up to the next tag. "a < b" has none.
std::string TakeValue(std::string_view* text) {
  std::string value;
  while (true) {
    value += WithoutEntities(TakeBytes(text, text->find('<')));
    if (Take(text, "<![CDATA[")) {
      value += TakeUntil(text, "]]>");
    } else if (Take(text, "<!--")) {
      TakeUntil(text, "-->");
    } else if (const size_t end = text->find_first_of("<>", 1);
               text->empty() || (end != std::string_view::npos && (*text)[end] == '>')) {
      return value;
    } else {
      value += TakeBytes(text, 1);
    }
  }
}

}  // namespace

absl::Status ReadOfx(const Spool& text, Table* table) {
  table->format = "OFX";
  OfxReader reader(table);
  SpoolReader tokens(text);
  for (uint64_t line = 1;;) {
    const std::string_view window = tokens.Peek(2 * kFieldBytesMax);
    if (window.empty()) return reader.End();
    std::string_view rest = window;
    const std::string tag =
        absl::AsciiStrToUpper(ToAbsl(Take(&rest, "<") ? Trim(TakeUntil(&rest, ">")) : ""));
    const std::string value = TakeValue(&rest);
    if (window.size() - rest.size() > kFieldBytesMax)
      return Unreadable("line ", line, ": a value is larger than 64 KiB");
    if (absl::Status read = reader.On(tag, Trim(value), line); !read.ok()) return read;
    line += static_cast<uint64_t>(std::ranges::count(tokens.Take(window.size() - rest.size()), '\n'));
  }
}

}  // namespace paxledger::files
