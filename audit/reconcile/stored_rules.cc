#include "audit/reconcile/stored_rules.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "absl/container/flat_hash_map.h"
#include "absl/container/flat_hash_set.h"
#include "audit/reconcile/rule_fields.h"
#include "files/cells/text.h"

namespace paxledger::audit {
namespace {

using enum OpenLines::Side;
using Side = OpenLines::Side;

constexpr size_t kValueSetsOfALineMax = 64;
constexpr int kRoundsMax = 4;  // in which a match can make another pairing unique
constexpr WideAmount kZero{uint64_t{1} << 62,
                           0};  // sums are counted from here, so that negative ones are ordered too

/// Whether the bank may credit `paid` for transfers of `due`, which is not less.
bool IsWithinFee(const FeeLimit& fee, const WideAmount& due, const WideAmount& paid) {
  const WideAmount size = due < kZero ? kZero - due : due - kZero;
  if (size.high != 0 || (due < kZero) != (paid < kZero)) return false;
  const Uint128 share = size.low / fee.denominator * fee.numerator +
                        (size.low % fee.denominator * fee.numerator + fee.denominator - 1) / fee.denominator;
  return due - paid <= WideAmount(share) + fee.fixed;
}

/// What all rules share.
class RuleContext {
 public:
  RuleContext(OpenLines& lines, uint64_t settings_version)
      : open(lines),
        words(lines.sheet()),
        version(settings_version),
        left_{lines.Left(kOurs), lines.Left(kTheirs)},
        named_(lines.lines(kTheirs).size()) {
    const std::string prefix = FeeIdPrefix(open.sheet().account);
    std::erase_if(left_[kOurs], [&](size_t number) {
      const std::string& id = open.lines(kOurs)[number].id;
      return id.starts_with(prefix) &&
             fees_.emplace(std::string_view(id).substr(0, id.find('.')), number).second;
    });
  }

  /// By day, without the transfers of fees.
  const std::vector<size_t>& Left(Side side) {
    std::erase_if(left_[side], [&](size_t number) { return !open.IsOpen(side, number); });
    return left_[side];
  }

  std::optional<size_t> FeeOf(const std::vector<size_t>& lines) const {
    if (fees_.empty()) return std::nullopt;
    const auto found = fees_.find(FeeTransferId(open.sheet().account, open.lines(kTheirs), lines));
    return found == fees_.end() || !open.IsOpen(kOurs, found->second) ? std::nullopt
                                                                      : std::optional(found->second);
  }

  /// The reference or id of one of our transfers that the line has as its reference. Empty: it has the bank's own, or none.
  const std::string& NamedBy(size_t number) {
    if (named_[number].has_value()) return *named_[number];
    const MoneyLine& line = open.lines(kTheirs)[number];
    for (const std::string* text : {&line.end_to_end_id, &line.reference}) {
      if (!files::HasDigit(*text)) continue;
      if (references_.empty()) {
        for (const MoneyLine& ours : open.lines(kOurs))
          references_.insert({PlainReference(ours.reference), PlainReference(ours.id)});
      }
      if (std::string plain = PlainReference(*text); references_.contains(plain))
        return named_[number].emplace(std::move(plain));
    }
    return named_[number].emplace();
  }

  OpenLines& open;
  FieldWords words;
  const uint64_t version;

 private:
  OpenLines::Both left_;
  absl::flat_hash_map<std::string_view, size_t> fees_;
  absl::flat_hash_set<std::string> references_;
  std::vector<std::optional<std::string>> named_;
};

/// Applies one rule.
class RuleRun {
 public:
  RuleRun(const MatchingRule& rule, RuleContext& context)
      : rule_(rule),
        context_(context),
        open_(context.open),
        days_(rule.days.value_or(DayRange{-open_.days(), open_.days()})),
        values_(rule.same.size()) {}

