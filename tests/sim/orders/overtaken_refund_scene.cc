// orders.md rule 4: the interleaving in which a capture would get an earlier time than a refund of the rest that left it out.
#include <optional>
#include <string>
#include <utility>

#include "tests/sim/fleet_scenes.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger::sim {
namespace {

constexpr ShardId kBehind{0};  // has the order
constexpr ShardId kAhead{1};   // has the id of the refund

FollowUpRequest OfOrder(const Transaction& order, TransferKind kind, std::string id) {
  FollowUpRequest request{.ledger = "main",
                          .of = order.id,
                          .kind = kind,
                          .id = std::move(id),
                          .stem = {},
                          .code = {},
                          .reference = {},
                          .metadata = {}};
  request.of_transaction = true;
  request.rest = kind == TransferKind::kReverse;
  request.keeps_rest = kind == TransferKind::kPost;
  request.amount = kind == TransferKind::kPost ? 20 : 0;
  return request;
}

Transaction HoldOrder(ShellCluster& cluster) {
  const std::string buyer = AccountOn(kBehind);
  const std::string shop = AccountOn(kBehind, 1);
  cluster.Fund(buyer, 100);
  cluster.Fund(shop, 0);
  Transaction order = Payment(IdAt(kBehind, "order"), buyer, shop, 50);
  order.transfers.push_back(order.transfers.front());
  for (size_t i = 0; i < order.transfers.size(); ++i) {
    order.transfers[i].id = absl::StrCat(order.id, "~", i);
    order.transfers[i].kind = TransferKind::kHold;
    order.transfers[i].extras.Edit().as_one = true;
  }
  Check(cluster.Execute(1, {order}).front().state == TransactionState::kCommitted, "the order is held");
  return order;
}

TransactionResult Capture(ShellCluster& cluster, const Transaction& order, const char* id) {
  const absl::StatusOr<FollowUpResult> done =
      cluster.FollowUp(1, OfOrder(order, TransferKind::kPost, IdAt(kBehind, id)));
  Check(done.ok() && done->result.state == TransactionState::kCommitted, "a part is captured");
  return done->result;
}

}  // namespace

void PlayOvertakenRefund(uint64_t seed) {
  ShellCluster cluster(seed, 1, ShellCluster::Founders::kAll, ShellCluster::kShards, {}, kLevelMax);
  const Transaction order = HoldOrder(cluster);
  Capture(cluster, order, "first");
  Check(cluster.RunUntil([&] { return cluster.Settled(); }), "nothing is in doubt");
  HandTo(cluster, {kAhead}, CloseCommand{LogTime{cluster.clock(1).WallMicros() + 2'000'000}});

  // The refund's coordinator stops before it can raise the clock of the order's shard.
  std::optional<absl::StatusOr<FollowUpResult>> refund;
  cluster.node(3).ExecuteFollowUp(OfOrder(order, TransferKind::kReverse, IdAt(kAhead, "refund")), LogTime{},
                                  cluster.In(3, absl::Seconds(10)),
                                  [&](absl::StatusOr<FollowUpResult> done) { refund = std::move(done); });
  Check(cluster.RunUntil([&] { return cluster.MachineOf(kBehind).in_doubt() > 0; }),
        "the refund is prepared");
  cluster.Pause(3);
  const TransactionResult second = Capture(cluster, order, "second");
  cluster.Resume(3);
  Check(cluster.RunUntil([&] { return refund.has_value(); }), "the refund ends");

  const FollowUpResult booked = refund.value_or(absl::UnknownError("none")).value_or(FollowUpResult{});
  Check(booked.result.state == TransactionState::kCommitted, "the refund is booked");
  Amount refunded = 0;
  for (const Transfer& leg : booked.transaction.transfers) refunded += leg.amount;
  Check(refunded == (second.committed_at < booked.result.committed_at ? 40 : 20),
        "a refund acts on what is left at its commit");
}

}  // namespace paxledger::sim
