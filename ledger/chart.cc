#include "ledger/chart.h"

#include <algorithm>
#include <array>
#include <bit>

#include "base/check.h"
#include "base/digest.h"
#include "base/limits.h"
#include "base/text/decimal.h"
#include "ledger/account_pattern.h"
#include "ledger/encoding.h"
#include "ledger/limits.h"

namespace paxledger {
namespace {

constexpr std::array<std::string_view, 5> kTypeNames = {"asset", "liability", "equity", "revenue", "expense"};
constexpr unsigned kClassOpens = 1;
constexpr unsigned kClassClears = 2;
constexpr unsigned kClassPaysRefunds = 4;
constexpr unsigned kClassRequiresAsset = 8;
constexpr unsigned kClassRequiresLimit = 16;
constexpr unsigned kClassRequiresSide = 32;
constexpr unsigned kClassShowsOverdrawn = 64;
constexpr unsigned kChartIsStrict = 1;
constexpr unsigned kChartHasYearStart = 2;
constexpr unsigned kChartHasClosingCode = 4;

/// A set of classes, by their positions in the chart.
class ClassSet {
 public:
  static constexpr size_t kWordBits = 64;
  static constexpr size_t kWords = (limits::kChartClassesMax + kWordBits - 1) / kWordBits;

  void Add(size_t position) { words_[position / kWordBits] |= uint64_t{1} << (position % kWordBits); }
  // `__restrict` lets the compiler use vector instructions.
  void AddCommon(const ClassSet& __restrict a, const ClassSet& __restrict b) {
    for (size_t i = 0; i < kWords; ++i) words_[i] |= a.words_[i] & b.words_[i];
  }
  bool Has(size_t position) const {
    return (words_[position / kWordBits] >> (position % kWordBits) & 1) != 0;
  }
  void KeepIfInEither(const ClassSet& __restrict a, const ClassSet& __restrict b) {
    for (size_t i = 0; i < kWords; ++i) words_[i] &= a.words_[i] | b.words_[i];
  }
  bool empty() const {
    uint64_t any = 0;
    for (const uint64_t word : words_) any |= word;
    return any == 0;
  }
  std::optional<size_t> First() const {
    for (size_t i = 0; i < kWords; ++i) {
      if (words_[i] != 0) return i * kWordBits + static_cast<size_t>(std::countr_zero(words_[i]));
    }
    return std::nullopt;
  }

 private:
  std::array<uint64_t, kWords> words_{};
};

/// For each position of a segment, which patterns have what there. An id or a pattern is compared with all patterns at once, one segment after
/// the other, so the time depends on its length and not on how the wildcards are mixed. A tree of patterns would have to backtrack.
/// Borrows: the patterns.
class PatternIndex {
 public:
  PatternIndex() = default;
  /// Has room for the patterns of these classes, but none of them yet.
  explicit PatternIndex(const std::vector<AccountClass>& classes)
      : place_bits_(static_cast<int>(std::bit_width(classes.size())) + 1) {
    Check(classes.size() <= limits::kChartClassesMax, "a chart has a bounded number of classes");
    std::string patterns;
    for (const AccountClass& one : classes) patterns.append(one.match).push_back(' ');
    multiplier_ = Checksum64(Sha256(patterns).view()) | 1;
  }

  /// Returns the position of the first earlier pattern that can match the same id.
  std::optional<size_t> Add(std::string_view pattern) {
    ClassSet overlapping;
    ClassSet candidates = all_;  // that are compatible with the segments so far
    Segments segments(pattern);
    for (size_t depth = 0;; ++depth) {
      if (depth == columns_.size()) columns_.emplace_back().places.assign(size_t{1} << place_bits_, kNone);
      Column& column = columns_[depth];
      if (column.has_rest) overlapping.AddCommon(candidates, column.takes_rest);
      if (segments.done()) {
        overlapping.AddCommon(candidates, column.ended);
        column.ended.Add(size_);
        break;
      }
      const std::string_view segment = segments.Next();
      if (segment == kAnySegments) {
        overlapping.AddCommon(candidates, all_);
        column.takes_rest.Add(size_);
        column.has_rest = true;
        break;
      }
      AddSegment(column, segment, &candidates);
    }
    all_.Add(size_++);
    return overlapping.First();
  }

  /// The position of the pattern that matches `id`.
  std::optional<size_t> Find(std::string_view id) const {
    ClassSet found;
    ClassSet candidates = all_;
    Segments segments(id);
    for (const Column& column : columns_) {
      found.AddCommon(candidates, column.takes_rest);
      if (segments.done()) {
        found.AddCommon(candidates, column.ended);
        break;
      }
      KeepMatching(column, column.places[PlaceOf(column, segments.Next())], &candidates);
      if (candidates.empty()) break;
    }
    return found.First();
  }