  void Run() {
    std::vector<Item> theirs = Collect(kTheirs);
    if (rule_.fee.has_value() && rule_.fee->is_whole_line) {
      for (const Item& item : theirs) Add(item, {}, Certainty::kUnique);
      return;
    }
    if (!theirs.empty()) ours_ = Collect(kOurs);
    if (ours_.empty()) return;
    for (Item& item : theirs) FindValueSets(&item);
    std::erase_if(theirs, [](const Item& item) { return item.value_sets.empty(); });
    if (theirs.empty()) return;
    for (size_t i = 0; i < ours_.size(); ++i)
      free_.emplace(ours_[i].value_sets.front(), ours_[i].day, ours_[i].sum, i);
    if (rule_.fee.has_value()) FindContested(theirs);
    const auto pairs = [this](const Item& item) { return Pair(item, Certainty::kUnique); };
    for (int round = 0; round < kRoundsMax && std::erase_if(theirs, pairs) > 0;) ++round;
    for (const Item& item : theirs) Pair(item, Certainty::kAmbiguous);
  }

 private:
  enum class Certainty : uint8_t { kUnique, kAmbiguous };

  /// One line or transfer, or a whole group.
  struct Item {
    std::vector<size_t> lines{};
    WideAmount sum = kZero;  // with the statement's sign
    int64_t day = 0;         // the last
    int64_t value_day = 0;
    std::vector<size_t>
        value_sets{};  // a number for the values of `same` that a transfer has, or that a line contains
    bool is_contested = false;  // lines of different amounts fit only these transfers
  };
  struct Candidate {
    size_t item = 0;
    bool has_rival = false;  // that differs from it in more than its day
  };

  WideAmount AtBank(const MoneyLine& line) const {
    return open_.sheet().state.is_opposite ? WideAmount() - SignedAmountOf(line) : SignedAmountOf(line);
  }

  std::vector<Item> Collect(Side side) {
    const std::string& group_by = side == kOurs ? rule_.group_by : rule_.group_lines_by;
    std::vector<Item> items;
    absl::flat_hash_map<std::pair<std::string, size_t>, size_t> groups;
    for (const size_t number : context_.Left(side)) {
      const MoneyLine& line = open_.lines(side)[number];
      if (side == kOurs ? !SelectsTransfer(rule_, line) : !context_.words.Selects(rule_.line, number))
        continue;
      const size_t value_set = side == kOurs ? AddValueSet(number) : 0;
      size_t place = items.size();
      if (!group_by.empty()) {
        const std::string key =
            group_by == "date" ? files::Cat(line.day) : std::string(FieldOf(line, group_by));
        if (key.empty()) continue;
        place = groups.try_emplace({key, value_set}, place).first->second;
      }
      Item& item = place == items.size() ? items.emplace_back(Item{.value_sets = {value_set}}) : items[place];
      item.lines.push_back(number);
      item.sum.Add(AtBank(line));
      std::tie(item.day, item.value_day) = std::tie(line.day, line.value_day);
    }
    return items;
  }

  /// Value sets form a tree, in which each condition of `same` leads one step down.
  size_t AddValueSet(size_t transfer) {
    size_t set = 0;
    for (size_t i = 0; i < values_.size(); ++i) {
      const size_t value = values_[i].Add(FieldOf(open_.lines(kOurs)[transfer], rule_.same[i].transfer));
      set = steps_.try_emplace({set, value}, steps_.size() + 1).first->second;
    }
    return set;
  }

  void FindValueSets(Item* item) {
    for (size_t i = 0; i < values_.size() && !item->value_sets.empty(); ++i) {
      std::vector<size_t> values =
          values_[i].FindIn(context_.words.Of(item->lines.front(), rule_.same[i].line));
      for (size_t line = 1; line < item->lines.size(); ++line) {
        const std::vector<size_t> also =
            values_[i].FindIn(context_.words.Of(item->lines[line], rule_.same[i].line));
        std::erase_if(values, [&](size_t value) { return !std::ranges::binary_search(also, value); });
      }
      for (const size_t set : std::exchange(item->value_sets, {})) {
        for (const size_t value : values) {
          const auto step = steps_.find(std::pair(set, value));
          if (step != steps_.end() && item->value_sets.size() < kValueSetsOfALineMax)
            item->value_sets.push_back(step->second);
        }
      }
    }
  }

