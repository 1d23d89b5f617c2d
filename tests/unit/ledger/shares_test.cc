#include "ledger/shares.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <map>
#include <string>

#include "base/random.h"

namespace paxledger {
namespace {

using SmallAmounts = std::vector<int64_t>;

FlowLeg ShareLeg(const std::string& debit, const std::string& credit, int64_t amount) {
  return {{"", debit}, {"", credit}, "USD/2", static_cast<Amount>(amount)};
}

OrderShares HeldOrder(const std::vector<FlowLeg>& legs) {
  OrderShares order{legs, PayersOf(legs), std::vector<Amount>(legs.size()), {}};
  for (const FlowLeg& leg : legs) order.held.push_back(leg.amount);
  return order;
}

SmallAmounts SplitOf(const OrderShares& order, int64_t amount) {
  SmallAmounts split;
  for (const Amount leg : SplitByShares(order, static_cast<Amount>(amount)).value_or(std::vector<Amount>()))
    split.push_back(static_cast<int64_t>(leg));
  return split;
}

TEST(Shares, GiveARaisedOrderItsOwnFeeRate) {
  OrderShares order = HeldOrder({ShareLeg("buyer", "seller", 20000), ShareLeg("seller", "fees", 350)});
  order.captured = {19990, 350};
  order.held = {10, 0};
  EXPECT_EQ(SplitOf(order, 20010), (SmallAmounts{20010, 350}));
}

TEST(Shares, TakeTheFeeOfALegThatWasCapturedAlone) {
  OrderShares order = HeldOrder({ShareLeg("buyer", "seller", 8000), ShareLeg("seller", "fees", 800)});
  order.captured = {7600, 0};
  order.held = {400, 800};
  EXPECT_EQ(SplitOf(order, 200), (SmallAmounts{200, 780}));
}

TEST(Shares, ScaleTheHoldOnceALegIsAheadOfItsShare) {
  OrderShares order =
      HeldOrder({ShareLeg("buyer", "via", 200), ShareLeg("via", "ann", 100), ShareLeg("via", "bob", 100)});
  order.captured = {100, 100, 0};
  order.held = {100, 0, 100};
  EXPECT_EQ(SplitOf(order, 50), (SmallAmounts{50, 0, 50}));
  EXPECT_EQ(SplitOf(order, 140), (SmallAmounts{140, 20, 120}));
}

TEST(Shares, RejectWhatCannotBeScaled) {
  EXPECT_EQ(SplitOf(HeldOrder({ShareLeg("a", "b", 5), ShareLeg("b", "a", 5)}), 1), SmallAmounts{});
  EXPECT_FALSE(SplitByShares(HeldOrder({ShareLeg("a", "b", 5), ShareLeg("b", "a", 4)}), kTransferAmountMax)
                   .has_value());
}

/// A buyer pays many sellers through one account. Some of them pay a fee or a cashback.
OrderShares RandomOrder(Random& random) {
  std::vector<FlowLeg> legs = {ShareLeg("buyer", "via", 0)};
  for (int64_t n = random.Between(1, 20); n > 0; --n) {
    const int64_t price = random.Between(2, random.Chance(1, 2) ? 30 : 5000);
    legs.front().amount += static_cast<Amount>(price);
    legs.push_back(ShareLeg("via", std::to_string(n), price));
    if (random.Chance(1, 2))
      legs.push_back(
          ShareLeg(std::to_string(n), random.Chance(1, 5) ? "buyer" : "fees", random.Between(1, price / 2)));
  }
  return HeldOrder(legs);
}

TEST(Shares, StayWithinRoundingThroughAnyCapturesAndAdjustments) {
  for (uint64_t seed = 1; seed <= 300; ++seed) {
    Random random(seed);
    OrderShares order = RandomOrder(random);
    const auto whole = static_cast<int64_t>(TotalOf(order.legs, "USD/2").low);
    int64_t held = whole;
    int64_t captured = 0;
    for (int step = 0; step < 60; ++step) {
      SCOPED_TRACE(testing::Message() << "seed " << seed << ", step " << step);
      const bool captures = held > 0 && random.Chance(4, 5);
      const int64_t most = captures ? held : 2 * whole;
      if (most <= 0) FAIL() << "the order has no total";
      const int64_t amount = random.Between(1, random.Chance(3, 4) ? std::min<int64_t>(most, 3) : most);
      const SmallAmounts split = SplitOf(order, amount);
      ASSERT_EQ(split.size(), order.legs.size());
      std::map<std::string, int64_t> paid;
      for (size_t i = 0; i < split.size(); ++i) {
        const auto part = static_cast<Amount>(split[i]);
        ASSERT_TRUE(amount <= held ? part <= order.held[i] : part >= order.held[i]);
        const int64_t exact = static_cast<int64_t>(order.legs[i].amount) * (captured + amount);
        ASSERT_LT(std::abs(static_cast<int64_t>(order.captured[i] + part) * whole - exact), 3 * whole)
            << "leg " << i;
        paid[order.legs[i].debit.id] += split[i];
        paid[order.legs[i].credit.id] -= split[i];
        order.captured[i] += captures ? part : 0;
        order.held[i] = captures ? order.held[i] - part : part;
      }
      ASSERT_EQ(paid["buyer"], amount);
      ASSERT_EQ(paid["via"], 0);
      captured += captures ? amount : 0;
      held = captures ? held - amount : amount;
    }
  }
}

TEST(HighestTotal, IsWhatTheWorstChoiceOfLegsMoves) {
  EXPECT_EQ(
      HighestTotalOf({ShareLeg("buyer", "via", 90), ShareLeg("via", "ann", 80), ShareLeg("via", "fees", 10)}),
      WideAmount(90));
  EXPECT_EQ(HighestTotalOf({ShareLeg("buyer", "dealer", 70), ShareLeg("dealer", "buyer", 65)}),
            WideAmount(70));
  EXPECT_EQ(
      HighestTotalOf({ShareLeg("buyer", "via", 90), ShareLeg("via", "ann", 90), ShareLeg("ann", "fees", 10)}),
      WideAmount(100));
}

}  // namespace
}  // namespace paxledger
