#include "ledger/payments/refunds/kept_legs.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <vector>

#include "base/random.h"

namespace paxledger {
namespace {

FlowLeg PaymentLeg(const std::string& from, const std::string& to, Amount amount) {
  return {{"main", from}, {"main", to}, "USD/2", amount};
}

/// Empty if there is no result.
std::vector<uint64_t> Keeping(const std::vector<FlowLeg>& legs, const std::vector<size_t>& kept) {
  std::vector<bool> flags(legs.size());
  for (const size_t leg : kept) flags[leg] = true;
  const std::vector<Amount> amounts =
      WithoutKeptLegs(legs, flags, std::vector<Amount>(legs.size()), PassThroughAccounts(legs))
          .value_or(std::vector<Amount>());
  std::vector<uint64_t> small;
  for (const Amount amount : amounts) small.push_back(static_cast<uint64_t>(amount));
  return small;
}

TEST(KeptLegs, ThePayerBearsAFeeThatPassedThroughAClearingAccount) {
  const std::vector<FlowLeg> ride = {PaymentLeg("promo", "via", 490), PaymentLeg("cash", "via", 1960),
                                     PaymentLeg("via", "booking", 250), PaymentLeg("via", "driver", 2200)};
  EXPECT_EQ(Keeping(ride, {2}), (std::vector<uint64_t>{440, 1760, 0, 2200}));
  EXPECT_EQ(Keeping(ride, {0}), (std::vector<uint64_t>{0, 1960, 200, 1760}));
  EXPECT_EQ(Keeping(ride, {2, 3}), (std::vector<uint64_t>{0, 0, 0, 0}));
}

TEST(KeptLegs, ASellerBearsItsOwnFee) {
  EXPECT_EQ(Keeping({PaymentLeg("buyer", "shop", 100), PaymentLeg("shop", "fees", 10)}, {1}),
            (std::vector<uint64_t>{100, 0}));
}

TEST(KeptLegs, ALegThatWasRefundedBeyondItsAmountLowersTheOthers) {
  const std::vector<FlowLeg> left = {PaymentLeg("cash", "via", 100), PaymentLeg("via", "booking", 0),
                                     PaymentLeg("via", "driver", 130)};
  EXPECT_TRUE(WithoutKeptLegs(left, {false, false, false}, {0, 30, 0}, {{"main", "via"}}) ==
              (std::vector<Amount>{100, 0, 100}));
}

TEST(KeptLegs, MoneyThatCirclesEndsWithoutAResult) {
  const std::vector<FlowLeg> circle = {PaymentLeg("buyer", "a", 1'000'000),
                                       PaymentLeg("a", "b", 1'000'000'000), PaymentLeg("b", "a", 999'000'000),
                                       PaymentLeg("b", "shop", 500'000), PaymentLeg("b", "fees", 500'000)};
  EXPECT_TRUE(Keeping(circle, {4}).empty());
}

TEST(KeptLegs, ChainsOfClearingAccountsStayAtZero) {
  for (uint64_t seed = 1; seed <= 200; ++seed) {
    Random random(seed);
    std::vector<FlowLeg> legs;
    std::vector<size_t> kept;
    for (int path = 0; path < 5; ++path) {
      const auto amount = static_cast<Amount>(random.Between(1, 1000));
      std::string from = "buyer";
      for (const char* to : {"m", "z", "a", "shop"}) {
        if (to[0] != 's' && random.Chance(1, 3)) continue;
        if (random.Chance(1, 5)) kept.push_back(legs.size());
        legs.push_back(PaymentLeg(from, to, amount));
        from = to;
      }
    }
    const std::vector<uint64_t> lowered = Keeping(legs, kept);
    ASSERT_EQ(lowered.size(), legs.size()) << seed;
    for (const size_t leg : kept) EXPECT_EQ(lowered[leg], 0U) << seed;
    for (size_t i = 0; i < legs.size(); ++i) {
      EXPECT_TRUE(lowered[i] <= legs[i].amount) << seed;
      legs[i].amount = lowered[i];
    }
    for (const LedgerKey& payer : PayersOf(legs)) EXPECT_EQ(payer.id, "buyer") << seed;
    EXPECT_TRUE(NetOutflow(legs, "USD/2", {{"main", "buyer"}, {"main", "shop"}}) == WideAmount{}) << seed;
  }
}

}  // namespace
}  // namespace paxledger
