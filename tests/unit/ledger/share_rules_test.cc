#include "ledger/share_rules.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <vector>

#include "tests/unit/ledger/random_shares.h"

namespace paxledger {
namespace {

using Small = std::vector<int64_t>;

Small SmallOf(const std::vector<Amount>& amounts) { return {amounts.begin(), amounts.end()}; }

ShareRule Deducted(const char* rate, Amount fixed = 0, std::vector<size_t> less = {}) {
  return {.less = std::move(less), .rate = ParseRate(rate).value(), .fixed = fixed, .is_deducted = true};
}
ShareRule Rest() { return {.is_rest = true, .is_deducted = true}; }

/// A fare, its tax, a booking fee, a commission and the driver.
ShareRules Ride() {
  return {std::nullopt, Deducted("8875/108875"), Deducted("0/1", 250), Deducted("25/100", 0, {1, 2}), Rest()};
}

ShareAmounts NewOrder(Amount amount, const ShareRules& rules) {
  return ApplyShares(std::vector<Amount>(rules.size(), amount), rules);
}

TEST(Rates, AreFractionsFromZeroToOneInLowestTerms) {
  EXPECT_EQ(RateText(ParseRate("25/100").value()), "1/4");
  EXPECT_EQ(RateText(ParseRate("0/7").value()), "0/1");
  for (const char* text : {"", "1", "0.25", "3/2", "0/0", "/4", "1/", "-1/4", "1/4/5", " 1/4",
                           "1/170141183460469231731687303715884105728"})
    EXPECT_FALSE(ParseRate(text).has_value()) << text;
}

TEST(Rates, AreRoundedAsAsked) {
  const auto quarters = [](Rounding rounding) {
    Small parts;
    for (const Amount amount : {8U, 9U, 10U, 11U, 14U})
      parts.push_back(static_cast<int64_t>(ApplyRate(amount, {1, 4}, rounding)));
    return parts;
  };
  EXPECT_EQ(quarters(Rounding::kHalfUp), (Small{2, 2, 3, 3, 4}));
  EXPECT_EQ(quarters(Rounding::kHalfEven), (Small{2, 2, 2, 3, 4}));
  EXPECT_EQ(quarters(Rounding::kDown), (Small{2, 2, 2, 2, 3}));
  EXPECT_EQ(quarters(Rounding::kUp), (Small{2, 3, 3, 3, 4}));
}

TEST(Rates, AreExactForTheLargestAmounts) {
  constexpr Amount kMax = kTransferAmountMax;
  // (M - 1)^2 / M = M - 2 + 1 / M
  EXPECT_TRUE(ApplyRate(kMax - 1, {kMax - 1, kMax}, Rounding::kHalfUp) == kMax - 2);
  EXPECT_TRUE(ApplyRate(kMax - 1, {kMax - 1, kMax}, Rounding::kUp) == kMax - 1);
  EXPECT_TRUE(ApplyRate(2 * kMax, {kMax - 1, kMax}, Rounding::kDown) == 2 * (kMax - 1));
  EXPECT_TRUE(ApplyRate(kMax, {1, 2}, Rounding::kHalfEven) == Amount{1} << 126);
}

TEST(ShareRules, SplitARide) {
  const ShareAmounts ride = NewOrder(2450, Ride());
  EXPECT_EQ(SmallOf(ride.amounts), (Small{2450, 200, 250, 500, 1500}));
  EXPECT_FALSE(ride.exceeded.has_value());
  EXPECT_FALSE(NewOrder(272, Ride()).exceeded.has_value());
  EXPECT_EQ(NewOrder(271, Ride()).exceeded, 0U);
}

TEST(ShareRules, DeclineNothingForRoundingAloneButNeverCutAFixedFee) {
  const ShareAmounts halves = NewOrder(101, {std::nullopt, Deducted("1/2"), Deducted("1/2")});
  EXPECT_EQ(SmallOf(halves.amounts), (Small{101, 51, 50}));
  EXPECT_FALSE(halves.exceeded.has_value());
  EXPECT_EQ(NewOrder(499, {std::nullopt, Deducted("1/2"), Deducted("0/1", 250)}).exceeded, 0U);
}

TEST(ShareRules, KeepTheirBoundsAndAreZeroForALegOfZero) {
  ShareRule fee = Deducted("1/10", 5);
  fee.min = 20;
  fee.max = 50;
  for (const auto& [amount, expected] : {std::pair(0, 0), {30, 20}, {300, 35}, {3000, 50}})
    EXPECT_EQ(SmallOf(NewOrder(static_cast<Amount>(amount), {std::nullopt, fee}).amounts)[1], expected);
}

TEST(ShareRules, OnTopLeaveTheRestAloneAndCanExceedTheirLeg) {
  const ShareAmounts order = NewOrder(100, {std::nullopt, ShareRule{.fixed = 250}, Rest()});
  EXPECT_EQ(SmallOf(order.amounts), (Small{100, 250, 100}));
  EXPECT_FALSE(order.exceeded.has_value());
}

TEST(ShareRules, GiveAWaivedFeeToTheLaterShares) {
  const ShareRules rules = Ride();
  std::vector<ShareInput> legs = HeldLegs(2450, rules);
  legs[0].amount = 2450;
  legs[2].amount = 0;
  EXPECT_EQ(SmallOf(ApplyShares(legs, {}).amounts), (Small{2450, 200, 0, 563, 1687}));
}

/// The rest is the last leg.
void ExpectNearTheirRules(const std::vector<ShareInput>& legs, const ShareRules& rules) {
  const Small exact = SmallOf(NewOrder(legs[0].captured, rules).amounts);
  Amount captured = 0;
  Amount held = 0;
  for (size_t i = 1; i < legs.size(); ++i) {
    captured += legs[i].captured;
    held += legs[i].held;
    if (rules[i]->is_rest) continue;
    const int64_t off = std::abs(static_cast<int64_t>(legs[i].captured) - exact[i]);
    EXPECT_LE(off, rules[i]->rate.numerator == 0 ? 0 : 1) << "leg " << i;
  }
  EXPECT_TRUE(captured == legs[0].captured) << "no money is left in the account that it passes through";
  EXPECT_TRUE(held == legs[0].held) << "that account needs no money of its own";
}

TEST(ShareRules, StayWithinOneUnitOverAnyCapturesAndAdjustments) {
  for (uint64_t seed = 0; seed < 3000 && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    Random random(seed);
    const ShareRules rules = RandomShares(random);
    std::vector<ShareInput> legs = HeldLegs(9000 + random.Below(9000), rules);
    for (int step = 0; step < 20; ++step) {
      const bool adjusts = random.Below(6) == 0;
      const Amount amount = RandomStep(random) + (legs[0].captured == 0 ? 1000 : 0);
      legs[0].amount = amount;
      const ShareAmounts shares = ApplyShares(legs, {.keeps_rest = !adjusts});
      ASSERT_FALSE(shares.exceeded.has_value());
      for (size_t i = 1; !adjusts && i < legs.size(); ++i)
        ASSERT_TRUE(shares.replaces_hold[i] || shares.amounts[i] <= legs[i].held) << "leg " << i;
      adjusts ? Adjust(shares, &legs) : Capture(shares, &legs);
      ExpectNearTheirRules(legs, rules);
    }
  }
}

}  // namespace
}  // namespace paxledger
