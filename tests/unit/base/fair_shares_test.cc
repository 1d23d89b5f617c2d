#include "base/capacity/fair_shares.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <deque>

namespace paxledger {
namespace {

Claimant LoneLedger(uint64_t number) { return {number, number}; }

size_t TakeAll(FairShares& shares, const Claimant& claimant) {
  size_t taken = 0;
  for (; shares.Admits(claimant); ++taken) shares.Add(claimant);
  return taken;
}

TEST(FairShares, ALedgerThatIsAloneGetsTheLimitAndNoMore) {
  for (const size_t limit : {1U, 2U, 4U, 16U, 2048U}) {
    FairShares shares(SharedLimit::WithReserve(limit));
    EXPECT_EQ(TakeAll(shares, LoneLedger(1)), limit);
    EXPECT_TRUE(shares.Admits(LoneLedger(2))) << limit;
    shares.Remove(LoneLedger(1));
    EXPECT_EQ(TakeAll(shares, LoneLedger(1)), 1U);
  }
}

TEST(FairShares, ManyGreedyLedgersFindRoomButNeverMoreThanTheReserve) {
  FairShares shares(SharedLimit::WithReserve(2048));
  uint64_t served = 0;
  while (TakeAll(shares, LoneLedger(served)) > 0) ++served;
  EXPECT_GE(served, 12U);
  EXPECT_EQ(shares.total(), 2048U + 256U);
}

TEST(FairShares, LedgersThatCompeteForShortPlacesEndWithEqualShares) {
  FairShares shares(SharedLimit::WithReserve(256));
  std::deque<Claimant> held(TakeAll(shares, LoneLedger(1)), LoneLedger(1));
  for (int step = 0; step < 5000; ++step) {
    shares.Remove(held.front());
    held.pop_front();
    // The first ledger always asks first.
    for (const uint64_t ledger : {1U, 2U, 3U})
      held.insert(held.end(), TakeAll(shares, LoneLedger(ledger)), LoneLedger(ledger));
  }
  for (const uint64_t ledger : {1U, 2U, 3U}) EXPECT_GE(shares.HeldBy(LoneLedger(ledger)), 256U / 3) << ledger;
}

TEST(FairShares, MoreLedgersDoNotGiveATenantTheWholeReserve) {
  FairShares shares(SharedLimit::WithReserve(2048));
  TakeAll(shares, {.ledger = 100, .tenant = 1});
  EXPECT_GT(TakeAll(shares, {.ledger = 101, .tenant = 1}), 0U) << "its other ledger is still served";
  for (uint64_t ledger = 102; ledger < 1000; ++ledger) TakeAll(shares, {.ledger = ledger, .tenant = 1});
  EXPECT_LE(shares.total(), 2048U + 128U);
  EXPECT_GT(TakeAll(shares, LoneLedger(2)), 0U);
}

TEST(FairShares, MoreCredentialsDoNotGiveALedgerMore) {
  FairShares shares(SharedLimit::WithReserve(16));
  TakeAll(shares, {.ledger = 1, .tenant = 1});
  EXPECT_FALSE(shares.Admits({.ledger = 1, .tenant = 2}));
}

TEST(FairShares, CountsAmounts) {
  FairShares shares({.limit = 100, .reserve = 20});
  EXPECT_TRUE(shares.Admits(LoneLedger(1), 500)) << "or it could never be served";
  shares.Add(LoneLedger(1), 95);
  EXPECT_TRUE(shares.Admits(LoneLedger(1), 5));
  EXPECT_FALSE(shares.Admits(LoneLedger(1), 10));
  EXPECT_TRUE(shares.Admits(LoneLedger(2), 25));
  EXPECT_FALSE(shares.Admits(LoneLedger(2), 26));
}

TEST(FairShares, ACacheDropsFromALargeLedgerFirstAndThenFromALargeTenant) {
  FairShares shares({.limit = 100});
  shares.Add({.ledger = 1, .tenant = 1}, 26);
  shares.Add({.ledger = 2, .tenant = 1}, 25);
  shares.Add(LoneLedger(3), 25);
  EXPECT_EQ(shares.ExcessOf({.ledger = 1, .tenant = 1}), FairShares::Excess::kOfLedger);
  EXPECT_EQ(shares.ExcessOf({.ledger = 2, .tenant = 1}), FairShares::Excess::kOfTenant);
  EXPECT_EQ(shares.ExcessOf(LoneLedger(3)), FairShares::Excess::kNone);
}

}  // namespace
}  // namespace paxledger
