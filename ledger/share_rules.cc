#include "ledger/share_rules.h"

#include <algorithm>
#include <array>
#include <numeric>
#include <utility>

#include "base/text/fields.h"
#include "base/wide_amount.h"
#include "ledger/share_deductions.h"

namespace paxledger {
namespace {

constexpr std::array<std::string_view, 4> kRoundingNames = {"half_up", "half_even", "down", "up"};

/// Of `figure(leg)`. It does not wrap around.
Amount SumOver(const std::vector<size_t>& legs, const auto& figure) {
  WideAmount sum;
  for (const size_t leg : legs) sum.Add(figure(leg));
  return std::min(sum, WideAmount(~Amount{0})).low;
}

/// `sum - less`, or 0 if that is negative.
Amount Remainder(Amount sum, const WideAmount& less) { return WideAmount(sum) > less ? sum - less.low : 0; }

/// The quotient and the remainder of `amount * numerator / denominator`.
std::pair<Amount, Amount> Divide(Amount amount, const Rate& rate) {
  if ((amount | rate.numerator) >> 64 == 0)
    return {amount * rate.numerator / rate.denominator, amount * rate.numerator % rate.denominator};
  // Long multiplication. The remainder stays below the denominator, which has at most 127 bits.
  Amount quotient = 0;
  Amount remainder = 0;
  const auto add = [&](Amount more) {
    remainder += more;
    if (remainder < rate.denominator) return;
    remainder -= rate.denominator;
    ++quotient;
  };
  for (int bit = 127; bit >= 0; --bit) {
    quotient *= 2;
    add(remainder);
    if ((amount >> bit & 1) != 0) add(rate.numerator);
  }
  return {quotient, remainder};
}

/// The shares that are deducted from one pool.
struct Deductions {
  WideAmount captured;
  WideAmount given;           // what the request states for some of them
  WideAmount given_captured;  // what those have captured
  WideAmount held_later;      // by those that follow their rule and are not yet computed
  WideAmount needed;          // by those that follow their rule, except the rest
  bool has_given = false;
  bool has_rest = false;
  bool has_begun = false;
  Amount unassigned = 0;       // of the leg's total, after the rounded targets so far
  Amount unassigned_down = 0;  // the same if they were rounded down
  Amount left = 0;             // of this request
};

class ShareCalculator {
 public:
  ShareCalculator(const std::vector<ShareInput>& legs, const DeductedFrom& from, ShareOptions options)
      : legs_(legs),
        from_(from),
        options_(options),
        deductions_(legs.size()),
        targets_(legs.size()),
        needs_(legs.size()),
        result_{std::vector<Amount>(legs.size()), std::vector<bool>(legs.size())} {}

  ShareAmounts Run() && {
    for (size_t i = 0; i < legs_.size(); ++i) Count(legs_[i], from_[i]);
    for (size_t i = 0; i < legs_.size(); ++i) {
      result_.amounts[i] = legs_[i].amount.value_or(0);
      targets_[i] = TotalOf(i);
    }
    for (size_t i = 0; i < legs_.size(); ++i) {
      if (!legs_[i].amount.has_value()) FollowRule(i);
    }
    if (const std::optional<size_t> pool = result_.exceeded) {
      const Deductions& from = deductions_[*pool];
      const std::vector<size_t>& legs = from_.pools[*pool];
      result_.needed = std::min(from.needed + from.given + from.given_captured, WideAmount(~Amount{0})).low;
      result_.available = TotalOf(legs);
      result_.exceeded =
          *std::ranges::find_if(legs, [this](size_t leg) { return result_.amounts[leg] != 0; });
    }
    return std::move(result_);
  }

 private:
  Amount TotalOf(size_t i) const { return legs_[i].captured + result_.amounts[i]; }
  Amount TotalOf(const std::vector<size_t>& legs) const {
    return SumOver(legs, [this](size_t i) { return TotalOf(i); });
  }
  Amount AmountOf(const std::vector<size_t>& legs) const {
    return SumOver(legs, [this](size_t i) { return result_.amounts[i]; });
  }

