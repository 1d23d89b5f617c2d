#include "ledger/payments/plan.h"

#include <algorithm>
#include <string>

#include "absl/strings/str_cat.h"
#include "ledger/encoding.h"
#include "ledger/limits.h"
#include "ledger/payments/holds/hold_expander.h"
#include "ledger/payments/refunds/refund_expander.h"

namespace paxledger {
namespace {

bool IsDerived(const FollowUpRequest& request, const TransferRead& target) {
  if (request.needs_derivation()) return true;
  if (!request.of_transaction || !IsActive(Feature::kOrders, request.level)) return false;
  const std::vector<Transfer>& legs = target.transaction.transfers;
  if (std::ranges::any_of(legs, [](const Transfer& leg) { return !leg.extras->name.empty(); })) return true;
  // Before level 13, a retry can reach a node that refunds posted legs without a derivation. No node can do that with a leg of 0.
  return IsHeldOrCaptured(target) ||
         (legs.size() > 1 && (IsActive(Feature::kOrderTerms, request.level) ||
                              std::ranges::count(legs, 0U, &Transfer::amount) != 0));
}

}  // namespace

absl::Status CheckDecided(const TransferRead& original) {
  if (original.result.state == TransactionState::kInDoubt)
    return absl::UnavailableError("the outcome of the transfer is not known yet");
  // Its id is free for another attempt, so no refusal could stand.
  if (original.result.state == TransactionState::kContended)
    return absl::NotFoundError("the transfer was aborted and had no effect");
  if (original.result.state == TransactionState::kCancelled)
    return absl::NotFoundError("the id was cancelled, so no transfer is booked under it");
  return absl::OkStatus();
}

absl::Status CheckReadable(const TransferRead& order) {
  if (absl::Status decided = CheckDecided(order); !decided.ok()) return decided;
  if (order.transaction.transfers.empty()) return absl::NotFoundError("the transaction has no transfers");
  const std::vector<FlowLeg> flow = FlowOf(order, std::vector<Amount>(order.transaction.transfers.size()));
  if (order.result.state == TransactionState::kCommitted &&
      std::ranges::any_of(flow, &std::string::empty, &FlowLeg::asset))
    return absl::UnavailableError("the assets of the transaction could not be read");
  return absl::OkStatus();
}

BodyForm FormOf(const FollowUpRequest& request, const TransferRead& order) {
  return IsDerived(request, order) ? BodyForm::kDerived : BodyForm::kStated;
}

absl::StatusOr<Expansion> Plan(const OrderState& state, const FollowUpRequest& request, BodyForm form,
                               ShardOf shard_of) {
  const auto expand = request.kind == TransferKind::kReverse ? ExpandRefund : ExpandHoldChange;
  absl::StatusOr<Expansion> body = form == BodyForm::kDerived
                                       ? expand(request, state, shard_of)
                                       : ComposeFollowUp(request, state.order, state.dating, shard_of);
  if (!body.ok() || (form == BodyForm::kStated && !request.of_transaction)) return body;
  if (absl::Status fits = CheckSize(body->transaction, request.level); !fits.ok()) return fits;
  return body;
}

absl::Status CheckSize(const Transaction& follow_up, uint32_t level) {
  const bool is_of_order = !follow_up.derived->order.empty() && IsActive(Feature::kTenants, level);
  const size_t transfers_max =
      is_of_order ? limits::kDerivedTransfersMax : limits::kTransfersPerTransactionMax;
  const bool refunds = follow_up.derived->action == TransferKind::kReverse;
  const char* advice =
      refunds ? "refund a smaller amount first, or refund each capture by its own id" : "split it";
  if (follow_up.transfers.size() > transfers_max)
    return InvalidField("transfers",
                        absl::StrCat("the request would book ", follow_up.transfers.size(),
                                     " transfers, which is more than ", transfers_max, ": ", advice));
  std::string bytes;
  ByteWriter out(&bytes);
  WriteTransaction(out, follow_up);
  if (bytes.size() <= (is_of_order ? limits::kDerivedBytesMax : limits::kTransactionBytesMax))
    return absl::OkStatus();
  const auto has_notes = [](const Transfer& leg) { return !leg.reference.empty() || !leg.metadata.empty(); };
  if (std::ranges::any_of(follow_up.transfers, has_notes))
    advice = "each leg repeats the reference and metadata, so shorten them";
  return InvalidField("transfers", absl::StrCat("the request is too large for one transaction: ", advice));
}

}  // namespace paxledger
