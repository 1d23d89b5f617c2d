// A request that reads before it writes takes two round trips (docs/internals/costs.md).
#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "ledger/settlement.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger {
namespace {

constexpr int64_t kRoundTripUs = 100'000;

/// The parameter is the number of shards. Every test runs from each data centre.
class RoundTrips : public testing::TestWithParam<uint32_t> {
 protected:
  RoundTrips() {
    for (const std::string& id : {buyer, clearing, seller}) cluster.Open(id, LimitRule::kNone);
    cluster.FixTimes(absl::Microseconds(kRoundTripUs / 2), absl::Microseconds(100));
    cluster.RunFor(absl::Seconds(5));
  }

  std::string NextId() { return absl::StrCat("t-", ++ids); }

  std::string Book(uint32_t via, TransferKind kind, size_t legs) {
    Transaction body = Payment(NextId(), buyer, clearing, 1000);
    if (legs == 2) body.transfers.push_back(Payment("", clearing, seller, 1000).transfers.front());
    for (size_t i = 0; i < legs; ++i) {
      body.transfers[i].id = DerivedTransferId(body.id, i, legs);
      body.transfers[i].kind = kind;
      if (legs > 1 && kind == TransferKind::kHold) body.transfers[i].extras.Edit().as_one = true;
    }
    EXPECT_EQ(cluster.Execute(via, {body}).front().state, TransactionState::kCommitted);
    return body.id;
  }

  /// `send` returns the state of its request.
  void ExpectTwo(uint32_t via, const std::string& what, const auto& send) {
    cluster.RunFor(absl::Seconds(1));
    const int64_t began_us = cluster.clock(via).MonotonicMicros();
    EXPECT_EQ(send(), TransactionState::kCommitted) << what;
    const int64_t took_us = cluster.clock(via).MonotonicMicros() - began_us;
    EXPECT_LE(took_us, 2 * kRoundTripUs + kRoundTripUs / 4) << what << " through node " << via;
  }

  void ExpectTwo(uint32_t via, const std::string& what, FollowUpRequest request) {
    ExpectTwo(via, what, [&] { return cluster.FollowUp(via, request).value().result.state; });
  }

  FollowUpRequest On(std::string of, TransferKind kind, Amount amount, bool of_transaction) {
    FollowUpRequest request;
    request.of = std::move(of);
    request.kind = kind;
    request.amount = amount;
    request.of_transaction = of_transaction;
    if (amount != 0 || of_transaction) request.id = NextId();
    return request;
  }

  ShellCluster cluster{1, 1, ShellCluster::Founders::kAll, GetParam(), {}, kLevelMax};
  const std::string buyer = AccountOn(ShardId{1});
  const std::string clearing = AccountOn(ShardId{2});
  const std::string seller = AccountOn(ShardId{3});
  int ids = 0;
};

TEST_P(RoundTrips, ARequestOnAnOrderTakesTwo) {
  for (uint32_t via = 1; via <= cluster.nodes(); ++via) {
    const std::string order = Book(via, TransferKind::kHold, 2);
    ExpectTwo(via, "adjustment", On(order, TransferKind::kAdjust, 2000, true));
    ExpectTwo(via, "capture", On(order, TransferKind::kPost, 0, true));
    ExpectTwo(via, "refund", On(order, TransferKind::kReverse, 500, true));
    ExpectTwo(via, "undo", On(absl::StrCat("t-", ids), TransferKind::kReverse, 0, true));
    ExpectTwo(via, "void", On(Book(via, TransferKind::kHold, 2), TransferKind::kVoid, 0, true));
  }
}

TEST_P(RoundTrips, ARequestOnOneTransferTakesTwo) {
  for (uint32_t via = 1; via <= cluster.nodes(); ++via) {
    const std::string hold = Book(via, TransferKind::kHold, 1);
    ExpectTwo(via, "adjustment", On(hold, TransferKind::kAdjust, 2000, false));
    ExpectTwo(via, "capture", On(hold, TransferKind::kPost, 0, false));
    ExpectTwo(via, "void", On(Book(via, TransferKind::kHold, 1), TransferKind::kVoid, 0, false));
    ExpectTwo(via, "full refund", On(Book(via, TransferKind::kMove, 1), TransferKind::kReverse, 0, false));
    ExpectTwo(via, "partial refund", On(Book(via, TransferKind::kMove, 1), TransferKind::kReverse, 9, false));
  }
}

TEST_P(RoundTrips, ASettlementTakesTwo) {
  for (uint32_t via = 1; via <= cluster.nodes(); ++via) {
    Transaction payout = Payment(NextId(), seller, clearing, 1'000'000);
    const LogTime until = cluster.Pay(via, NextId(), buyer, seller, 700).committed_at;
    MakeSettlement({.until = until}, &payout.transfers.front());
    ExpectTwo(via, "settlement", [&] { return cluster.Execute(via, {payout}).front().state; });
  }
}

TEST_P(RoundTrips, APaymentFromSourcesTakesTwo) {
  const std::string wallet = AccountOn(ShardId{1}, 1);
  const std::string promo = AccountOn(ShardId{1}, 2);
  for (const std::string& id : {wallet, promo}) {
    cluster.Open(id);
    cluster.Pay(1, NextId(), buyer, id, 500);
  }
  for (uint32_t via = 1; via <= cluster.nodes(); ++via) {
    const SourcedRequest request{Payment(NextId(), "", buyer, 300), {{{promo}, {wallet}}}};
    ExpectTwo(via, "payment from sources", [&] {
      const auto send = [&](auto done) {
        cluster.node(via).DrawFromSources(request, {}, cluster.In(via, absl::Seconds(5)), std::move(done));
      };
      return cluster.Await<FollowUpResult>(send).value().result.state;
    });
  }
}

INSTANTIATE_TEST_SUITE_P(Shards, RoundTrips, testing::Values(1, ShellCluster::kShards));

}  // namespace
}  // namespace paxledger
