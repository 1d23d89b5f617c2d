// SWIFT MT940 and MT942.
#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "absl/status/status.h"
#include "absl/time/civil_time.h"
#include "base/planted.h"
#include "files/cells/bounds.h"
#include "files/cells/text.h"
#include "files/formats/formats.h"

namespace paxledger::files {
namespace {

constexpr std::string_view kTags =
    "13 13D 20 21 25 25P 28 28C 34F 60 60F 60M 61 62 62F 62M 64 65 86 90C 90D NS";
constexpr std::string_view kCapitals = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";

std::optional<Number> TakeAmount(std::string_view* text) {
  const std::string_view whole = TakeAll(text, kDigits);
  const bool has_point = Take(text, ".");
  const std::string_view fraction = has_point || Take(text, ",") ? TakeAll(text, kDigits) : "";
  // Some banks write a decimal point. Before three digits, it may separate thousands instead.
  if (text->find_first_of(".,") == 0 || (has_point && fraction.size() > 2)) return std::nullopt;
  return Number::Of(whole, fraction);
}

/// For interest, some banks give February 30 days.
std::optional<Day> ValueDay(std::string_view digits) {
  const int number = SmallNumber(digits).value_or(0);
  if (digits.size() != 6) return std::nullopt;
  if (number % 10000 == 229 || number % 10000 == 230) return *MakeDay(number / 10000, 3, 1) - 1;
  return ParseIsoDay(digits);
}

/// It has no year: the one nearest to the value day, or to the statement where that is far off.
std::optional<Day> EntryDay(int mmdd, Day value, std::optional<Day> opened) {
  const auto nearest = [&](Day to) {
    std::optional<Day> best;
    for (int years : {0, -1, 1}) {
      const std::optional<Day> day = MakeDay((absl::CivilDay() + to).year() + years, mmdd / 100, mmdd % 100);
      if (day.has_value() && (!best.has_value() || std::abs(*day - to) < std::abs(*best - to))) best = day;
    }
    return best;
  };
  const std::optional<Day> by_value = nearest(value), by_statement = nearest(opened.value_or(value));
  if (!by_value.has_value() || !by_statement.has_value() || !opened.has_value()) return by_value;
  const bool inside = *by_statement >= *opened && *by_statement <= *opened + 31;
  return inside && (*by_value < *opened || std::abs(*by_value - value) > 31) ? by_statement : by_value;
}

/// What follows `key`, up to the next of `keys`.
std::string Behind(std::string_view text, std::string_view key, std::string_view keys) {
  TakeUntil(&text, key);
  for (std::string_view next : Split(keys, " ")) text = text.substr(0, text.find(next));
  return std::string(text.substr(0, text.find_last_not_of("/ ") + 1));
}

/// Field 86: German subfields (?20), Dutch keys (/EREF/), or text. Full lines are cut inside words.
void ReadDetails(std::string_view field, Entry* entry) {
  constexpr std::string_view kSepa =
      "EREF+ KREF+ MREF+ CRED+ DEBT+ SVWZ+ ABWA+ ABWE+ IBAN+ BIC+ PURP+ COAM+ OAMT+";
  constexpr std::string_view kDutch =
      "/EREF/ /PREF/ /MARF/ /CSID/ /CNTP/ /REMI/ /NAME/ /IBAN/ /BIC/ /ORDP/ /BENM/ /ADDR/ /ISDT/ /PURP/ "
      "/RTRN/ /ID/ /ULT";
  const bool subfields = field.find('?') <= 3 && HasDigit(field.substr(field.find('?'), 2));
  std::string text;
  for (std::string_view line : Split(field, "\n"))
    text +=
        Cat(line, subfields || field.starts_with('/') || line.size() == 65 || line.size() == 61 ? "" : " ");
  if (subfields) {
    const std::string whole = std::exchange(text, "");
    std::string kind;
    std::string* into = &kind;
    for (std::string_view part : Split(std::string_view(whole).substr(whole.find('?') + 1), "?")) {
      const int number = SmallNumber(part.substr(0, 2)).value_or(-1);
      if (number >= 0)
        into = number / 10 == 2 || number / 10 == 6 ? &text
               : number == 32 || number == 33       ? &entry->counterparty
               : number == 0                        ? &kind
                                                    : nullptr;
      if (number >= 0 || Bug("files.subfield_cut_blindly")) TakeBytes(&part, 2);
      if (into != nullptr) *into += Cat(number < 0 ? "?" : "", part, part.size() < 27 ? " " : "");
    }
    if (text.empty()) text = kind;
  }
  AddText(&entry->end_to_end_id,
          Holds(text, "EREF+") ? Behind(text, "EREF+", kSepa) : Behind(text, "/EREF/", kDutch));
  AddText(&entry->batch_id,
          Holds(text, "KREF+") ? Behind(text, "KREF+", kSepa) : Behind(text, "/PREF/", kDutch));
  AddText(&entry->counterparty, Behind(text, "/NAME/", kDutch));
  AddText(&entry->text, Holds(text, "SVWZ+") ? Behind(text, "SVWZ+", kSepa) : text);
}

class Mt940Reader {
 public:
  explicit Mt940Reader(Table* table) : table_(*table) {}

