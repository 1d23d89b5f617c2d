#include "ledger/chart.h"

#include <algorithm>
#include <array>
#include <functional>
#include <map>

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
constexpr unsigned kChartIsStrict = 1;
constexpr unsigned kChartHasYearStart = 2;
constexpr unsigned kChartHasClosingCode = 4;

/// The patterns that begin with the same segments. A lookup takes time by the length of the id, not by the number of classes.
struct PatternNode {
  std::map<std::string_view, PatternNode, std::less<>> exact;
  std::unique_ptr<PatternNode> any_one;
  const AccountClass* ends_here = nullptr;
  const AccountClass* takes_rest = nullptr;

  void Add(Segments pattern, const AccountClass* of) {
    if (pattern.done()) {
      ends_here = of;
    } else if (const std::string_view segment = pattern.Next(); segment == kAnySegments) {
      takes_rest = of;
    } else if (segment == kOneSegment) {
      if (any_one == nullptr) any_one = std::make_unique<PatternNode>();
      any_one->Add(pattern, of);
    } else {
      exact[segment].Add(pattern, of);
    }
  }

  const AccountClass* Find(Segments id) const {
    if (takes_rest != nullptr) return takes_rest;
    if (id.done()) return ends_here;
    const auto next = exact.find(id.Next());
    const AccountClass* found = next == exact.end() ? nullptr : next->second.Find(id);
    return found != nullptr || any_one == nullptr ? found : any_one->Find(id);
  }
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
                              (require.normal_side.has_value() ? kClassRequiresSide : 0)));
  if (one.open_on_first_credit.has_value()) WriteAccountSpec(out, *one.open_on_first_credit);
  if (one.clears_within_hours.has_value()) out.Varint(*one.clears_within_hours);
  if (require.asset.has_value()) out.Bytes(*require.asset);
  if (require.limit.has_value()) out.U8(static_cast<uint8_t>(*require.limit));
  if (require.normal_side.has_value()) out.U8(static_cast<uint8_t>(*require.normal_side));
}

AccountClass ReadClass(ByteReader& in) {
  AccountClass read{std::string(in.Bytes())};
  const uint8_t type = in.U8();
  read.name = in.Bytes();
  const unsigned flags = in.U8();
  if (!IsAccountPattern(read.match) || type == 0 || type > kTypeNames.size() ||
      read.name.size() > 4 * limits::kClassNameCharactersMax || flags >= 2 * kClassRequiresSide)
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
  return read;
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

ClassRequirements ClassRequirements::UnmetBy(const AccountSpec& spec) const {
  ClassRequirements unmet;
  if (asset != spec.asset) unmet.asset = asset;
  if (limit != spec.limit) unmet.limit = limit;
  if (normal_side != spec.normal_side) unmet.normal_side = normal_side;
  return unmet;
}

std::optional<std::pair<size_t, size_t>> FindOverlap(const std::vector<AccountClass>& classes) {
  std::vector<std::string_view> prefixes;
  prefixes.reserve(classes.size());
  for (size_t later = 0; later < classes.size(); ++later) {
    const std::string_view prefix = prefixes.emplace_back(PatternPrefix(classes[later].match));
    for (size_t earlier = 0; earlier < later; ++earlier) {
      if ((prefix.starts_with(prefixes[earlier]) || prefixes[earlier].starts_with(prefix)) &&
          PatternsOverlap(classes[earlier].match, classes[later].match))
        return std::pair(earlier, later);
    }
  }
  return std::nullopt;
}

struct Chart::Parts {
  std::vector<AccountClass> classes;
  bool strict = false;
  FiscalYear fiscal_year;
  PatternNode patterns;  // points into `classes`
  uint64_t fingerprint = 0;
};

Chart::Chart(std::vector<AccountClass> classes, Strict strict, FiscalYear fiscal_year) {
  auto parts = std::make_shared<Parts>();
  parts->classes = std::move(classes);
  parts->strict = strict == Strict::kYes;
  parts->fiscal_year = std::move(fiscal_year);
  for (const AccountClass& one : parts->classes) {
    parts->patterns.Add(Segments(one.match), &one);
    // A sum, so that the order of the classes does not count.
    parts->fingerprint += Checksum64(one.match + (one.clears_within_hours.has_value() ? "!" : ""));
  }
  parts_ = std::move(parts);
}

const std::vector<AccountClass>& Chart::classes() const {
  static const std::vector<AccountClass> kNone;
  return parts_ == nullptr ? kNone : parts_->classes;
}

bool Chart::strict() const { return parts_ != nullptr && parts_->strict; }

const FiscalYear& Chart::fiscal_year() const {
  static const FiscalYear kNone;
  return parts_ == nullptr ? kNone : parts_->fiscal_year;
}

bool Chart::HasChartRules() const {
  const auto has_rules = [](const AccountClass& one) { return one.pays_refunds || one.require.any(); };
  return fiscal_year() != FiscalYear{} || std::ranges::any_of(classes(), has_rules);
}

uint64_t Chart::fingerprint() const { return parts_ == nullptr ? 0 : parts_->fingerprint; }

const AccountClass* Chart::ClassOf(std::string_view id) const {
  return parts_ == nullptr ? nullptr : parts_->patterns.Find(Segments(id));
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

Chart ReadChart(ByteReader& in) {
  const unsigned flags = in.U8();
  FiscalYear year = ReadFiscalYear(in, flags);
  const uint64_t count = in.Varint();
  if (flags >= 2 * kChartHasClosingCode || count > limits::kChartClassesMax) in.Fail();
  std::vector<AccountClass> classes;
  while (classes.size() < count && in.ok()) classes.push_back(ReadClass(in));
  if (!in.ok() || FindOverlap(classes).has_value()) {
    in.Fail();
    return {};
  }
  return {std::move(classes), (flags & kChartIsStrict) != 0 ? Chart::Strict::kYes : Chart::Strict::kNo,
          std::move(year)};
}

}  // namespace paxledger