 private:
  static constexpr uint16_t kNone = UINT16_MAX;

  /// A set for each literal would take megabytes, so one that few classes have lists their positions instead.
  struct Literal {
    static constexpr size_t kFewMax = 6;
    std::string_view text;
    std::array<uint16_t, kFewMax> few{};
    uint16_t count = 0;    // of `few`
    uint16_t set = kNone;  // in `Column::sets`
  };

  struct Column {
    ClassSet ended;  // just before it
    ClassSet takes_rest;
    bool has_rest = false;  // `takes_rest` is not empty
    ClassSet any_one;
    ClassSet has_literal;
    std::vector<Literal> literals;
    std::vector<ClassSet> sets;
    // A hash table of indexes into `literals`. It never grows, which makes it several times faster than a general map.
    std::vector<uint16_t> places;
  };

  /// The literal's place in the column's table, or the empty place where it belongs.
  size_t PlaceOf(const Column& column, std::string_view text) const {
    size_t place = (Checksum64(text) * multiplier_) >> (64 - place_bits_);
    while (column.places[place] != kNone && column.literals[column.places[place]].text != text)
      place = (place + 1) & (column.places.size() - 1);
    return place;
  }

  /// Keeps the candidates that have `*` in the column, or the literal with this index.
  static void KeepMatching(const Column& column, uint16_t index, ClassSet* candidates) {
    const Literal* literal = index == kNone ? nullptr : &column.literals[index];
    if (literal != nullptr && literal->set != kNone)
      return candidates->KeepIfInEither(column.any_one, column.sets[literal->set]);
    const ClassSet before = *candidates;
    candidates->KeepIfInEither(column.any_one, column.any_one);
    for (size_t i = 0; literal != nullptr && i < literal->count; ++i) {
      if (before.Has(literal->few[i])) candidates->Add(literal->few[i]);
    }
  }

  /// Also keeps the candidates that are compatible with the segment.
  void AddSegment(Column& column, std::string_view segment, ClassSet* candidates) const {
    if (segment == kOneSegment) {
      column.any_one.Add(size_);
      return candidates->KeepIfInEither(column.any_one, column.has_literal);
    }
    column.has_literal.Add(size_);
    uint16_t& index = column.places[PlaceOf(column, segment)];
    KeepMatching(column, index, candidates);
    if (index == kNone) {
      index = static_cast<uint16_t>(column.literals.size());
      column.literals.push_back({segment});
    }
    Literal& literal = column.literals[index];
    if (literal.count < Literal::kFewMax) {
      literal.few[literal.count++] = static_cast<uint16_t>(size_);
      return;
    }
    if (literal.set == kNone) {
      literal.set = static_cast<uint16_t>(column.sets.size());
      ClassSet& set = column.sets.emplace_back();
      for (const uint16_t position : literal.few) set.Add(position);
    }
    column.sets[literal.set].Add(size_);
  }