  void Count(const ShareInput& leg, std::optional<size_t> deducted_from) {
    if (!deducted_from.has_value()) return;
    Deductions& from = deductions_[*deducted_from];
    from.captured.Add(leg.captured);
    from.has_rest = from.has_rest || leg.rule->is_rest;
    if (!leg.amount.has_value()) return from.held_later.Add(leg.held);
    from.has_given = true;
    from.given.Add(*leg.amount);
    from.given_captured.Add(leg.captured);
  }

  void BeginDeductions(size_t pool) {
    Deductions& from = deductions_[pool];
    if (std::exchange(from.has_begun, true)) return;
    const std::vector<size_t>& legs = from_.pools[pool];
    from.unassigned = from.unassigned_down = Remainder(TotalOf(legs), from.given + from.given_captured);
    from.left = Remainder(TotalOf(legs), from.captured + from.given);
    // Without a rest, the account has kept what earlier captures left, and may have spent it.
    if (!from.has_rest) from.left = std::min(from.left, Remainder(AmountOf(legs), from.given));
  }

  void NoteExceeded(size_t leg) { result_.exceeded = std::min(leg, result_.exceeded.value_or(leg)); }

  WideAmount Evaluate(const ShareRule& rule, Rounding rounding) const {
    return EvaluateOn(TotalOf(rule.of), rule, rounding);
  }

  WideAmount EvaluateOn(Amount base, const ShareRule& rule, Rounding rounding) const {
    WideAmount less;
    for (const size_t leg : rule.less) less.Add(targets_[leg]);
    return ShareOf(Remainder(base, less), rule, rounding);
  }

  /// What the share `i`, which is deducted from the pool `leg`, should have after this request.
  Amount TargetOf(size_t i, size_t leg) {
    const ShareRule& rule = *legs_[i].rule;
    BeginDeductions(leg);
    Deductions& from = deductions_[leg];
    if (from.given + from.given_captured > WideAmount(TotalOf(from_.pools[leg]))) NoteExceeded(leg);
    if (rule.is_rest) return std::exchange(from.unassigned, 0);
    if (const Amount base = SumOver(rule.of, [this](size_t of) { return std::max(TotalOf(of), needs_[of]); }))
      needs_[i] = EvaluateOn(base, rule, rule.rounding).low;
    from.needed.Add(needs_[i]);
    if (TotalOf(rule.of) == 0) return 0;
    // Rounding alone causes no decline, unless it would cut a fixed fee.
    const Amount rounded_down = Evaluate(rule, Rounding::kDown).low;
    if (rounded_down > from.unassigned_down || FixedPartOf(rule) > from.unassigned) NoteExceeded(leg);
    from.unassigned_down = Remainder(from.unassigned_down, rounded_down);
    const Amount rounded = Evaluate(rule, rule.rounding).low;
    const Amount target = std::min(rounded, from.unassigned);
    from.unassigned -= target;
    return target;
  }

  void FollowRule(size_t i) {
    const ShareInput& leg = legs_[i];
    const ShareRule& rule = *leg.rule;
    // All shares that are deducted from one pool move with that pool, whatever they are computed from.
    const std::vector<size_t>& bases = from_.BasesOf(i, rule);
    const Amount base = AmountOf(bases);
    const auto ends_hold = [&](size_t one) {
      return result_.replaces_hold[one] || (base != 0 && result_.amounts[one] >= legs_[one].held);
    };
    const bool replaces_hold = !options_.keeps_rest || std::ranges::all_of(bases, ends_hold);
    result_.replaces_hold[i] = replaces_hold;
    Amount& amount = result_.amounts[i];
    if (base == 0) {
      const auto holds = [this](size_t one) { return legs_[one].held != 0; };
      amount = options_.takes_leftovers && std::ranges::none_of(bases, holds) ? leg.held : 0;
      targets_[i] = TotalOf(i);
      return;
    }
    const std::optional<size_t> pool = from_[i];
    targets_[i] = pool.has_value() ? TargetOf(i, *pool) : Evaluate(rule, rule.rounding).low;
    amount = Remainder(targets_[i], leg.captured);
    if (!replaces_hold) amount = std::min(amount, leg.held);
    if (!pool.has_value()) {
      amount = std::min(amount, leg.ceiling);
      return;
    }
    Deductions& from = deductions_[*pool];
    from.held_later = from.held_later - leg.held;
    // What stays on hold must still add up, so this share takes what the later ones do not hold.
    if (!replaces_hold && from.has_rest && !from.has_given)
      amount = std::max(amount, std::min(leg.held, Remainder(from.left, from.held_later)));
    amount = std::min(rule.is_rest ? kTransferAmountMax : amount, from.left);
    from.left -= amount;
  }

