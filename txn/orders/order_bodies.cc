#include "txn/orders/order_bodies.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "base/json/canonical_json.h"
#include "base/planted.h"
#include "ledger/encoding.h"
#include "ledger/request_fields.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

Amount Capped(const WideAmount& sum) { return std::min(sum, WideAmount(kTransferAmountMax)).low; }

Amount SumOf(const std::vector<LegPayment>& payments, Amount LegPayment::* figure) {
  Amount sum = 0;
  for (const LegPayment& payment : payments) sum += payment.*figure;
  return sum;
}

/// The legs in the order of their refunds, so that an account has the money back before it passes it on. That is the reverse order, unless
/// they were held as one: such legs need not have been listed in the order of the flow.
std::vector<size_t> RefundSequence(const Transaction& order) {
  const std::vector<Transfer>& legs = order.transfers;
  std::map<LedgerKey, size_t> awaited;                 // by account: refunds that it has yet to receive
  std::vector<std::pair<size_t, const size_t*>> left;  // each leg, and what the payer of its refund awaits
  for (size_t i = legs.size(); i-- > 0;) {
    ++awaited[DebitKey(order, legs[i])];
    left.emplace_back(i, &awaited[CreditKey(order, legs[i])]);
  }
  std::vector<size_t> sequence;
  while (!left.empty()) {
    auto next = std::ranges::find_if(
        left, [&](const auto& leg) { return !legs.front().extras->as_one || *leg.second == 0; });
    if (next == left.end()) next = left.begin();  // a cycle
    --awaited[DebitKey(order, legs[next->first])];
    sequence.push_back(next->first);
    left.erase(next);
  }
  return sequence;
}

class OrderExpander {
 public:
  OrderExpander(const FollowUpRequest& request, const OrderState& state, const RefundDating& dating,
                uint32_t shards)
      : request_(request),
        state_(state),
        order_(state.order),
        legs_(order_.transaction.transfers),
        dating_(dating),
        shards_(shards),
        of_leg_(request) {
    of_leg_.amounts.clear();
    of_leg_.rest = false;
    of_leg_.expected.reset();
    body_.transaction = {request.ledger, request.id, {}};
    derived_.action = request.kind;
    derived_.order = order_.transaction.id;
    derived_.request = RequestText(request);
    std::set<ShardId> touched;
    for (const Transfer& leg : legs_) {
      for (const LedgerKey& account : {DebitKey(order_.transaction, leg), CreditKey(order_.transaction, leg)})
        touched.insert(ShardOfAccount(account.ledger, account.id, shards));
    }
    derived_.shards.assign(touched.begin(), touched.end());
  }

  absl::StatusOr<Expansion> Run() {
    if (absl::Status fits = CheckRequest(); !fits.ok()) return fits;
    absl::Status expanded = request_.kind == TransferKind::kReverse ? Refund() : ChangeHolds();
    if (!expanded.ok()) return expanded;
    NumberTransfers(request_.pending && !body_.decline.any() ? HeldAs::kOne : HeldAs::kTheyAre,
                    &body_.transaction);
    body_.transaction.derived = Boxed(std::move(derived_));
    return Expansion{std::move(body_.transaction), body_.decline, body_.after};
  }

 private:
  absl::Status CheckRequest() const {
    std::set<std::string_view> ids;
    for (const Transfer& leg : legs_) {
      ids.insert(leg.id);
      if (absl::Status fits = CheckFields(request_, leg); !fits.ok()) return fits;
    }
    for (const auto& [id, amount] : request_.amounts) {
      if (!ids.contains(id))
        return InvalidField("transfers", "lists " + id + ", which is not a leg of the transaction");
    }
    // The legs of a refund are in reverse order, so its first asset is not the one in which its own amount was given.
    const bool is_refund =
        legs_.front().kind == TransferKind::kReverse || !legs_.front().extras->payment.empty();
    if (request_.amount != 0 && is_refund && order_.result.state == TransactionState::kCommitted) {
      const std::vector<FlowLeg> flow = FlowOf(order_, std::vector<Amount>(legs_.size()));
      if (std::ranges::count(flow, flow.front().asset, &FlowLeg::asset) != std::ssize(flow))
        return InvalidField("amount",
                            "is ambiguous for a refund with several assets: leave it out, or give each leg's "
                            "amount in transfers");
    }
    return absl::OkStatus();
  }

