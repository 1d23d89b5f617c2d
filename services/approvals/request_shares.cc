#include "services/approvals/request_shares.h"

#include <algorithm>
#include <optional>
#include <set>
#include <vector>

#include "ledger/scaling.h"
#include "txn/orders/order_state.h"
#include "txn/shard/placement.h"
#include "txn/write/follow_up_bodies.h"

namespace paxledger {
namespace {

Amount Limited(const WideAmount& sum) { return std::min(sum, WideAmount(kTransferAmountMax)).low; }
void AddUpTo(Amount amount, Amount* sum) { *sum = std::min(*sum + amount, kTransferAmountMax); }

Amount RefundOf(const Transaction& refund, const std::string& transfer, Amount paid, const FollowUp* before) {
  const auto asked = std::ranges::find_if(refund.transfers,
                                          [&](const Transfer& one) { return FollowedId(one) == transfer; });
  if (asked == refund.transfers.end()) return 0;
  // What is left can grow until it is taken, but only by a refund that is given back, and that one was approved or counted.
  if (before != nullptr && before->status == FollowUpStatus::kReversed) return 0;
  if (asked->amount != 0) return asked->amount;
  return before != nullptr && before->status == FollowUpStatus::kRefunded ? before->remaining : paid;
}

std::set<std::string> LedgersOf(const Transaction& transaction, const Transfer& transfer) {
  return {transaction.ledger, DebitKey(transaction, transfer).ledger,
          CreditKey(transaction, transfer).ledger};
}

void AddShare(const Transaction& transaction, const Transfer& transfer, const std::string& asset, Share share,
              RequestShares* shares) {
  for (const std::string& ledger : LedgersOf(transaction, transfer)) {
    Share& sum = (*shares)[{ledger, asset}];
    AddUpTo(share.paid, &sum.paid);
    AddUpTo(share.asked, &sum.asked);
  }
}

Task<absl::StatusOr<std::string>> AssetOfAccount(NodeClient& node, LedgerKey account, Deadline deadline) {
  const absl::StatusOr<AccountRead> read =
      co_await node.Ask(&LedgerService::ReadAccount, account, ReadMode::kSnapshot, LogTime{}, deadline);
  if (!read.ok()) co_return read.status();
  const std::optional<Account>& found = read->account;
  if (!found.has_value()) co_return absl::NotFoundError("no such account");
  co_return found->spec.asset;
}

/// The most that a request for a whole transaction can move in one asset. What is held counts for a refund too, since it may be captured
/// before the refund runs.
Amount MostOfOrder(const FollowUpRequest& request, const TransferRead& order, const OrderTotals& totals) {
  const bool refunds = request.kind == TransferKind::kReverse;
  const auto open = [refunds](const OrderTotals& of) {
    return Limited(refunds ? of.held + of.returnable : of.held);
  };
  if (request.amount != 0) {
    const OrderTotals& first = order.totals.front();
    const Amount whole = Limited(refunds ? first.held + first.refundable : first.held);
    if (&totals == &first && whole == open(first)) return request.amount;
    const std::optional<std::vector<Amount>> scaled =
        ScaleLegs({{{"", "a"}, {"", "b"}, totals.asset, open(totals)}}, request.amount, whole);
    return scaled.has_value() ? scaled->front() : open(totals);
  }
  const std::vector<FlowLeg> legs = FlowOf(order, std::vector<Amount>(order.transaction.transfers.size()));
  Amount most = 0;
  bool has_others = false;
  for (size_t i = 0; i < legs.size(); ++i) {
    if (legs[i].asset != totals.asset) continue;
    const auto named = request.amounts.find(order.transaction.transfers[i].id);
    has_others = has_others || (named == request.amounts.end() && !request.only_named);
    if (named != request.amounts.end()) AddUpTo(named->second, &most);
  }
  if (has_others) AddUpTo(open(totals), &most);
  return most;
}

RequestShares SharesOfOrder(const FollowUpRequest& request, const TransferRead& order) {
  const std::vector<FlowLeg> legs = FlowOf(order, std::vector<Amount>(order.transaction.transfers.size()));
  RequestShares shares;
  for (const OrderTotals& totals : order.totals) {
    const Share share{Limited(std::max(totals.total, totals.held + totals.captured)),
                      MostOfOrder(request, order, totals)};
    for (size_t i = 0; i < legs.size(); ++i) {
      if (legs[i].asset != totals.asset) continue;
      for (const std::string& ledger : LedgersOf(order.transaction, order.transaction.transfers[i]))
        shares[{ledger, totals.asset}] = share;
    }
  }
  return shares;
}

}  // namespace

Task<absl::StatusOr<RequestShares>> SharesOfFollowUp(NodeClient& node, const FollowUpRequest& request,
                                                     const TransferRead& original, Deadline deadline) {
  const Transaction& payment = original.transaction;
  const bool has_holds = std::ranges::count(payment.transfers, TransferKind::kHold, &Transfer::kind) > 0;
  if (request.needs_derivation() || (request.of_transaction && IsHeldOrCaptured(original))) {
    if (has_holds && original.totals.empty())
      co_return absl::FailedPreconditionError("the captures of the transaction cannot be read yet");
    co_return SharesOfOrder(request, original);
  }
  RequestShares shares;
  const absl::StatusOr<FollowUpBody> body =
      ComposeFollowUp(request, original, RefundDating{}, node.service().shards());
  // Other declines depend on the calendar.
  if (!body.ok() || body->decline.reason == Outcome::kNotPosted ||
      body->decline.reason == Outcome::kNotPending)
    co_return shares;
  for (size_t i = 0; i < payment.transfers.size(); ++i) {
    const Transfer& transfer = payment.transfers[i];
    absl::StatusOr<std::string> asset =
        i < original.result.assets.size() ? original.result.assets[i] : transfer.asset;
    if (asset->empty()) asset = co_await AssetOfAccount(node, DebitKey(payment, transfer), deadline);
    if (!asset.ok()) co_return asset.status();
    const Amount paid = AmountOf(original, i);
    AddShare(payment, transfer, *asset,
             {paid, RefundOf(body->transaction, transfer.id, paid, RowOfTransfer(original, i))}, &shares);
  }
  co_return shares;
}

Task<absl::StatusOr<RequestShares>> SharesOfForce(NodeClient& node, const Transaction& transaction,
                                                  Deadline deadline) {
  RequestShares shares;
  std::map<LedgerKey, const Transfer*>
      funded_by;  // the transfer that brings the asset into an account, which it may open
  for (const Transfer& transfer : transaction.transfers) {
    const auto earlier = funded_by.find(DebitKey(transaction, transfer));
    const Transfer* source =
        transfer.asset.empty() && earlier != funded_by.end() ? earlier->second : &transfer;
    funded_by.emplace(CreditKey(transaction, transfer), source);
    if (!transfer.extras->force) continue;
    absl::StatusOr<std::string> asset = source->asset;
    if (asset->empty()) asset = co_await AssetOfAccount(node, DebitKey(transaction, *source), deadline);
    if (!asset.ok()) co_return asset.status();
    AddShare(transaction, transfer, *asset, {0, transfer.amount}, &shares);
  }
  co_return shares;
}

}  // namespace paxledger