  const std::vector<ShareInput>& legs_;
  const DeductedFrom& from_;
  ShareOptions options_;
  std::vector<Deductions> deductions_;
  std::vector<Amount> targets_;
  std::vector<Amount>
      needs_;  // what each deducted share would be, if its leg were large enough to pay all shares
  ShareAmounts result_;
};

std::vector<ShareInput> NewLegs(const std::vector<Amount>& amounts, const ShareRules& rules) {
  std::vector<ShareInput> legs(amounts.size());
  for (size_t i = 0; i < legs.size(); ++i) {
    if (i < rules.size() && rules[i].has_value()) {
      legs[i].rule = &*rules[i];
    } else {
      legs[i].amount = amounts[i];
    }
  }
  return legs;
}

/// The nearest legs in the share's chain of `of` that credit its debit account. Empty if some branch of the chain has none.
std::vector<size_t> LegsThatFund(size_t share, const ShareRules& rules,
                                 const std::vector<LegAccounts>& legs) {
  std::vector<size_t> funding;
  std::vector<bool> is_seen(share);
  for (std::vector<size_t> open = {share}; !open.empty();) {
    const std::optional<ShareRule>& rule = rules[open.back()];
    open.pop_back();
    if (!rule.has_value()) return {};
    for (const size_t leg : rule->of) {
      if (is_seen[leg]) continue;
      is_seen[leg] = true;
      (legs[leg].credit == legs[share].debit ? funding : open).push_back(leg);
    }
  }
  return funding;
}

/// `bases` has, for each leg, the legs that it is deducted from.
DeductedFrom MakePools(const std::vector<std::vector<size_t>>& bases) {
  std::vector<size_t> first(bases.size());
  std::iota(first.begin(), first.end(), 0);
  const auto pool_of = [&first](size_t leg) {
    while (first[leg] != leg) leg = first[leg] = first[first[leg]];
    return leg;
  };
  std::vector<bool> is_base(bases.size());
  for (const std::vector<size_t>& legs : bases) {
    for (const size_t leg : legs) {
      const size_t one = pool_of(leg);
      const size_t other = pool_of(legs.front());
      first[std::max(one, other)] = std::min(one, other);
      is_base[leg] = true;
    }
  }
  DeductedFrom from{std::vector<std::optional<size_t>>(bases.size()),
                    std::vector<std::vector<size_t>>(bases.size())};
  for (size_t i = 0; i < bases.size(); ++i) {
    if (is_base[i]) from.pools[pool_of(i)].push_back(i);
    if (!bases[i].empty()) from.pool_of_share[i] = pool_of(bases[i].front());
  }
  return from;
}

}  // namespace

std::optional<Rate> ParseRate(std::string_view text) {
  const size_t slash = text.find('/');
  if (slash == std::string_view::npos) return std::nullopt;
  const std::optional<Amount> numerator = ParseAmount(text.substr(0, slash));
  const std::optional<Amount> denominator = ParseAmount(text.substr(slash + 1));
  if (!numerator.has_value() || denominator.value_or(0) == 0 || *numerator > *denominator ||
      *denominator > kTransferAmountMax)
    return std::nullopt;
  Amount divisor = *denominator;
  for (Amount other = *numerator; other != 0;) divisor = std::exchange(other, divisor % other);
  return Rate{*numerator / divisor, *denominator / divisor};
}

std::string RateText(const Rate& rate) {
  return WideAmount(rate.numerator).Text() + "/" + WideAmount(rate.denominator).Text();
}

std::optional<Rounding> ParseRounding(std::string_view name) {
  const auto* found = std::ranges::find(kRoundingNames, name);
  if (found == kRoundingNames.end()) return std::nullopt;
  return static_cast<Rounding>(found - kRoundingNames.begin());
}

std::string_view RoundingName(Rounding rounding) { return kRoundingNames[static_cast<size_t>(rounding)]; }

Amount ApplyRate(Amount amount, const Rate& rate, Rounding rounding) {
  if (rate.numerator > rate.denominator) {
    const Amount times = rate.numerator / rate.denominator;
    if (amount > kTransferAmountMax / times) return kTransferAmountMax;
    const Amount part = ApplyRate(amount, {rate.numerator % rate.denominator, rate.denominator}, rounding);
    return std::min(amount * times + part, kTransferAmountMax);
  }
  const auto [quotient, remainder] = Divide(amount, rate);
  const Amount lacking = rate.denominator - remainder;
  switch (rounding) {
    case Rounding::kHalfUp:
      return quotient + (remainder >= lacking ? 1 : 0);
    case Rounding::kHalfEven:
      return quotient + (remainder > lacking || (remainder == lacking && quotient % 2 == 1) ? 1 : 0);
    case Rounding::kDown:
      return quotient;
    case Rounding::kUp:
      return quotient + (remainder != 0 ? 1 : 0);
  }
  return quotient;
}

Amount ShareOf(Amount base, const ShareRule& rule, Rounding rounding) {
  if (rule.amount.has_value() && rule.rate.numerator == 0) return *rule.amount;
  const WideAmount sum = WideAmount(ApplyRate(base, rule.rate, rounding)) + rule.fixed;
  return std::clamp(sum, WideAmount(rule.min), WideAmount(rule.max)).low;
}

void SetProportions(const std::vector<Amount>& amounts, ShareRules* rules) {
  for (std::optional<ShareRule>& rule : *rules) {
    if (!rule.has_value() || !rule->amount.has_value()) continue;
    const Amount base = SumOver(rule->of, [&amounts](size_t leg) { return amounts[leg]; });
    if (base != 0) rule->rate = {*rule->amount, std::min(base, kTransferAmountMax)};
  }
}

Amount FixedPartOf(const ShareRule& rule) { return std::clamp(rule.fixed, rule.min, rule.max); }

DeductedFrom FindDeductions(const ShareRules& rules, const std::vector<LegAccounts>& legs) {
  std::vector<std::vector<size_t>> bases(legs.size());
  for (size_t i = 0; i < rules.size(); ++i) bases[i] = LegsThatFund(i, rules, legs);
  return MakePools(bases);
}

ShareAmounts ApplyShares(const std::vector<ShareInput>& legs, const DeductedFrom& from,
                         ShareOptions options) {
  return ShareCalculator(legs, from, options).Run();
}

ShareAmounts ApplyShares(const std::vector<Amount>& amounts, const ShareRules& rules,
                         const DeductedFrom& from) {
  return ApplyShares(NewLegs(amounts, rules), from, {});
}

ShareAmounts ApplyShares(const std::vector<ShareInput>& legs, ShareOptions options) {
  std::vector<std::vector<size_t>> bases(legs.size());
  for (size_t i = 0; i < legs.size(); ++i) {
    if (legs[i].rule != nullptr && legs[i].rule->is_deducted) bases[i] = legs[i].rule->of;
  }
  return ApplyShares(legs, MakePools(bases), options);
}

ShareAmounts ApplyShares(const std::vector<Amount>& amounts, const ShareRules& rules) {
  return ApplyShares(NewLegs(amounts, rules), {});
}

}  // namespace paxledger