  void AddGuard(const TransferRead& read, size_t number) {
    const Transfer& transfer = read.transaction.transfers[number];
    const LedgerKey debit = DebitKey(read.transaction, transfer);
    Guard guard{Guard::Of::kTransfer, ShardOfAccount(debit.ledger, debit.id, shards_), transfer.id, 0, 0, 0};
    if (const FollowUp* row = RowOfTransfer(read, number)) {
      guard.status = static_cast<uint8_t>(row->status);
      guard.left = row->remaining;
      guard.used = row->posted;
    }
    derived_.guards.push_back(std::move(guard));
  }

  /// Appends one transfer that follows up a transfer of `read`.
  void Append(TransferKind kind, const TransferRead& read, size_t number, Amount amount) {
    of_leg_.kind = kind;
    of_leg_.amount = amount;
    of_leg_.keeps_rest = request_.keeps_rest && amount != 0;
    AppendFollowUp(of_leg_, read, number, dating_, &body_);
  }

  /// Makes the body one transfer that stands for the request, and is declined.
  absl::Status Declined(Outcome reason, const TransferRead& read, size_t number) {
    Append(request_.kind, read, number, request_.amount);
    if (!body_.decline.any()) body_.decline = {reason, 0};
    return absl::OkStatus();
  }

  Payers PayersIn(const std::vector<FlowLeg>& flow) const {
    return refunded_to_.has_value() ? *refunded_to_ : PayersOf(flow);
  }

  /// The total of these amounts in the order's first asset.
  WideAmount Total(const std::vector<Amount>& amounts) const {
    const std::vector<FlowLeg> flow = FlowOf(order_, amounts);
    return TotalOf(flow, flow.front().asset, PayersIn(flow));
  }

  /// What the request asks of each leg. `left` is what can be taken, and `full` what a leg gets that the request does not name.
  absl::StatusOr<std::vector<Amount>> Asked(const std::vector<Amount>& left, std::vector<Amount> full) const {
    if (request_.amount != 0) {
      const WideAmount whole = Total(left);
      const std::vector<FlowLeg> flow = FlowOf(order_, left);
      std::optional<std::vector<Amount>> scaled =
          whole.high == 0 ? ScaleLegs(flow, request_.amount, whole.low, PayersIn(flow)) : std::nullopt;
      if (scaled.has_value()) return *std::move(scaled);
      return InvalidField(
          "amount", "cannot scale this transaction, because its total is 0 or the amounts are too large");
    }
    for (size_t i = 0; i < legs_.size(); ++i) {
      const auto named = request_.amounts.find(legs_[i].id);
      if (named != request_.amounts.end() || request_.only_named)
        full[i] = named == request_.amounts.end() ? 0 : named->second;
    }
    return full;
  }