  absl::Status On(std::string_view tag, std::string_view field, uint64_t line) {
    if (tag == "86" || tag == "NS") {
      if (entry_.has_value()) ReadDetails(field, &*entry_);
      return absl::OkStatus();
    }
    if (entry_.has_value()) {
      if (absl::Status added = table_.Add(*std::exchange(entry_, std::nullopt)); !added.ok()) return added;
    }
    const std::string_view first = Trim(field.substr(0, field.find('\n')));
    if (tag.starts_with("25")) account_ = first;
    if (tag == "20") return End();
    if (tag.starts_with("28")) number_ = first;
    if (tag == "34F" && !within_) {
      table_.format = "MT942";
      table_.intraday = within_ = true;
      has_floor_limit_ = false;
      if (absl::Status begun = Begin(line); !begun.ok()) return begun;
      table_.statements.back().currency =
          first.substr(0, std::min<size_t>(3, first.find_first_not_of(kCapitals)));
    }
    if (tag == "34F")
      has_floor_limit_ = has_floor_limit_ || first.find_first_of("123456789") != std::string_view::npos;
    // The totals also count the entries below the floor limit, which are not listed.
    if (tag.starts_with("90") && within_ && !has_floor_limit_) ReadTotal(tag, first);
    if (tag.starts_with("60")) {
      if (absl::Status ended = End(); !ended.ok()) return ended;
      if (absl::Status begun = Begin(line); !begun.ok()) return begun;
      within_ = true;
    } else if (tag != "61" && !tag.starts_with("62")) {
      return absl::OkStatus();
    }
    if (!within_)
      return Unreadable("line ", line, ": :", tag,
                        ": is outside a statement: there is no opening balance (:60F:) before it");
    if (tag == "61" ? ReadEntry(field, line) : ReadBalance(tag, first)) return absl::OkStatus();
    return Unreadable(
        "line ", line, ": :", tag, ": ", Quoted(first), " must consist of ",
        tag == "61" ? "a date, C or D, an amount and a type" : "C or D, a date, a currency and an amount");
  }

  absl::Status End() {
    if (!std::exchange(within_, false) || !table_.statements.back().opening.has_value())
      return absl::OkStatus();
    return Unreadable("line ", table_.statements.back().line,
                      ": this statement has no closing balance (:62F:), so it is truncated");
  }

 private:
  absl::Status Begin(uint64_t line) {
    const std::string field = std::exchange(number_, "");
    std::string_view page = field;
    const std::string_view number = TakeUntil(&page, "/");
    return table_.Begin({.line = line,
                         .account = account_,
                         .number = SmallNumber(Trim(number)),
                         .page = SmallNumber(Trim(page)),
                         .finality = Finality::kInterim});
  }

  void ReadTotal(std::string_view tag, std::string_view text) {
    const std::optional<int> count = SmallNumber(TakeAll(&text, kDigits));
    TakeAll(&text, kCapitals);
    table_.statements.back().totals.push_back(
        {tag == "90C" ? StatedTotal::Of::kCredits : StatedTotal::Of::kDebits, TakeAmount(&text), count});
  }

