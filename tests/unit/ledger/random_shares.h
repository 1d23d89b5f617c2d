#pragma once

#include <algorithm>
#include <array>
#include <vector>

#include "base/random.h"
#include "ledger/share_rules.h"

/// Generated orders with share rules, and their state over captures and adjustments.
namespace paxledger {

/// A first leg, up to four deducted shares that fit into 1,000, and a rest.
inline ShareRules RandomShares(Random& random) {
  ShareRules rules(1);
  for (uint64_t count = 1 + random.Below(4); count > 0; --count) {
    ShareRule rule{.rate = {random.Below(4) == 0 ? 0 : random.Below(200), 1000},
                   .fixed = random.Below(3) == 0 ? 30U : 0U,
                   .rounding = static_cast<Rounding>(random.Below(4)),
                   .is_deducted = true};
    for (size_t earlier = 1; earlier < rules.size(); ++earlier) {
      if (random.Below(2) == 0) rule.less.push_back(earlier);
    }
    if (random.Below(5) == 0) rule.max = 100 + random.Below(900);
    rules.emplace_back(rule);
  }
  rules.emplace_back(ShareRule{.is_rest = true, .is_deducted = true});
  return rules;
}

/// Mostly tiny, because that is where rounding matters.
inline Amount RandomStep(Random& random) {
  constexpr std::array<Amount, 6> kSteps = {1, 1, 2, 7, 900, 4000};
  return kSteps[random.Below(kSteps.size())];
}

/// A new order whose legs without a rule have `amount`. It points into `rules`.
inline std::vector<ShareInput> HeldLegs(Amount amount, const ShareRules& rules) {
  const std::vector<Amount> held = ApplyShares(std::vector<Amount>(rules.size(), amount), rules).amounts;
  std::vector<ShareInput> legs;
  for (size_t i = 0; i < rules.size(); ++i)
    legs.push_back({rules[i].has_value() ? &*rules[i] : nullptr, std::nullopt, 0, held[i]});
  return legs;
}

inline void Adjust(const ShareAmounts& shares, std::vector<ShareInput>* legs) {
  for (size_t i = 0; i < legs->size(); ++i) (*legs)[i].held = shares.amounts[i];
}

/// One that keeps the rest on hold.
inline void Capture(const ShareAmounts& shares, std::vector<ShareInput>* legs) {
  for (size_t i = 0; i < legs->size(); ++i) {
    ShareInput& leg = (*legs)[i];
    leg.captured += shares.amounts[i];
    leg.held -= shares.replaces_hold[i] ? leg.held : std::min(leg.held, shares.amounts[i]);
  }
}

}  // namespace paxledger