  absl::Status ChangeHolds() {
    std::vector<Amount> first(legs_.size());
    std::vector<Amount> held(legs_.size());
    std::optional<size_t> any_hold;
    for (size_t i = 0; i < legs_.size() && order_.result.state == TransactionState::kCommitted; ++i) {
      const FollowUp* row = RowOfTransfer(order_, i);
      if (legs_[i].kind != TransferKind::kHold) continue;
      if (row == nullptr)
        return absl::UnavailableError("the state of the transaction's holds is not known yet");
      AddGuard(order_, i);
      first[i] = row->held;
      held[i] = row->remaining;
      if (!any_hold.has_value() || (held[*any_hold] == 0 && held[i] != 0)) any_hold = i;
    }
    if (!any_hold.has_value()) return Declined(Outcome::kNotPending, order_, 0);
    derived_.total = Capped(Total(first));
    derived_.left = Capped(Total(held));
    if (const std::optional<size_t> expired = ExpiredLeg(); expired.has_value())
      return Declined(Outcome::kPendingExpired, order_, *expired);
    if (held[*any_hold] == 0) {
      const bool expired = RowOfTransfer(order_, *any_hold)->status == FollowUpStatus::kExpired;
      return Declined(expired ? Outcome::kPendingExpired : Outcome::kAlreadyResolved, order_, *any_hold);
    }
    if (request_.expected.has_value() && WideAmount(*request_.expected) != Total(held))
      return Declined(Outcome::kUnexpectedAmount, order_, *any_hold);
    const bool captures = request_.kind == TransferKind::kPost;
    if (captures && !request_.over_capture && WideAmount(request_.amount) > Total(held))
      return Declined(Outcome::kAmountExceedsPending, order_, *any_hold);
    const absl::StatusOr<std::vector<Amount>> asked = Asked(held, held);
    if (!asked.ok()) return asked.status();
    if (captures && std::ranges::all_of(*asked, [](Amount amount) { return amount == 0; }))
      return InvalidField("transfers", "leaves nothing to capture: void the transaction instead");
    for (size_t i = 0; i < legs_.size(); ++i) ChangeHold(i, held[i], (*asked)[i]);
    return absl::OkStatus();
  }

  /// A leg that was held on its own and has expired. Capturing the others would pay the seller and lose the fee.
  std::optional<size_t> ExpiredLeg() const {
    if (request_.kind != TransferKind::kPost && request_.kind != TransferKind::kAdjust) return std::nullopt;
    for (size_t i = 0; i < legs_.size(); ++i) {
      const FollowUp* row = RowOfTransfer(order_, i);
      const auto named = request_.amounts.find(legs_[i].id);
      const bool left_out = named == request_.amounts.end() ? request_.only_named : named->second == 0;
      if (row != nullptr && row->status == FollowUpStatus::kExpired && !left_out) return i;
    }
    return std::nullopt;
  }

  void ChangeHold(size_t i, Amount held, Amount asked) {
    const TransferKind kind = request_.kind;
    if (held == 0 && asked == 0) return;
    if (kind == TransferKind::kVoid || kind == TransferKind::kExpire) return Append(kind, order_, i, 0);
    if (asked != 0)
      return Append(kind, order_, i, kind == TransferKind::kAdjust && request_.amount == 0 ? 0 : asked);
    if (!request_.keeps_rest) Append(TransferKind::kVoid, order_, i, 0);
  }

  absl::Status Refund() {
    const std::vector<std::vector<LegPayment>> payments = PaymentsOf(state_);
    std::vector<Amount> paid;
    std::vector<Amount> left;
    const LegPayment* any = nullptr;
    for (size_t i = 0; i < legs_.size(); ++i) {
      if (legs_[i].kind == TransferKind::kHold && order_.result.state == TransactionState::kCommitted)
        AddGuard(order_, i);
      for (const LegPayment& payment : payments[i]) {
        AddGuard(*payment.read, payment.number);
        if (any == nullptr) any = &payment;
      }
      paid.push_back(SumOf(payments[i], &LegPayment::paid));
      left.push_back(SumOf(payments[i], &LegPayment::refundable));
    }
    if (any == nullptr) return Declined(Outcome::kNotPosted, order_, 0);
    refunded_to_ = PayersOf(FlowOf(order_, paid));
    derived_.total = Capped(Total(paid));
    derived_.left = Capped(Total(left));
    if (request_.amount == 0 && std::ranges::all_of(left, [](Amount amount) { return amount == 0; }))
      return Declined(Outcome::kAlreadyReversed, *any->read, any->number);
    if (WideAmount(request_.amount) > Total(left) && (derived_.left == 0 || !Bug("order.refund_beyond_rest")))
      return Declined(Outcome::kRefundExceedsPayment, *any->read, any->number);
    const absl::StatusOr<std::vector<Amount>> asked = Asked(left, request_.rest ? left : paid);
    if (!asked.ok()) return asked.status();
    for (size_t i = 0; i < legs_.size(); ++i) {
      // A shard would decline this too, but with the figures of only one capture.
      if (payments[i].size() < 2 || request_.amount != 0 || (*asked)[i] <= left[i]) continue;
      derived_.total = Capped(paid[i]);
      derived_.left = Capped(left[i]);
      return Declined(left[i] == 0 ? Outcome::kAlreadyReversed : Outcome::kRefundExceedsPayment,
                      *payments[i].back().read, payments[i].back().number);
    }
    for (const size_t i : RefundSequence(order_.transaction)) RefundLeg(i, payments[i], (*asked)[i]);
    return body_.transaction.transfers.empty() ? InvalidField("transfers", "leaves nothing to refund")
                                               : absl::OkStatus();
  }