  /// Calls `visit` with the first free item of each day and sum that fits, until it returns false.
  bool VisitFitting(const Item& theirs, size_t value_set, int64_t day,
                    absl::FunctionRef<bool(size_t)> visit) const {
    const std::optional<size_t> fee = context_.FeeOf(theirs.lines);
    const WideAmount least = theirs.sum - (fee.has_value() ? AtBank(open_.lines(kOurs)[*fee]) : WideAmount());
    const auto fits = [&](const WideAmount& sum) {
      return sum == least ||
             (rule_.fee.has_value() && !fee.has_value() && IsWithinFee(*rule_.fee, sum, least));
    };
    for (auto at = free_.lower_bound({value_set, day - days_.last, least, 0}); at != free_.end();) {
      const auto& [set, our_day, sum, item] = *at;
      if (set != value_set || our_day > day - days_.first) break;
      if (sum < least) {
        at = free_.lower_bound({set, our_day, least, 0});
      } else if (!fits(sum)) {
        at = free_.lower_bound({set, our_day + 1, least, 0});
      } else if (open_.AreSeparated({ours_[item].lines, theirs.lines})) {
        ++at;
      } else if (visit(item)) {
        at = free_.upper_bound({set, our_day, sum, SIZE_MAX});
      } else {
        return false;
      }
    }
    return true;
  }

  /// The earliest that fits.
  std::optional<Candidate> Find(const Item& theirs) const {
    std::optional<Candidate> found;
    const auto visit = [&](size_t item) {
      const Item& first = ours_[(found.has_value() ? *found : found.emplace(Candidate{item})).item];
      found->has_rival =
          first.is_contested || first.sum != ours_[item].sum || first.value_sets != ours_[item].value_sets;
      return !found->has_rival;
    };
    for (const size_t value_set : theirs.value_sets) {
      if (!VisitFitting(theirs, value_set, theirs.day, visit) ||
          (theirs.value_day != theirs.day && !VisitFitting(theirs, value_set, theirs.value_day, visit)))
        break;
    }
    return found;
  }

  void FindContested(const std::vector<Item>& theirs) {
    std::map<std::pair<size_t, WideAmount>, size_t> alike;
    for (const Item& item : ours_) ++alike[{item.value_sets.front(), item.sum}];
    std::map<size_t, std::set<WideAmount>> claims;
    for (const Item& item : theirs) {
      const std::optional<Candidate> found = Find(item);
      if (found.has_value() && !found->has_rival && !context_.FeeOf(item.lines).has_value())
        claims[found->item].insert(item.sum);
    }
    for (const auto& [number, sums] : claims) {
      Item& item = ours_[number];
      item.is_contested = sums.size() > alike[{item.value_sets.front(), item.sum}];
    }
  }

  bool NamesOtherTransfer(const Item& theirs, const Item& ours) const {
    absl::flat_hash_set<std::string> own;
    return std::ranges::any_of(theirs.lines, [&](size_t line) {
      const std::string& named = context_.NamedBy(line);
      for (size_t i = own.empty() && !named.empty() ? 0 : SIZE_MAX; i < ours.lines.size(); ++i) {
        const MoneyLine& transfer = open_.lines(kOurs)[ours.lines[i]];
        own.insert({PlainReference(transfer.reference), PlainReference(transfer.id)});
      }
      return !named.empty() && !own.contains(named);
    });
  }

  /// False: the pairing is not certain enough yet.
  bool Pair(const Item& theirs, Certainty least) {
    const std::optional<Candidate> found = Find(theirs);
    if (!found.has_value() || NamesOtherTransfer(theirs, ours_[found->item])) return true;
    if (found->has_rival && least == Certainty::kUnique) return false;
    const Item& ours = ours_[found->item];
    free_.erase({ours.value_sets.front(), ours.day, ours.sum, found->item});
    Add(theirs, ours.lines, found->has_rival ? Certainty::kAmbiguous : Certainty::kUnique);
    return true;
  }

