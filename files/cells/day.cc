#include "files/cells/day.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "absl/strings/ascii.h"
#include "absl/time/civil_time.h"
#include "files/cells/text.h"

namespace paxledger::files {
namespace {

constexpr size_t kDayBytesMax = 96;
// en, de, fr, es, it, nl, pt, pl; any beginning of three letters or more that fits one month.
constexpr std::string_view kMonths[] = {
    "january janner janvier enero gennaio januari janeiro styczen stycznia",
    "february fevrier febrero febbraio februari fevereiro luty lutego",
    "march marzo maerz mrz mars maart mrt marco marzec marca",
    "aprile avril abril kwiecien kwietnia",
    "mayo maio maggio mei maja",
    "june junio juin giugno junho czerwiec czerwca",
    "july julio juillet luglio julho lipiec lipca",
    "augustus aout agosto sierpien sierpnia",
    "september septembre septiembre settembre setembro wrzesien wrzesnia",
    "october oktober octobre octubre ottobre outubro pazdziernika",
    "november novembre noviembre novembro listopada",
    "december dezember decembre diciembre dicembre dezembro grudzien grudnia"};
constexpr std::string_view kFillers =
    "st nd rd th er of de del r t at um 年 月 日 mon tue wed thu fri sat sun monday tuesday wednesday "
    "thursday friday saturday sunday "
    "mo di mi do fr sa so montag dienstag mittwoch donnerstag freitag samstag sonntag lundi mardi mercredi "
    "jeudi vendredi samedi dimanche";

int MonthOf(std::string_view word) {
  int found = 0;
  for (int month = 1; month <= 12 && word.size() >= 3; ++month) {
    if (!Holds(Cat(" ", kMonths[month - 1]), Cat(" ", word))) continue;
    if (found != 0) return 0;
    found = month;
  }
  return found;
}

/// Derived ids depend on which texts this accepts, so that never changes. False: the cell is unchanged.
bool ReadPlainTime(std::string_view text, DayCell* cell) {
  const auto number = [&] { return SmallNumber(TakeAll(&text, kDigits)).value_or(99); };
  int64_t hour = number();
  const int64_t minute = Take(&text, ":") ? number() : 99;
  const int64_t second = Take(&text, ":") ? number() : 0;
  std::string micros(Take(&text, ".") || Take(&text, ",") ? TakeAll(&text, kDigits) : "");
  micros.resize(6, '0');
  text = Trim(text);
  if (const bool pm = Take(&text, "pm"); pm || Take(&text, "am")) hour = hour % 12 + (pm ? 12 : 0);
  text = Trim(text);
  std::optional<int64_t> offset_s;
  if (Take(&text, "z") || Take(&text, "utc") || Take(&text, "gmt")) offset_s = 0;
  if (const bool behind = Take(&text, "-"); behind || Take(&text, "+")) {
    const bool joined = text.size() == 4 && !Holds(text, ":");
    int64_t hhmm = number();
    if (!joined) hhmm = hhmm * 100 + (Take(&text, ":") ? number() : 0);
    if (hhmm > 1400) return false;
    offset_s = (hhmm / 100 * 3600 + hhmm % 100 * 60) * (behind ? -1 : 1);
  }
  if (!text.empty() || hour > 23 || minute > 59 || second > 59) return false;
  cell->time_us = (hour * 3600 + minute * 60 + second) * 1'000'000 + *SmallNumber(micros);
  cell->offset_s = offset_s;
  return true;
}

bool StartsWithLetter(std::string_view text) {
  return !text.empty() && absl::ascii_isalpha(static_cast<unsigned char>(text.front()));
}

/// Takes "18:30", "18.30.00", "18h30", "183000" or "6:30 p.m.", and returns it in the plain form.
std::string TakeClock(std::string_view* text) {
  std::string clock(TakeAll(text, kDigits));
  if (clock.size() == 4 || clock.size() == 6) {
    for (size_t at = clock.size() - 2; at > 0; at -= 2) clock.insert(at, ":");
  }
  while (text->size() > 1 && Holds(":.,h", text->substr(0, 1)) && IsDigit((*text)[1])) {
    text->remove_prefix(1);
    clock += std::ranges::count(clock, ':') < 2 ? ":" : ".";
    clock += TakeAll(text, kDigits);
  }
  *text = Trim(*text);
  for (const std::string_view word : {"a.m.", "p.m.", "am", "pm", "uhr", "hrs", "h"}) {
    if (!text->starts_with(word) || StartsWithLetter(text->substr(word.size()))) continue;
    if (Holds(word, "m")) clock += Cat(word.substr(0, 1), "m");
    *text = Trim(text->substr(word.size()));
    break;
  }
  return clock;
}

/// `text` is what follows the date, folded. `written` is the whole cell, because names of zones have capitals.
void ReadOtherTime(std::string_view text, std::string_view written, DayCell* cell) {
  const std::string_view before = TakeBytes(&text, text.find_first_of(kDigits));
  // A day may have an offset and no time, as in XML.
  if (text.empty() ||
      ((before.ends_with('+') || before.ends_with('-')) && text.size() <= 5 && !Holds(text, ".")))
    return;
  std::string plain = TakeClock(&text);
  const std::string_view first_word = text.substr(0, text.find_first_of(" [("));
  std::string_view offset = first_word;
  const bool is_utc = Take(&offset, "utc") || Take(&offset, "gmt") || Take(&offset, "z");
  bool is_known = true;
  if (offset.find_first_of("+-") == 0 || (is_utc && offset.empty() && text.ends_with(']'))) {
    // The offset decides, and a name after it only repeats it.
    plain += first_word;
    text = Trim(text.substr(first_word.size()));
    is_known =
        text.empty() || text.find_first_of("[(") == 0 || (StartsWithLetter(text) && !Listed(text, "am pm"));
  } else if (!text.empty()) {
    std::string_view zone = written.substr(written.size() - std::min(written.size(), text.size()));
    if (zone.size() > 2 && zone.find_first_of("[(") == 0) zone = zone.substr(1, zone.size() - 2);
    cell->zone = zone;
  }
  cell->time_form = is_known && ReadPlainTime(plain, cell) ? TimeForm::kOther : TimeForm::kUnreadable;
}

/// Of "20260304120000", and of "20260304120000.000[-5:EST]" as OFX and tables that were made of it have it.
void ReadCompactTime(std::string_view text, DayCell* cell) {
  std::string plain = Cat(text.substr(8, 2), ":", text.substr(10, 2), ":", text.substr(12, 2));
  TakeUntil(&text, "[");
  if (!text.empty()) plain += Cat(IsDigit(text.front()) ? "+" : "", text.substr(0, text.find_first_of(":]")));
  cell->time_form = ReadPlainTime(plain, cell) ? TimeForm::kOther : TimeForm::kUnreadable;
}

std::optional<Day> DayOf(std::string_view year, std::string_view month, std::string_view day) {
  if ((year.size() != 2 && (year.size() != 4 || year.front() == '0')) || month.size() > 2 || day.size() > 2)
    return std::nullopt;
  return MakeDay(SmallNumber(year).value_or(100), SmallNumber(month).value_or(0),
                 SmallNumber(day).value_or(0));
}

void ReadCompact(std::string_view digits, DayCell* cell) {
  if (digits.size() == 14) digits.remove_suffix(6);
  if (digits.size() != 6 && digits.size() != 8) return;
  const size_t year = digits.size() - 4;
  const auto day_of = [&](size_t y, size_t m, size_t d) {
    if (year == 4 && !Listed(digits.substr(y, 2), "19 20")) return std::optional<Day>();
    return DayOf(digits.substr(y, year), digits.substr(m, 2), digits.substr(d, 2));
  };
  cell->by_order = {day_of(0, year, year + 2), day_of(4, 2, 0), day_of(4, 0, 2)};
  if (const std::optional<Day> day = cell->by_order[kYmd]; year == 4 && day.has_value())
    cell->by_order.fill(day);
}

void ReadDate(std::string_view text, DateOrder dotted, DayCell* cell) {
  const bool dots = Holds(text, ".");
  const bool bare = std::ranges::all_of(Trim(text), IsDigit);
  std::vector<std::string_view> numbers;
  int month = 0;
  while (!text.empty()) {
    if (IsDigit(text.front())) numbers.push_back(TakeAll(&text, kDigits));
    const std::string_view word = TakeBytes(&text, text.find_first_of("0123456789 .,/-'"));
    TakeAll(&text, " .,/-'");
    if (word.empty() || Listed(word, kFillers)) continue;
    if (month != 0 || MonthOf(word) == 0) return;
    month = MonthOf(word);
  }
  if (month != 0 && numbers.size() == 2) {
    if (numbers[0].size() == 4 || (dotted == kYmd && numbers[1].size() != 4))
      std::swap(numbers[0], numbers[1]);
    cell->by_order.fill(DayOf(numbers[1], Cat(month), numbers[0]));
  } else if (month == 0 && numbers.size() == 3) {
    const std::array days = {DayOf(numbers[0], numbers[1], numbers[2]),
                             DayOf(numbers[2], numbers[1], numbers[0]),
                             DayOf(numbers[2], numbers[0], numbers[1])};
    cell->by_order = days;
    if (dots) cell->by_order.fill(days[dotted == kYmd && numbers[2].size() == 4 ? kDmy : dotted]);
    if (numbers[0].size() == 4) cell->by_order.fill(days[kYmd]);
  } else if (bare && numbers.size() == 1) {
    ReadCompact(numbers[0], cell);
  }
}

}  // namespace

std::optional<Day> MakeDay(int64_t year, int month, int day) {
  if (year < 100) year += year < 70 ? 2000 : 1900;
  const absl::CivilDay civil(year, month, day);
  if (year < 1970 || year > 9999 || civil.month() != month || civil.day() != day) return std::nullopt;
  return civil - absl::CivilDay();
}

std::optional<DayCell> ParseDayCell(std::string_view text, DateOrder dotted) {
  if (text.size() > kDayBytesMax || !HasDigit(text)) return std::nullopt;
  Take(&text, "`");
  const std::string_view written = Trim(text);
  const std::string folded = WithoutAccents(Folded(written));
  text = folded;
  const bool is_compact = std::min(text.find_first_not_of(kDigits), text.size()) == 14 &&
                          (text.size() == 14 || text.ends_with(']'));
  if (is_compact) text = text.substr(0, 14);
  DayCell cell;
  if (text.size() >= 10 && text[4] == '-' && text[7] == '-' && IsDigit(text[9]) &&
      !HasDigit(text.substr(10, 1))) {
    cell.by_order.fill(DayOf(text.substr(0, 4), text.substr(5, 2), text.substr(8, 2)));
    text.remove_prefix(10);
    TakeAll(&text, "t ,");
  } else {
    const size_t colon = text.find(':');
    const size_t time =
        colon == std::string_view::npos ? colon : text.substr(0, colon).find_last_not_of(kDigits) + 1;
    ReadDate(TakeBytes(&text, time), dotted, &cell);
  }
  if (std::ranges::none_of(cell.by_order, [](const auto& day) { return day.has_value(); }))
    return std::nullopt;
  if (is_compact) ReadCompactTime(folded, &cell);
  if (!text.empty() && !ReadPlainTime(text, &cell)) ReadOtherTime(text, written, &cell);
  return cell;
}

std::optional<Day> ParseIsoDay(std::string_view text) {
  return ParseDayCell(text).value_or(DayCell()).by_order[kYmd];
}

std::string DayText(Day day) { return absl::FormatCivilTime(absl::CivilDay() + day); }

}  // namespace paxledger::files