  /// Takes from the oldest payments first. The newest gets what they cannot give, and its shard declines that with the figures.
  void RefundLeg(size_t i, const std::vector<LegPayment>& payments, Amount amount) {
    if (payments.empty() && amount != 0) return Append(TransferKind::kReverse, order_, i, amount);
    for (const LegPayment& payment : payments) {
      const Amount part = &payment == &payments.back() ? amount : std::min(amount, payment.refundable);
      if (part != 0) Append(TransferKind::kReverse, *payment.read, payment.number, part);
      amount -= part;
    }
  }

  const FollowUpRequest& request_;
  const OrderState& state_;
  const TransferRead& order_;
  const std::vector<Transfer>& legs_;
  const RefundDating& dating_;
  uint32_t shards_;
  FollowUpRequest of_leg_;  // the request, without what is about the whole
  FollowUpBody body_;
  Derivation derived_;
  std::optional<Payers> refunded_to_;  // of a refund: its amount is what these accounts get back
};

}  // namespace

std::string CanonicalMetadata(const std::string& metadata) {
  JsonDocument document;
  if (metadata.empty() || !document.Parse(metadata).ok()) return metadata;
  std::string canonical;
  AppendCanonicalJson(&canonical, document.root());
  return canonical;
}

std::string RequestText(const FollowUpRequest& request) {
  Transfer notes;
  notes.code = request.code;
  notes.reference = request.reference;
  notes.metadata = CanonicalMetadata(request.metadata);
  notes.effective_at_us = request.effective_at_us;
  notes.extras.Edit().effective_on = request.effective_on;
  notes.extras.Edit().concerns = request.concerns;
  notes.extras.Edit().force = request.force;
  std::string text;
  {
    JsonFields to(&text);
    AddRequestNotes(to, notes);
    if (request.amount != 0) to.Amount("amount", request.amount);
    if (request.keeps_rest) to.Flag("final", false);
    if (request.rest) to.Flag("rest", true);
    if (request.over_capture) to.Flag("over_capture", true);
    if (request.pending) to.Flag("pending", true);
    if (request.timeout_us.has_value()) to.Number("timeout_seconds", *request.timeout_us / 1'000'000);
    if (request.expected.has_value()) to.Amount("expected_amount", *request.expected);
    if (request.only_named) to.Text("others", "none");
    if (!request.amounts.empty()) {
      JsonFields amounts(to.Value("transfers"));
      for (const auto& [id, amount] : request.amounts) amounts.Amount(id, amount);
    }
  }
  return text;
}

absl::StatusOr<Expansion> ExpandOrder(const FollowUpRequest& request, const OrderState& state,
                                      const RefundDating& dating, uint32_t shards) {
  return OrderExpander(request, state, dating, shards).Run();
}

void NumberTransfers(HeldAs held, Transaction* transaction) {
  std::vector<Transfer>& transfers = transaction->transfers;
  for (size_t i = 0; i < transfers.size(); ++i) {
    transfers[i].id = DerivedTransferId(transaction->id, i, transfers.size());
    if (held == HeldAs::kOne) transfers[i].extras.Edit().as_one = transfers.size() > 1;
  }
}

}  // namespace paxledger
