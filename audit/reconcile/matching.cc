#include "audit/reconcile/matching.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <numeric>
#include <set>
#include <utility>

#include "absl/container/flat_hash_map.h"
#include "absl/functional/function_ref.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_replace.h"
#include "audit/reconcile/stored_rules.h"
#include "base/bytes.h"
#include "base/check.h"
#include "files/cells/day.h"
#include "files/cells/text.h"

namespace paxledger::audit {
namespace {

using enum OpenLines::Side;
using Kind = LineGroup::Kind;
using Keys = std::vector<std::string>;
using KeyOf = absl::FunctionRef<std::string(const MoneyLine&)>;
using KeysOf = absl::FunctionRef<Keys(const MoneyLine&)>;

std::string Reference(const MoneyLine& line) { return line.reference; }
std::string Id(const MoneyLine& line) { return line.id; }
std::string Plain(const MoneyLine& line) { return PlainReference(line.reference); }

std::string WithoutLeadingZeros(const std::string& text) {
  std::string bare;
  for (size_t i = 0; i < text.size(); ++i) {
    const bool leads =
        text[i] == '0' && (bare.empty() || !files::IsDigit(bare.back())) && files::IsDigit(text[i + 1]);
    if (!leads) bare.push_back(text[i]);
  }
  return bare;
}

/// With ä as ae and as a; each also without the zeros that numbers begin with.
Keys Spellings(std::string_view text) {
  const std::string folded = files::Folded(text);
  const std::string spelled_out = WithUmlautsSpelledOut(folded);
  std::set<std::string> spellings;
  for (const std::string& plain : {files::WithoutAccents(folded), files::WithoutAccents(spelled_out)})
    spellings.insert({PlainReference(plain), PlainReference(WithoutLeadingZeros(plain))});
  return {spellings.begin(), spellings.end()};
}

/// Shorter ones, and words, stand in a text by chance.
bool IsTelling(const std::string& key) { return key.size() >= 5 && files::HasDigit(key); }

/// 125.00 does not speak of 12500, nor 2026-03-01 of 20260301.
bool IsAmountOrDay(std::string_view word) {
  if (word.size() < 4 || word.find_first_not_of("0123456789.,/-") != std::string_view::npos) return false;
  return files::Holds(".,", word.substr(word.size() - 3, 1)) ||
         (files::Pieces(word).size() == 3 && files::ParseDayCell(word).has_value());
}

/// Whole pieces, up to six of them joined: INV-10 is not in INV-100, nor in INV-10-2 or INV-10/B.
Keys Mentions(const MoneyLine& line) {
  const std::string text = files::Tidy(files::Folded(
      files::WithoutAccents(files::Cat(line.reference, " ", line.end_to_end_id, " ", line.text))));
  Keys keys;
  std::vector<std::string> pieces;  // empty: nothing is joined across it
  std::vector<bool> goes_on;        // in the same word, with a number or a letter or two
  for (std::string_view word : files::Split(text, " ")) {
    if (const std::string_view bare = word.substr(0, word.find_last_not_of(".,;") + 1); IsAmountOrDay(bare)) {
      keys.emplace_back(bare);
      pieces.emplace_back();
      goes_on.push_back(false);
      continue;
    }
    for (std::string_view part : files::Split(word, ",")) {
      const std::vector<std::string> own = files::Pieces(part);
      for (size_t i = 0; i < own.size(); ++i) {
        const auto follows = [&](std::string_view mark) {
          return files::Holds(part, files::Cat(own[i], mark, own[i + 1]));
        };
        goes_on.push_back(
            i + 1 < own.size() &&
            (files::IsDigit(own[i + 1].front()) || (own[i + 1].size() <= 2 && i + 2 == own.size())) &&
            (follows("-") || follows("/") || follows(".") || follows("_")));
      }
      pieces.insert(pieces.end(), own.begin(), own.end());
    }
  }
  for (size_t first = 0; first < pieces.size(); ++first) {
    std::string joined, bare;
    for (size_t i = first; i < std::min(first + 6, pieces.size()) && !pieces[i].empty(); ++i) {
      joined += pieces[i];
      bare += WithoutLeadingZeros(pieces[i]);
      if (IsTelling(joined) && !goes_on[i]) keys.push_back(joined);
      if (bare != joined && IsTelling(bare) && !goes_on[i]) keys.push_back(bare);
    }
  }
  return keys;
}

/// With each number as one 0.
std::string ShapeOf(std::string_view key) {
  std::string shape;
  for (char c : key) {
    if (!files::IsDigit(c) || !shape.ends_with('0')) shape.push_back(files::IsDigit(c) ? '0' : c);
  }
  return shape;
}

/// Who has the reference INV-2 does not pay INV-1 alone by speaking of it. A bare number may be the bank's own.
Keys MentionsOfOne(const MoneyLine& line) {
  Keys keys = Mentions(line);
  const std::string shape = ShapeOf(Plain(line));
  const Keys own = Spellings(line.reference);
  if (shape != "0")
    std::erase_if(keys, [&](const std::string& key) {
      return ShapeOf(key) == shape && std::ranges::count(own, key) == 0;
    });
  return keys;
}

/// Where one number ends and the next begins, counted without what stands between.
std::set<size_t> CutsOf(std::string_view reference) {
  std::set<size_t> cuts;
  std::string joined;
  for (const std::string& piece : files::Pieces(reference)) {
    if (!joined.empty() && files::IsDigit(joined.back()) && files::IsDigit(piece.front()))
      cuts.insert(joined.size());
    joined += piece;
  }
  return cuts;
}

/// People leave separators out and put blanks in, but 2026/1/11 is not 2026/11/1.
bool AreCutApart(const MoneyLine& ours, const MoneyLine& theirs) {
  if (Plain(ours) != Plain(theirs)) return false;
  const std::set<size_t> our = CutsOf(ours.reference), their = CutsOf(theirs.reference);
  return !std::ranges::includes(our, their) && !std::ranges::includes(their, our);
}

/// Items with a key, whose transfers expect their lines within the same days. Days are doubled, so that these have a middle.
struct KeyedItems {
  OpenLines::Both numbers;
  std::array<std::vector<MoneyLine>, 2> lines;
};

/// By the first and the last of those days.
std::map<std::pair<int64_t, int64_t>, KeyedItems> KeyedByDays(const OpenLines& open, KeyOf our_key,
                                                              KeyOf their_key) {
  std::map<std::pair<int64_t, int64_t>, KeyedItems> all;
  absl::flat_hash_map<std::string, std::pair<int64_t, int64_t>> days_of_key;
  const std::vector<size_t> theirs = open.Left(kTheirs);
  if (std::ranges::all_of(theirs, [&](size_t line) { return their_key(open.lines(kTheirs)[line]).empty(); }))
    return all;
  for (OpenLines::Side side : {kOurs, kTheirs}) {
    for (size_t number : side == kOurs ? open.Left(kOurs) : theirs) {
      const MoneyLine& line = open.lines(side)[number];
      std::string key = side == kOurs ? our_key(line) : their_key(line);
      if (side == kOurs && !key.empty()) {
        const DayRange days = open.ExpectedDaysOf(number).value_or(DayRange{-open.days(), open.days()});
        days_of_key.try_emplace(key, days.first, days.last);
      }
      const auto days = days_of_key.find(key);
      if (days == days_of_key.end()) continue;
      const auto [first, last] = days->second;
      KeyedItems& keyed = all[days->second];
      keyed.numbers[side].push_back(number);
      keyed.lines[side].push_back(
          {std::move(key), line.flow, line.amount, 2 * line.day + (side == kOurs ? first + last : 0)});
    }
  }
  return all;
}

/// One to one where the keys are equal; of several that would do, the earliest.
void PairEqual(OpenLines& open, Kind kind, std::string_view rule, KeyOf our_key, KeyOf their_key) {
  for (const auto& [days, keyed] : KeyedByDays(open, our_key, their_key)) {
    const Reconciliation paired =
        Reconcile(keyed.lines[kOurs], keyed.lines[kTheirs], days.second - days.first);
    for (const std::vector<LinePair>* pairs : {&paired.matched, &paired.differing}) {
      for (const LinePair& pair : *pairs) {
        const size_t ours = keyed.numbers[kOurs][pair.here], theirs = keyed.numbers[kTheirs][pair.there];
        const bool agree =
            SignedAmountOf(open.lines(kOurs)[ours]) == SignedAmountOf(open.lines(kTheirs)[theirs]) &&
            open.Near(ours, theirs);
        if (pair.by == MatchedBy::kReference && agree == (kind == Kind::kMatched))
          open.Add(kind, rule, {{{ours}, {theirs}}});
      }
    }
  }
}

enum class Amounts : uint8_t { kEqual, kSummed, kSummedOfSeveral, kSummedOnBothSides };

/// Lines that share keys, however indirectly, where both sides have some.
std::vector<OpenLines::Both> Linked(const OpenLines& open, Amounts amounts, KeysOf our_keys,
                                    KeysOf their_keys) {
  const OpenLines::Both left = {open.Left(kOurs), open.Left(kTheirs)};
  if (left[kOurs].empty() || left[kTheirs].empty()) return {};
  const size_t ours = left[kOurs].size();
  std::vector<size_t> parent(ours + left[kTheirs].size());
  std::iota(parent.begin(), parent.end(), size_t{0});
  const auto root = [&](size_t i) {
    while (parent[i] != i) i = parent[i] = parent[parent[i]];
    return i;
  };
  const auto with_amount = [&](std::string key, const MoneyLine& line) {
    if (amounts == Amounts::kEqual) ByteWriter(&key).U128(SignedAmountOf(line).low);
    return key;
  };
  absl::flat_hash_map<std::string, std::vector<size_t>> holders;
  for (size_t i = 0; i < ours; ++i) {
    const MoneyLine& line = open.lines(kOurs)[left[kOurs][i]];
    for (const std::string& key : our_keys(line)) {
      if (!key.empty()) holders[with_amount(key, line)].push_back(i);
    }
  }
  for (size_t i = ours; i < parent.size(); ++i) {
    const MoneyLine& line = open.lines(kTheirs)[left[kTheirs][i - ours]];
    for (const std::string& key : their_keys(line)) {
      const auto found = holders.find(with_amount(key, line));
      if (found == holders.end()) continue;
      for (size_t holder : found->second) parent[root(holder)] = root(i);
      found->second.resize(1);
    }
  }
  std::vector<OpenLines::Both> linked(parent.size());
  for (size_t i = 0; i < parent.size(); ++i)
    linked[root(i)][i >= ours].push_back(i < ours ? left[kOurs][i] : left[kTheirs][i - ours]);
  std::erase_if(linked,
                [](const OpenLines::Both& lines) { return lines[kOurs].empty() || lines[kTheirs].empty(); });
  return linked;
}

bool AreWithin(const WideAmount& a, const WideAmount& b, Uint128 tolerance) {
  return a.is_negative() == b.is_negative() && std::min(a - b, b - a) <= WideAmount(tolerance);
}

void MatchLinked(OpenLines& open, std::string_view rule, Amounts amounts, KeysOf our_keys, KeysOf their_keys,
                 Uint128 tolerance = 0) {
  for (OpenLines::Both& lines : Linked(open, amounts, our_keys, their_keys)) {
    const auto& [ours, theirs] = lines;
    if ((std::min(ours.size(), theirs.size()) > 1 && amounts != Amounts::kSummedOnBothSides) ||
        !AreWithin(SumOf(open.lines(kOurs), ours), SumOf(open.lines(kTheirs), theirs), tolerance))
      continue;
    const bool pair = ours.size() == theirs.size();
    if (pair && (amounts == Amounts::kSummedOfSeveral ||
                 AreCutApart(open.lines(kOurs)[ours.front()], open.lines(kTheirs)[theirs.front()])))
      continue;
    const int64_t more_days = pair && amounts != Amounts::kSummedOnBothSides ? 0 : kPayoutDays;
    if (open.Near(ours.front(), theirs.back(), more_days) &&
        open.Near(ours.back(), theirs.front(), more_days))
      open.Add(Kind::kMatched, rule, std::move(lines));
  }
}

/// A transfer's batch id is the value of the metadata field that groups it. A fee may have that value as its reference instead.
void MatchByMetadata(OpenLines& open, std::string_view rule, Uint128 tolerance) {
  std::set<std::string> values;
  for (const MoneyLine& line : open.lines(kOurs)) {
    if (!line.batch_id.empty()) values.insert(PlainReference(line.batch_id));
  }
  if (values.empty()) return;
  const auto ours = [&](const MoneyLine& line) {
    const std::string value = PlainReference(line.batch_id.empty() ? line.reference : line.batch_id);
    return values.contains(value) ? Keys{value} : Keys{};
  };
  const auto theirs = [](const MoneyLine& line) {
    Keys keys = Mentions(line);
    for (const std::string* id : {&line.reference, &line.end_to_end_id, &line.bank_id, &line.batch_id})
      keys.push_back(PlainReference(*id));
    return keys;
  };
  MatchLinked(open, rule, Amounts::kSummedOnBothSides, ours, theirs, tolerance);
}

/// A short id may be the number of a row, which the next day's file uses again.
std::string BankId(const MoneyLine& line) {
  return line.bank_id.empty() || line.bank_id.size() >= kBankIdBytesMin
             ? line.bank_id
             : files::Cat(line.bank_id, " ", line.day);
}

std::string ImportKey(const MoneyLine& line) {
  return line.registered.import_key == 0 ? "" : files::Cat(line.registered.import_key);
}

}  // namespace

std::string PlainReference(std::string_view reference) { return absl::StrJoin(files::Pieces(reference), ""); }

std::string WithUmlautsSpelledOut(std::string_view folded) {
  return absl::StrReplaceAll(ToAbsl(folded),
                             {{"ä", "ae"}, {"ö", "oe"}, {"ü", "ue"}, {"å", "aa"}, {"ø", "oe"}, {"æ", "ae"}});
}

OpenLines::OpenLines(int64_t days_apart_max, Worksheet* sheet, const StoredRules& rules)
    : days_(days_apart_max),
      sheet_(*sheet),
      taken_{std::vector<bool>(sheet->here.size()), std::vector<bool>(sheet->there.size())} {
  for (size_t line = 0; line < sheet->there.size(); ++line)
    taken_[kTheirs][line] = !sheet->there[line].is_payment();
  for (const LineGroup& group : sheet->groups) {
    for (const size_t line : group.here) taken_[kOurs][line] = true;
    for (const size_t line : group.there) taken_[kTheirs][line] = true;
  }
  for (size_t line = 0; line < sheet->here.size() && !rules.list.empty(); ++line)
    expected_.push_back(IsOpen(kOurs, line) ? ExpectedDays(rules, sheet->here[line]) : std::nullopt);
}

std::vector<size_t> OpenLines::Left(Side side) const {
  std::vector<size_t> left;
  for (size_t line = 0; line < taken_[side].size(); ++line) {
    if (IsOpen(side, line)) left.push_back(line);
  }
  std::ranges::sort(left, {}, [&](size_t line) { return std::pair(lines(side)[line].day, line); });
  return left;
}

bool OpenLines::Near(size_t ours, size_t theirs, int64_t more_days) const {
  const MoneyLine &our = sheet_.here[ours], &their = sheet_.there[theirs];
  if (std::optional<DayRange> days = ExpectedDaysOf(ours)) {
    days->last += more_days;
    return days->Has(their.day - our.day) || days->Has(their.value_day - our.day);
  }
  // A transfer from before the first statement may have been on an earlier one.
  const bool is_before = !our.carried && our.day < sheet_.since_day - days_;
  return (our.carried != their.carried && !is_before) ||
         std::min(std::abs(our.day - their.day), std::abs(our.day - their.value_day)) <= days_ + more_days;
}

bool OpenLines::AreSeparated(const std::array<std::span<const size_t>, 2>& lines) const {
  for (const size_t theirs : lines[kTheirs]) {
    for (const std::string& id : sheet_.there[theirs].registered.rejected) {
      if (std::ranges::any_of(lines[kOurs], [&](size_t ours) { return sheet_.here[ours].id == id; }))
        return true;
      if (id.empty() && lines[kOurs].empty()) return true;
    }
  }
  return false;
}

LineGroup* OpenLines::Add(LineGroup::Kind kind, std::string_view rule, Both lines) {
  if (AreSeparated({lines[kOurs], lines[kTheirs]})) return nullptr;
  for (Side side : {kOurs, kTheirs}) {
    for (size_t line : lines[side]) {
      Check(IsOpen(side, line), "a line is in one group at most");
      taken_[side][line] = true;
    }
  }
  return &sheet_.groups.emplace_back(
      LineGroup{kind, std::string(rule), std::move(lines[kOurs]), std::move(lines[kTheirs])});
}

LineGroup& OpenLines::AddTo(size_t group, size_t ours) {
  Check(IsOpen(kOurs, ours), "a line is in one group at most");
  taken_[kOurs][ours] = true;
  sheet_.groups[group].here.push_back(ours);
  return sheet_.groups[group];
}

void Match(int64_t days_apart_max, Worksheet* sheet, Uint128 tolerance, const StoredRules& rules) {
  OpenLines open(days_apart_max, sheet, rules);
  const auto end_to_end = [](const MoneyLine& line) { return line.end_to_end_id; };
  const auto plain = [](const MoneyLine& line) {
    return Keys{Plain(line), PlainReference(line.end_to_end_id)};
  };
  const auto spelled = [](const MoneyLine& line) { return Spellings(line.reference); };
  const auto named = [](const MoneyLine& line) {
    Keys keys = Spellings(line.reference);
    keys.push_back(PlainReference(line.id));
    if (IsAmountOrDay(line.reference)) keys.push_back(line.reference);
    return keys;
  };
  PairEqual(open, Kind::kMatched, "end_to_end_id", Id, end_to_end);
  PairEqual(open, Kind::kMatched, "end_to_end_id", Reference, end_to_end);
  PairEqual(open, Kind::kMatched, "reference", Reference, Reference);
  PairEqual(open, Kind::kMatched, "transfer_id", Id, Reference);
  PairEqual(open, Kind::kMatched, "bank_id", BankId, BankId);
  PairEqual(open, Kind::kMatched, "import", ImportKey, ImportKey);
  MatchByMetadata(open, "metadata", 0);
  MatchLinked(open, "spelling", Amounts::kEqual, plain, plain);
  MatchLinked(open, "spelling", Amounts::kEqual, spelled, spelled);
  PairEqual(open, Kind::kMatched, "bank_id", Reference, [](const MoneyLine& line) { return line.bank_id; });
  PairEqual(open, Kind::kMatched, "text", Reference, [](const MoneyLine& line) { return line.text; });
  MatchLinked(open, "text", Amounts::kEqual, named, MentionsOfOne);
  MatchLinked(open, "reference", Amounts::kSummed, plain, plain);
  MatchLinked(open, "batch_id", Amounts::kSummed, named,
              [](const MoneyLine& line) { return Keys{PlainReference(line.batch_id)}; });
  MatchLinked(open, "text", Amounts::kSummedOfSeveral, named, Mentions);
  ApplyStoredRules(rules, open);  // before the tolerance, which would close a fee without a booking
  if (tolerance > 0) {
    const auto bank_id = [](const MoneyLine& line) { return Keys{BankId(line)}; };
    MatchByMetadata(open, "tolerance", tolerance);
    MatchLinked(open, "tolerance", Amounts::kSummed, plain, plain, tolerance);
    MatchLinked(open, "tolerance", Amounts::kSummed, bank_id, bank_id, tolerance);
    MatchLinked(open, "tolerance", Amounts::kSummed, named, MentionsOfOne, tolerance);
  }
  PairEqual(open, Kind::kDiffering, "reference", Plain, Plain);
  Propose(open);
}

}  // namespace paxledger::audit
