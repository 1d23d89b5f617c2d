#include "ledger/scaling.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <cstdlib>
#include <map>
#include <random>
#include <string>
#include <vector>

namespace paxledger {
namespace {

FlowLeg LegOf(const std::string& debit, const std::string& credit, Amount amount,
              const std::string& asset = "USD/2") {
  return {{"main", debit}, {"main", credit}, asset, amount};
}

/// Any graph on a few accounts, with cycles and parallel legs.
std::vector<FlowLeg> RandomLegs(std::mt19937_64& random) {
  std::vector<FlowLeg> legs;
  const uint64_t accounts = 2 + random() % 6;
  for (uint64_t count = 1 + random() % 10; count > 0; --count) {
    const uint64_t debit = random() % accounts;
    const uint64_t credit = (debit + 1 + random() % (accounts - 1)) % accounts;
    legs.push_back(LegOf(std::to_string(debit), std::to_string(credit), 1 + random() % 3000));
  }
  return legs;
}

std::map<std::string, int64_t> NetsOf(const std::vector<FlowLeg>& legs) {
  std::map<std::string, int64_t> nets;
  for (const FlowLeg& leg : legs) {
    nets[leg.debit.id] -= static_cast<int64_t>(leg.amount);
    nets[leg.credit.id] += static_cast<int64_t>(leg.amount);
  }
  return nets;
}

TEST(Scaling, CountsMoneyThatPassesThroughOnce) {
  const std::vector<FlowLeg> legs = {LegOf("buyer", "seller", 100), LegOf("seller", "fees", 10),
                                     LegOf("promo", "seller", 5), LegOf("a", "b", 7, "EUR/2")};
  EXPECT_EQ(TotalOf(legs, "USD/2"), WideAmount(105));
  EXPECT_EQ(TotalOf(legs, "EUR/2"), WideAmount(7));
}

TEST(Scaling, RoundsEachLegAndEachNetToItsShareUntilNothingIsLeft) {
  for (uint64_t seed = 1; seed <= 2000; ++seed) {
    std::mt19937_64 random(seed);
    std::vector<FlowLeg> left = RandomLegs(random);
    while (const auto whole = static_cast<int64_t>(TotalOf(left, "USD/2").low)) {
      const auto part = static_cast<int64_t>(1 + random() % static_cast<uint64_t>(whole));
      const auto is_share = [&](int64_t rounded, int64_t of) {
        return std::abs(rounded * whole - of * part) < whole;
      };
      const std::vector<Amount> amounts =
          ScaleLegs(left, static_cast<Amount>(part), static_cast<Amount>(whole))
              .value_or(std::vector<Amount>());
      ASSERT_EQ(amounts.size(), left.size()) << seed;
      std::vector<FlowLeg> scaled = left;
      std::map<std::string, int64_t> nets = NetsOf(left);
      for (size_t i = 0; i < left.size(); ++i) {
        ASSERT_TRUE(is_share(static_cast<int64_t>(amounts[i]), static_cast<int64_t>(left[i].amount))) << seed;
        scaled[i].amount = amounts[i];
        left[i].amount -= amounts[i];
      }
      for (const auto& [account, net] : NetsOf(scaled)) ASSERT_TRUE(is_share(net, nets[account])) << seed;
      ASSERT_EQ(TotalOf(scaled, "USD/2"), WideAmount(static_cast<Amount>(part))) << seed;
    }
  }
}

TEST(Scaling, IsExactForTheLargestAmounts) {
  const std::vector<FlowLeg> legs = {LegOf("buyer", "clearing", kTransferAmountMax),
                                     LegOf("clearing", "seller", kTransferAmountMax - 1),
                                     LegOf("clearing", "fees", 1)};
  const std::vector<Amount> scaled =
      ScaleLegs(legs, kTransferAmountMax - 2, kTransferAmountMax).value_or(std::vector<Amount>(3));
  EXPECT_TRUE(scaled[0] == kTransferAmountMax - 2 && scaled[1] + scaled[2] == scaled[0] && scaled[2] <= 1);
  EXPECT_FALSE(ScaleLegs(legs, 2, 1).has_value());
  EXPECT_FALSE(ScaleLegs(legs, 1, 0).has_value());
}

TEST(Scaling, GivesTheNamedPayersExactlyTheAmount) {
  // The seller has refunded most of two buyers' payments, and none of the fee.
  const LedgerKey ann{"", "ann"}, bob{"", "bob"}, seller{"", "seller"};
  const std::vector<FlowLeg> left = {
      {ann, seller, "USD/2", 7}, {bob, seller, "USD/2", 6}, {seller, {"", "fees"}, "USD/2", 30}};
  const Payers buyers = {ann, bob};
  EXPECT_EQ(TotalOf(left, "USD/2", buyers), WideAmount(13));
  for (Amount part = 1; part <= 13; ++part) {
    const std::vector<Amount> scaled = ScaleLegs(left, part, 13, buyers).value_or(std::vector<Amount>(3));
    EXPECT_EQ(WideAmount(scaled[0] + scaled[1]), WideAmount(part));
  }
}

}  // namespace
}  // namespace paxledger
