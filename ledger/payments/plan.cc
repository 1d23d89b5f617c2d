#include "ledger/payments/plan.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/planted.h"
#include "ledger/encoding.h"
#include "ledger/limits.h"
#include "ledger/payments/holds/hold_expander.h"
#include "ledger/payments/order_expander.h"
#include "ledger/payments/payout_leg.h"
#include "ledger/payments/refunds/capture_parts.h"
#include "ledger/payments/refunds/order_limit.h"
#include "ledger/payments/refunds/refund_expander.h"
#include "ledger/payments/stored_request.h"

namespace paxledger {
namespace {

bool IsDerived(const FollowUpRequest& request, const TransferRead& target) {
  if (request.needs_derivation()) return true;
  if (!request.of_transaction || !IsActive(Feature::kOrders, request.level)) return false;
  const std::vector<Transfer>& legs = target.transaction.transfers;
  if (IsDeclared(target.transaction)) return true;
  if (std::ranges::any_of(legs, [](const Transfer& leg) { return !leg.extras->name.empty(); })) return true;
  // Before level 13, a retry can reach a node that refunds posted legs without a derivation. No node can do that with a leg of 0.
  return IsHeldOrCaptured(target) ||
         (legs.size() > 1 && (IsActive(Feature::kOrderTerms, request.level) ||
                              std::ranges::count(legs, 0U, &Transfer::amount) != 0));
}

bool HasCapture(const Transaction& transaction) {
  return TypeOfTransaction(transaction.transfers) == TransferType::kCapture;
}

absl::Status SendToOrder(std::string_view id) {
  return absl::AlreadyExistsError(
      absl::StrCat("the order declares its customer, so it changes only as a whole; this request changed "
                   "nothing. Send it to /transactions/",
                   ToAbsl(id)));
}

/// A request chooses the items, and `transfers` leaves the others alone. A refund has no items, so what follows it is only scaled.
absl::StatusOr<FollowUpRequest> RequestOnDeclared(const Transaction& order, FollowUpRequest request) {
  if (request.kind == TransferKind::kReverse && HasCapture(order)) return SendToOrder(order.derived->order);
  if (request.recorded) return request;
  if (!HasSources(order)) {
    const char* field = !request.only.empty() ? "only" : (!request.keep.empty() ? "keep" : "transfers");
    if (request.only.empty() && request.keep.empty() && request.amounts.empty()) return request;
    return InvalidField(
        field, "cannot be used on a refund of a declared order: give an amount, or act on the whole refund");
  }
  bool lists_item = !request.only.empty();
  const OrderTerms terms = request.amounts.empty() ? OrderTerms{} : TermsOfOrder(order);
  for (const OrderTerms::Line& line : terms.lines) {
    const auto is_listed = [&](size_t leg) {
      return request.amounts.contains(leg < terms.booked ? order.transfers[leg].id
                                                         : terms.standby[leg - terms.booked].id);
    };
    if (!line.rule.has_value() &&
        (request.amounts.contains(line.name) || std::ranges::any_of(line.legs, is_listed)))
      lists_item = true;
  }
  request.takes_others = request.takes_others && lists_item && request.only.empty();
  if (request.kind == TransferKind::kPost && lists_item) request.only_named = !request.takes_others;
  return request;
}

/// A refund of one capture must not repeat what the refunds of the others have done.
absl::Status CheckRefundOfCapture(const OrderState& state, const FollowUpRequest& request,
                                  const Transaction& body) {
  if (request.kind != TransferKind::kReverse || !request.amounts.empty()) return absl::OkStatus();
  const std::set<LedgerKey> unbalanced = UnbalancedAccounts(state, body);
  if (unbalanced.empty()) return absl::OkStatus();
  if (state.first_order == nullptr) return state.first_order_unread;
  return CheckRefundableAlone(state.order.transaction.id, unbalanced, *state.first_order);
}

/// The shards are in the digest, so they must not depend on whether the limit is near.
void GuardFirstOrder(const OrderState& state, const FollowUpRequest& request, ShardOf shard_of,
                     Expansion* body) {
  const OrderState* order = state.FirstOrder();
  if (order == nullptr || !IsActive(Feature::kDeclaredOrders, request.level) ||
      IsDeclared(body->transaction) || Bug("order.limit_not_guarded"))
    return;
  Derivation& derived = body->transaction.derived.Edit();
  AddShardsOf(order->order.transaction, shard_of, &derived.shards);
  if (!body->decline.any() && !request.over_refund && IsLimitNear(*order))
    GuardOrderLimit(*order, shard_of, &derived);
}

}  // namespace

absl::StatusOr<FollowUpRequest> RequestOn(const TransferRead& order, FollowUpRequest request) {
  const Transaction& target = order.transaction;
  const bool is_booked = order.result.state == TransactionState::kCommitted;
  const bool is_own_id = is_booked && request.of == target.id;
  if (is_own_id && target.transfers.size() > 1 && PayoutLegOf(target).has_value())
    request.of_transaction = true;
  if (!is_booked || !IsDeclared(target)) {
    request.takes_others = false;
    if (request.only.empty() || !is_booked) return request;
    return InvalidField("only",
                        "needs an order that was created with the field customer: give each leg's amount in "
                        "transfers instead");
  }
  if (!request.of_transaction) {
    const OrderTerms terms = TermsOfOrder(target);
    const auto names = [&request](const std::vector<Transfer>& legs) {
      return std::ranges::count(legs, request.of, &Transfer::id) != 0;
    };
    if (!names(target.transfers) && !names(terms.standby)) return request;  // there is no such transfer
    if (target.transfers.size() + terms.standby.size() > 1)
      return SendToOrder(HasCapture(target) ? target.derived->order : target.id);
    request.of_transaction = true;
  }
  return RequestOnDeclared(target, std::move(request));
}

bool NeedsFirstOrder(const FollowUpRequest& request, const TransferRead& order) {
  const Transaction& target = order.transaction;
  if (order.result.state != TransactionState::kCommitted || FollowedTransaction(target).empty() ||
      TypeOfTransaction(target.transfers) == TransferType::kRefundReversal)
    return false;
  if (IsDeclared(target)) return request.amount != 0;
  if (!IsActive(Feature::kRefundOptions, request.level))
    return request.kind == TransferKind::kReverse && request.of_transaction && target.derived.any() &&
           HasCapture(target);
  return request.kind == TransferKind::kReverse ||
         (CapturesRefund(request, target) && !request.amounts.empty());
}

bool NeedsRowsOf(const TransferRead& first_order, const FollowUpRequest& request, const TransferRead& order) {
  const Transaction& target = order.transaction;
  if (FollowedTransaction(target).empty()) {
    const bool has_limit = target.transfers.size() > 1 && IsActive(Feature::kRefundOptions, request.level);
    return request.kind == TransferKind::kReverse && has_limit;
  }
  return IsDeclared(target) || HasCapture(target) || !request.keep.empty() ||
         HasShareThatPaysPayer(first_order);
}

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

bool NeedsGuards(const OrderState& state, const FollowUpRequest& request) {
  const OrderState* order = state.FirstOrder();
  return request.kind == TransferKind::kReverse && IsActive(Feature::kDeclaredOrders, request.level) &&
         !request.recorded && order != nullptr &&
         (order != &state || NeedsRowsOf(state.order, request, state.order)) && IsLimitNear(*order);
}

Derivation DescribeRequest(const FollowUpRequest& request, const TransferRead& order) {
  if (request.of_transaction) return {request.kind, request.of, RequestText(request), {}};
  // The request on the whole transaction that does the same, which `backup resend` can send.
  FollowUpRequest whole = request;
  whole.amount = 0;
  whole.recorded = false;
  whole.only_named = !request.rest;
  for (size_t i = 0; i < order.transaction.transfers.size(); ++i) {
    const Transfer& leg = order.transaction.transfers[i];
    if (IsStandby(leg) || (leg.id == request.of) == request.rest) continue;
    whole.amounts[leg.id] = request.rest ? 0 : (request.amount != 0 ? request.amount : AmountOf(order, i));
  }
  return {request.kind, order.transaction.id, RequestText(whole), {}};
}

absl::StatusOr<Expansion> Plan(const OrderState& state, const FollowUpRequest& request, BodyForm form,
                               ShardOf shard_of) {
  const auto expand = request.kind == TransferKind::kReverse ? ExpandRefund : ExpandHoldChange;
  absl::StatusOr<Expansion> body = form == BodyForm::kDerived
                                       ? expand(request, state, shard_of)
                                       : ComposeFollowUp(request, state.order, state.dating, shard_of);
  if (!body.ok()) return body;
  if (form == BodyForm::kGuarded) body->transaction.derived = Boxed(DescribeRequest(request, state.order));
  const bool concerns_limit = request.kind == TransferKind::kReverse || state.first_order != nullptr;
  if (form == BodyForm::kGuarded || (form == BodyForm::kDerived && state.first_order != nullptr))
    GuardFirstOrder(state, request, shard_of, &*body);
  absl::Status fits;
  if (form != BodyForm::kStated || request.of_transaction) fits = CheckSize(body->transaction, request.level);
  if (fits.ok() && !body->decline.any() && form == BodyForm::kDerived)
    fits = CheckRefundOfCapture(state, request, body->transaction);
  if (fits.ok() && !body->decline.any() && concerns_limit)
    fits = CheckOrderLimit(state, request, body->transaction);
  if (!fits.ok()) return fits;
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
