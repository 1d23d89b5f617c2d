#include "txn/orders/hold_expirer.h"

#include <algorithm>
#include <utility>

#include "base/mark.h"
#include "txn/shard/placement.h"

namespace paxledger {

namespace {

constexpr int64_t kExpiryTimeUs = 5'000'000;

}  // namespace

HoldExpirer::HoldExpirer(NodeContext& node, Settler& settler, Coordinator& coordinator, OrderWriter& orders)
    : node_(node),
      settler_(settler),
      coordinator_(coordinator),
      orders_(orders),
      expired_(node.counter("paxledger_holds_expired_total")),
      open_(node.ports().metrics->gauge("paxledger_holds_open")),
      overdue_seconds_(node.ports().metrics->gauge("paxledger_holds_overdue_seconds")) {}

void HoldExpirer::Look() {
  const LogTime now{node_.wall_us()};
  LogTime oldest = now;
  size_t open = 0;
  for (const ShardId shard : node_.HostedShards()) {
    const HoldIndex& holds = node_.machine(shard).holds();
    open += node_.machine(shard).open_holds();
    const std::optional<DueQueue::Head> head = holds.expiries().FindHead(now);
    if (head.has_value()) oldest = std::min(oldest, head->due_at);
    if (!MayWork(shard)) continue;
    Send(shard, holds.TakeUrgent());
    Work& work = work_[shard];
    if (work.scan.ShouldStart(head, node_.now_us(), settler_.StaggerMicros(shard)) &&
        !std::exchange(work.running, true))
      node_.tasks().Spawn(Run(shard));
  }
  open_.Set(static_cast<int64_t>(open));
  overdue_seconds_.Set((now.value - oldest.value) / 1'000'000);
}

Task<void> HoldExpirer::Run(ShardId shard) {
  constexpr size_t kHoldsPerTurn = 512;  // more than clients can begin in a turn
  constexpr size_t kHoldsInFlightMax = 8192;
  constexpr size_t kOrdersInFlightMax = 512;
  Work& work = work_[shard];
  // Without a majority every expiry would fail at once, and be read again.
  while (MayWork(shard) && node_.replica().HearsMajority(shard)) {
    if (holds_in_flight_.size() >= kHoldsInFlightMax || orders_in_flight_.size() >= kOrdersInFlightMax) {
      co_await SleepFor(*node_.ports().executor, absl::Milliseconds(2));
      continue;
    }
    const std::vector<std::string> due = work.scan.Next(
        node_.machine(shard).holds().expiries(), LogTime{node_.wall_us()}, node_.now_us(), kHoldsPerTurn);
    Send(shard, due);
    if (due.size() < kHoldsPerTurn) break;
    co_await LetOthersRun(*node_.ports().executor);
  }
  work.running = false;
}

void HoldExpirer::Send(ShardId shard, const std::vector<std::string>& holds) {
  std::vector<Transaction> expiries;
  std::vector<LedgerKey> sent;
  for (auto& [hold, row] : node_.machine(shard).FollowUpsOf(holds)) {
    if (row.as_one) {
      LedgerKey order{hold.ledger, std::string(TransactionPart(hold.id))};
      if (orders_in_flight_.insert(order).second) node_.tasks().Spawn(ExpireOrder(std::move(order)));
    } else if (holds_in_flight_.insert(hold).second) {
      Mark("txn.hold_expired");
      expiries.push_back(ExpiryOf(hold, row, ShardsOfAccounts(node_.shards())));
      sent.push_back(std::move(hold));
    }
  }
  if (expiries.empty()) return;
  coordinator_.Execute(std::move(expiries), LogTime{}, Deadline{node_.now_us() + kExpiryTimeUs},
                       [this, keys = std::move(sent)](const std::vector<TransactionResult>& results) {
                         for (const LedgerKey& hold : keys) holds_in_flight_.erase(hold);
                         for (const TransactionResult& result : results) {
                           if (result.state == TransactionState::kCommitted && !result.replayed)
                             expired_.Add();
                         }
                       });
}

Task<void> HoldExpirer::ExpireOrder(LedgerKey order) {
  const absl::StatusOr<FollowUpResult> done =
      co_await orders_.Expire(order, Deadline{node_.now_us() + kExpiryTimeUs});
  if (done.ok() && done->result.state == TransactionState::kCommitted && !done->result.replayed)
    expired_.Add(done->transaction.transfers.size());
  orders_in_flight_.erase(order);
}

}  // namespace paxledger