  bool ReadBalance(std::string_view tag, std::string_view text) {
    const bool debit = Take(&text, "D");
    if (!debit && !Take(&text, "C")) return false;
    const std::string_view digits = TakeBytes(&text, 6), currency = TakeAll(&text, kCapitals);
    const std::optional<Number> amount = TakeAmount(&text);
    if (!SmallNumber(digits).has_value() || !amount.has_value() || HasDigit(text)) return false;
    Statement& statement = table_.statements.back();
    within_ = tag.starts_with("60");
    if (within_) statement.currency = currency;
    (within_ ? statement.opening : statement.closing) = debit ? -*amount : *amount;
    (within_ ? statement.opens_midway : statement.has_next_page) = tag.ends_with('M');
    if (!within_) statement.finality = Finality::kFinal;
    (within_ ? opened_ : statement.last_day) = ValueDay(digits);
    if (!within_ && opened_.has_value() && opened_ < statement.last_day) statement.first_day = *opened_ + 1;
    return true;
  }

  bool ReadEntry(std::string_view text, uint64_t line) {
    const std::optional<Day> value = ValueDay(TakeBytes(&text, 6));
    if (!value.has_value()) return false;
    const std::string_view mmdd = TakeAll(&text, kDigits);
    const std::optional<Day> booked =
        mmdd.empty() ? value : EntryDay(SmallNumber(mmdd).value_or(0), *value, opened_);
    TakeAll(&text, " ");
    const bool expected = Take(&text, "E"), reversal = Take(&text, "R"), debit = Take(&text, "D");
    if ((!debit && !Take(&text, "C")) || TakeAll(&text, kCapitals).size() > 1)
      return false;  // the last letter of the currency
    TakeAll(&text, "\n");
    const std::optional<Number> amount = TakeAmount(&text);
    TakeAll(&text, " ");
    std::string_view references = TakeUntil(&text, "\n");
    // Without a type, only the balances show that the amount is complete.
    const bool omits_type = (references.empty() || references.starts_with("//")) && !table_.intraday;
    const std::string_view type = TakeBytes(&references, omits_type ? 0 : 4);
    if (!booked.has_value() || !amount.has_value() || (!omits_type && type.find_first_of(kCapitals) != 0) ||
        !IsUtf8(type))
      return false;
    Entry& entry = entry_.emplace();
    entry.line = line;
    entry.amount = (debit != reversal ? -*amount : *amount).Text();
    if (!mmdd.empty()) entry.date = DayText(*booked);
    entry.value_date = DayText(*value);
    entry.code = type;
    entry.reference = Trim(TakeUntil(&references, "//"));
    if (Listed(entry.reference, "EREF KREF+ PREF MARF")) entry.reference.clear();  // it stands in field 86
    entry.bank_id = references;
    entry.text = text;
    if (expected) entry.state = "pending";
    return true;
  }

  Table& table_;
  std::string account_;
  std::string number_;   // and the page, of the statement that begins next
  bool within_ = false;  // a statement
  bool has_floor_limit_ = false;
  std::optional<Day> opened_;
  std::optional<Entry> entry_;
};

}  // namespace

absl::Status ReadMt940(const Spool& text, Table* table) {
  table->format = "MT940";
  Mt940Reader reader(table);
  SpoolReader lines(text);
  std::string tag, field;
  uint64_t number = 0, began = 0;
  while (std::optional<std::string_view> line = lines.NextLine()) {
    ++number;
    if (line->size() + field.size() > kFieldBytesMax)
      return Unreadable("line ", number, ": a field is larger than 64 KiB");
    if (Holds(*line, "{4::")) TakeUntil(&*line, "{4:");
    std::string_view rest = *line;
    TakeAll(&rest, " \t\1");
    const std::string_view next = Take(&rest, ":") && Holds(rest, ":") ? TakeUntil(&rest, ":") : "";
    // A time in a text may be cut before its minutes.
    const bool in_text = tag == "86" && next.size() == 2 && next < "60" && field.size() > 60 &&
                         IsDigit(field.back()) && next != "20";
    if ((Listed(next, kTags) && !in_text) || Trim(*line) == "-" || line->starts_with("-}")) {
      if (absl::Status read = reader.On(tag, field, began); !read.ok()) return read;
      tag = next;
      field = rest;
      began = number;
    } else if (!line->empty()) {
      field.append("\n").append(*line);
    }
  }
  absl::Status read = reader.On(tag, field, began);
  if (read.ok()) read = reader.On("20", "", number);
  if (read.ok() && table->statements.empty())
    return Unreadable("this MT940 file contains no statement: the opening balance (:60F:) is missing");
  return read;
}

}  // namespace paxledger::files