  void Add(const Item& theirs, std::vector<size_t> ours, Certainty certainty) {
    const std::optional<size_t> fee = context_.FeeOf(theirs.lines);
    if (fee.has_value()) ours.push_back(*fee);
    const bool lacks_fee = SumOf(open_.lines(kOurs), ours) != SumOf(open_.lines(kTheirs), theirs.lines);
    if (ours.empty() ? !lacks_fee : lacks_fee && fee.has_value()) return;
    // Whoever booked the fee has confirmed the proposal.
    const bool is_match =
        !lacks_fee && certainty == Certainty::kUnique && (!rule_.only_proposes || fee.has_value());
    LineGroup* group = open_.Add(is_match ? LineGroup::Kind::kMatched : LineGroup::Kind::kProposed,
                                 rule_.name, {std::move(ours), theirs.lines});
    if (group == nullptr) return;
    group->settings_version = context_.version;
    group->is_ambiguous = certainty == Certainty::kAmbiguous;
    if (lacks_fee && rule_.fee.has_value()) group->fee_account = rule_.fee->account;
  }

  const MatchingRule& rule_;
  RuleContext& context_;
  OpenLines& open_;
  const DayRange days_;
  std::vector<PhraseSet> values_;                                 // for each condition of `same`
  absl::flat_hash_map<std::pair<size_t, size_t>, size_t> steps_;  // from a value set, with one more value
  std::vector<Item> ours_;
  std::set<std::tuple<size_t, int64_t, WideAmount, size_t>>
      free_;  // value set, day, sum and number of those not paired
};

/// Somebody may have booked a fee by hand. Then its group is a proposal with that transfer, and the fee is not suggested again.
void ProposeBookedFees(RuleContext& context) {
  OpenLines& open = context.open;
  const std::vector<LineGroup>& groups = open.sheet().groups;
  if (std::ranges::all_of(groups, &std::string::empty, &LineGroup::fee_account)) return;
  std::set<std::tuple<WideAmount, int64_t, size_t>> transfers;
  for (const size_t number : context.Left(kOurs))
    transfers.emplace(SignedAmountOf(open.lines(kOurs)[number]), open.lines(kOurs)[number].day, number);
  for (size_t i = 0; i < groups.size(); ++i) {
    if (groups[i].fee_account.empty()) continue;
    const WideAmount fee =
        SumOf(open.lines(kTheirs), groups[i].there) - SumOf(open.lines(kOurs), groups[i].here);
    const int64_t day = open.lines(kTheirs)[groups[i].there.back()].day;
    const auto end = transfers.upper_bound({fee, day + open.days(), SIZE_MAX});
    const auto booked =
        std::find_if(transfers.lower_bound({fee, day - open.days(), 0}), end, [&](const auto& one) {
          return !open.AreSeparated({std::span(&std::get<2>(one), 1), groups[i].there});
        });
    if (booked == end) continue;
    LineGroup& group = open.AddTo(i, std::get<2>(*booked));
    std::swap(group.here.front(), group.here.back());  // so that a rejection separates only this transfer
    group.fee_account.clear();
    transfers.erase(booked);
  }
}

}  // namespace

std::vector<std::string> TransferFieldsOf(const StoredRules& rules) {
  std::set<std::string> names;
  for (const MatchingRule& rule : rules.list) {
    for (const auto& [name, value] : rule.transfer.fields) names.insert(name);
    for (const SameFields& same : rule.same) names.insert(same.transfer);
    names.insert(rule.group_by);
  }
  for (const char* own : {"", "date", "id", "reference"}) names.erase(own);
  return {names.begin(), names.end()};
}

std::optional<DayRange> ExpectedDays(const StoredRules& rules, const MoneyLine& transfer) {
  DayRange days;
  for (const MatchingRule& rule : rules.list) {
    if (!rule.days.has_value() || !SelectsTransfer(rule, transfer)) continue;
    days.Add(rule.days->first);
    days.Add(rule.days->last);
  }
  return days.empty() ? std::nullopt : std::optional(days);
}

void ApplyStoredRules(const StoredRules& rules, OpenLines& open) {
  if (rules.list.empty()) return;
  RuleContext context(open, rules.version);
  for (const MatchingRule& rule : rules.list) RuleRun(rule, context).Run();
  ProposeBookedFees(context);
}

std::string FeeTransferId(std::string_view account, const std::vector<MoneyLine>& there,
                          const std::vector<size_t>& lines) {
  const auto id_of = [&there](size_t line) -> const std::string& { return there[line].id; };
  return FeeIdPrefix(account) + id_of(std::ranges::min(lines, {}, id_of));
}

}  // namespace paxledger::audit
