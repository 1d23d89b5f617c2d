#include "txn/orders/hold_batch.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "base/async/join.h"
#include "ledger/payments/order_terms.h"
#include "ledger/payments/plan.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

absl::StatusOr<Expansion> ComposeItem(const FollowUpRequest& item, const absl::StatusOr<TransferRead>& hold,
                                      uint32_t shards) {
  if (!hold.ok()) return hold.status();
  if (absl::Status decided = CheckDecided(*hold); !decided.ok()) return decided;
  return ComposeFollowUp(item, *hold, RefundDating{}, ShardsOfAccounts(shards));
}

bool HasSeveralLegs(const Transaction& order, uint32_t level) {
  if (IsDeclared(order)) return true;
  if (order.transfers.size() > 1) return IsActive(Feature::kOrders, level);
  return IsActive(Feature::kOrderTerms, level) && HasSources(order) && !TermsOfOrder(order).standby.empty();
}

bool CrossesLedgers(const Transaction& transaction) {
  return std::ranges::any_of(transaction.transfers, [](const Transfer& leg) {
    return !leg.debit_ledger.empty() || !leg.credit_ledger.empty();
  });
}

}  // namespace

Task<absl::StatusOr<HoldBatchResult>> HoldBatch::Run(HoldBatchRequest request, LogTime after,
                                                     Deadline deadline) {
  std::vector<LedgerKey> keys;
  for (FollowUpRequest& item : request.items) {
    item.ledger = request.ledger;
    item.level = node_.level();
    item.timers_paused = node_.timers_paused();
    keys.push_back({request.ledger, std::string(TransactionPart(item.of))});
  }
  HoldBatchResult batch;
  batch.items.resize(keys.size());
  std::vector<size_t> sent;
  std::vector<size_t> alone;  // a batch cannot carry a decline, date a refund, or expand an order
  const auto compose = [&](size_t i, const absl::StatusOr<TransferRead>& hold) {
    FollowUpRequest& item = request.items[i];
    item.of_transaction = hold.ok() && item.of == keys[i].id && HasSeveralLegs(hold->transaction, item.level);
    const bool is_order = item.of_transaction || (hold.ok() && HasSources(hold->transaction));
    absl::StatusOr<Expansion> body = is_order ? Expansion{} : ComposeItem(item, hold, node_.shards());
    if (body.ok() && request.own_ledger_only && CrossesLedgers(hold->transaction))
      body = absl::PermissionDeniedError("the hold has an account in another ledger");
    if (!body.ok()) {
      batch.items[i] = body.status();
    } else if (is_order || body->decline.any() || CapturesRefund(item, hold->transaction)) {
      alone.push_back(i);
    } else {
      after = std::max(after, body->after);
      sent.push_back(i);
      batch.items[i] = FollowUpResult{std::move(body->transaction), {}};
    }
  };
  co_await reader_.ForEach(keys, deadline, compose);
  std::ranges::sort(sent);
  std::ranges::sort(alone);
  std::vector<Transaction> transactions;
  transactions.reserve(sent.size());
  for (const size_t i : sent) transactions.push_back(batch.items[i]->transaction);
  const Completion<std::vector<TransactionResult>> done(*node_.ports().executor);
  coordinator_.Execute(std::move(transactions), after, deadline,
                       [done](std::vector<TransactionResult> results) { done.Set(std::move(results)); });
  std::vector<TransactionResult> results = co_await done;
  for (size_t k = 0; k < sent.size(); ++k) batch.items[sent[k]]->result = std::move(results[k]);
  for (size_t first = 0; first < alone.size(); first += limits::kBegunPerTurn) {
    JoinAll all(node_.tasks(), *node_.ports().executor);
    for (size_t k = first; k < std::min(alone.size(), first + limits::kBegunPerTurn); ++k)
      all.Spawn(RunAlone(request.items[alone[k]], after, deadline, &batch.items[alone[k]]));
    const absl::Status ended = co_await all.Done();
    (void)ended;  // each item has its own status
  }
  co_return batch;
}

Task<absl::Status> HoldBatch::RunAlone(FollowUpRequest item, LogTime after, Deadline deadline,
                                       absl::StatusOr<FollowUpResult>* result) {
  *result = co_await orders_.Run(item, Effect::kReal, after, deadline);
  if (!item.of_transaction || !result->ok() || (*result)->result.state != TransactionState::kConflict)
    co_return absl::OkStatus();
  // Before level 13, the item named the only booked leg, and the id may belong to that request.
  item.of_transaction = false;
  absl::StatusOr<FollowUpResult> of_leg =
      co_await orders_.Run(std::move(item), Effect::kReal, after, deadline);
  if (!absl::IsNotFound(of_leg.status())) *result = std::move(of_leg);
  co_return absl::OkStatus();
}

}  // namespace paxledger