  int place_bits_ = 1;
  uint64_t multiplier_ = 1;  // depends on all patterns, so that nobody can choose literals that collide
  std::vector<Column> columns_;
  ClassSet all_;
  size_t size_ = 0;
};

ClassRequirements ReadRequirements(ByteReader& in, unsigned flags) {
  ClassRequirements read;
  if ((flags & kClassRequiresAsset) != 0 && !IsAsset(read.asset.emplace(in.Bytes()))) in.Fail();
  if ((flags & kClassRequiresLimit) != 0) read.limit = static_cast<LimitRule>(in.U8());
  if ((flags & kClassRequiresSide) != 0) read.normal_side = static_cast<Side>(in.U8());
  if (read.limit > LimitRule::kCreditsMustNotExceedDebits || read.normal_side > Side::kCredit) in.Fail();
  return read;
}

FiscalYear ReadFiscalYear(ByteReader& in, unsigned flags) {
  FiscalYear read;
  if ((flags & kChartHasYearStart) != 0 && !read.starts.emplace(YearStart{in.U8(), in.U8()}).IsValid())
    in.Fail();
  if ((flags & kChartHasClosingCode) == 0) return read;
  read.closing_code = in.Bytes();
  if (read.closing_code.empty() || read.closing_code.size() > 4 * limits::kCodeCharactersMax) in.Fail();
  return read;
}

void WriteClass(ByteWriter& out, const AccountClass& one) {
  const ClassRequirements& require = one.require;
  out.Bytes(one.match);
  out.U8(static_cast<uint8_t>(one.type));
  out.Bytes(one.name);
  out.U8(static_cast<uint8_t>((one.open_on_first_credit.has_value() ? kClassOpens : 0) |
                              (one.clears_within_hours.has_value() ? kClassClears : 0) |
                              (one.pays_refunds ? kClassPaysRefunds : 0) |
                              (require.asset.has_value() ? kClassRequiresAsset : 0) |
                              (require.limit.has_value() ? kClassRequiresLimit : 0) |
                              (require.normal_side.has_value() ? kClassRequiresSide : 0) |
                              (one.overdrawn_as.empty() ? 0 : kClassShowsOverdrawn)));
  if (one.open_on_first_credit.has_value()) WriteAccountSpec(out, *one.open_on_first_credit);
  if (one.clears_within_hours.has_value()) out.Varint(*one.clears_within_hours);
  if (require.asset.has_value()) out.Bytes(*require.asset);
  if (require.limit.has_value()) out.U8(static_cast<uint8_t>(*require.limit));
  if (require.normal_side.has_value()) out.U8(static_cast<uint8_t>(*require.normal_side));
  if (!one.overdrawn_as.empty()) out.Bytes(one.overdrawn_as);
}

AccountClass ReadClass(ByteReader& in) {
  AccountClass read{std::string(in.Bytes())};
  const uint8_t type = in.U8();
  read.name = in.Bytes();
  const unsigned flags = in.U8();
  if (!IsAccountPattern(read.match) || type == 0 || type > kTypeNames.size() ||
      read.name.size() > 4 * limits::kClassNameCharactersMax || flags >= 2 * kClassShowsOverdrawn)
    in.Fail();
  if (in.ok()) read.type = static_cast<AccountType>(type);
  if ((flags & kClassOpens) != 0) {
    const AccountSpec& spec = read.open_on_first_credit.emplace(ReadAccountSpec(in));
    if (!spec.metadata.empty() || spec.extras.any()) in.Fail();
  }
  if ((flags & kClassClears) != 0) {
    const uint64_t hours = in.Varint();
    if (hours > limits::kClearingHoursMax) in.Fail();
    read.clears_within_hours = static_cast<uint32_t>(hours);
  }
  read.pays_refunds = (flags & kClassPaysRefunds) != 0;
  read.require = ReadRequirements(in, flags);
  if (read.open_on_first_credit.has_value() && read.require.UnmetBy(*read.open_on_first_credit).any())
    in.Fail();
  if ((flags & kClassShowsOverdrawn) == 0) return read;
  read.overdrawn_as = in.Bytes();
  if (read.overdrawn_as.empty() || read.overdrawn_as.size() > 4 * limits::kClassNameCharactersMax ||
      !OverdrawnTypeOf(read.type).has_value())
    in.Fail();
  return read;
}

Chart DecodeChart(ByteReader& in) {
  const unsigned flags = in.U8();
  FiscalYear year = ReadFiscalYear(in, flags);
  const uint64_t count = in.Varint();
  if (flags >= 2 * kChartHasClosingCode || count > limits::kChartClassesMax) in.Fail();
  std::vector<AccountClass> classes;
  while (classes.size() < count && in.ok()) classes.push_back(ReadClass(in));
  if (!in.ok()) return {};
  Chart chart(std::move(classes), (flags & kChartIsStrict) != 0 ? Chart::Strict::kYes : Chart::Strict::kNo,
              std::move(year));
  if (!chart.has_overlap()) return chart;
  in.Fail();
  return {};
}

}  // namespace

std::string_view AccountTypeName(AccountType type) { return kTypeNames.at(static_cast<size_t>(type) - 1); }

std::optional<AccountType> AccountTypeNamed(std::string_view name) {
  const auto* found = std::ranges::find(kTypeNames, name);
  if (found == kTypeNames.end()) return std::nullopt;
  return static_cast<AccountType>(found - kTypeNames.begin() + 1);
}

Side NormalSideOf(AccountType type) {
  return type == AccountType::kAsset || type == AccountType::kExpense ? Side::kDebit : Side::kCredit;
}

std::optional<AccountType> OverdrawnTypeOf(AccountType type) {
  if (type == AccountType::kAsset) return AccountType::kLiability;
  return type == AccountType::kLiability ? std::optional(AccountType::kAsset) : std::nullopt;
}

ClassRequirements ClassRequirements::UnmetBy(const AccountSpec& spec) const {
  ClassRequirements unmet;
  if (asset != spec.asset) unmet.asset = asset;
  if (limit != spec.limit) unmet.limit = limit;
  if (normal_side != spec.normal_side) unmet.normal_side = normal_side;
  return unmet;
}

std::optional<std::pair<size_t, size_t>> FindOverlap(const std::vector<AccountClass>& classes) {
  PatternIndex patterns(classes);
  for (size_t later = 0; later < classes.size(); ++later) {
    if (const std::optional<size_t> earlier = patterns.Add(classes[later].match))
      return std::pair(*earlier, later);
  }
  return std::nullopt;
}

struct Chart::Parts {
  std::vector<AccountClass> classes;
  bool strict = false;
  FiscalYear fiscal_year;
  PatternIndex patterns;  // points into `classes`
  bool has_overlap = false;
  uint64_t fingerprint = 0;
};

Chart::Chart(std::vector<AccountClass> classes, Strict strict, FiscalYear fiscal_year) {
  auto parts = std::make_shared<Parts>();
  parts->classes = std::move(classes);
  parts->patterns = PatternIndex(parts->classes);
  parts->strict = strict == Strict::kYes;
  parts->fiscal_year = std::move(fiscal_year);
  for (const AccountClass& one : parts->classes) {
    if (parts->patterns.Add(one.match).has_value()) parts->has_overlap = true;
    // A sum, so that the order of the classes does not count.
    parts->fingerprint += Checksum64(one.match + (one.clears_within_hours.has_value() ? "!" : ""));
  }
  parts_ = std::move(parts);
}

const std::vector<AccountClass>& Chart::classes() const {
  static const std::vector<AccountClass> kNone;
  return parts_ == nullptr ? kNone : parts_->classes;
}

bool Chart::has_overlap() const { return parts_ != nullptr && parts_->has_overlap; }

bool Chart::strict() const { return parts_ != nullptr && parts_->strict; }

const FiscalYear& Chart::fiscal_year() const {
  static const FiscalYear kNone;
  return parts_ == nullptr ? kNone : parts_->fiscal_year;
}

Feature Chart::NewestFeature() const {
  if (!std::ranges::all_of(classes(), &std::string::empty, &AccountClass::overdrawn_as))
    return Feature::kAdvices;
  const auto has_rules = [](const AccountClass& one) { return one.pays_refunds || one.require.any(); };
  return fiscal_year() != FiscalYear{} || std::ranges::any_of(classes(), has_rules) ? Feature::kChartRules
                                                                                    : Feature::kCharts;
}

uint64_t Chart::fingerprint() const { return parts_ == nullptr ? 0 : parts_->fingerprint; }

const AccountClass* Chart::ClassOf(std::string_view id) const {
  const std::optional<size_t> position = parts_ == nullptr ? std::nullopt : parts_->patterns.Find(id);
  return position.has_value() ? &parts_->classes[*position] : nullptr;
}

const AccountClass* Chart::Find(std::string_view match) const {
  const auto found = std::ranges::find(classes(), match, &AccountClass::match);
  return found == classes().end() ? nullptr : &*found;
}

void WriteChart(ByteWriter& out, const Chart& chart) {
  const FiscalYear& year = chart.fiscal_year();
  out.U8(static_cast<uint8_t>((chart.strict() ? kChartIsStrict : 0) |
                              (year.starts.has_value() ? kChartHasYearStart : 0) |
                              (year.closing_code.empty() ? 0 : kChartHasClosingCode)));
  if (year.starts.has_value()) {
    out.U8(year.starts->month);
    out.U8(year.starts->day);
  }
  if (!year.closing_code.empty()) out.Bytes(year.closing_code);
  out.Varint(chart.classes().size());
  for (const AccountClass& one : chart.classes()) WriteClass(out, one);
}

// Every change of a ledger's rules carries its chart, and a node decodes such a command several times on each of the ledger's shards. So each
// thread remembers its last chart. A chart's bytes say where it ends, so an input that begins with the same bytes has the same chart.
Chart ReadChart(ByteReader& in) {
  thread_local std::string last_bytes;
  thread_local Chart last;
  const std::string_view input = ByteReader(in).Raw(in.remaining());
  if (!last_bytes.empty() && input.starts_with(last_bytes)) {
    in.Raw(last_bytes.size());
    return last;
  }
  Chart chart = DecodeChart(in);
  if (in.ok() && !chart.empty()) {
    last_bytes = input.substr(0, input.size() - in.remaining());
    last = chart;
  }
  return chart;
}

}  // namespace paxledger
