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
#include "txn/orders/amount_split.h"
#include "txn/orders/source_draws.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

// A refund with more guards keeps only those of the holds, and of the captures that it takes from.
constexpr size_t kRefundGuardsMax = 256;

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
    if (IsActive(Feature::kOrderTerms, request.level))
      body_.transaction.submission =
          Boxed(Submission{.author = request.author, .ignores_expiry = request.timers_paused});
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
    const bool refunds = request_.kind == TransferKind::kReverse;
    absl::Status expanded;
    if (order_.result.state != TransactionState::kCommitted) {
      expanded = Declined(refunds ? Outcome::kNotPosted : Outcome::kNotPending, order_, 0);
    } else {
      expanded = refunds ? Refund(OrderFlow(order_)) : ChangeHolds(OrderFlow(order_));
    }
    if (!expanded.ok()) return expanded;
    if (refunds && derived_.guards.size() > kRefundGuardsMax) DropUnusedGuards();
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

  static absl::Status CannotScale() {
    return InvalidField("amount",
                        "cannot scale this transaction, because its total is 0 or the amounts are too large");
  }

  /// What a request without `amount` asks of each leg. `full` is what a leg gets that the request does not name.
  std::vector<Amount> AskedByLeg(std::vector<Amount> full) const {
    for (size_t i = 0; i < legs_.size(); ++i) {
      const auto named = request_.amounts.find(legs_[i].id);
      if (named != request_.amounts.end() || request_.only_named)
        full[i] = named == request_.amounts.end() ? 0 : named->second;
    }
    return full;
  }

  /// That amount of each hold's row, and 0 for the other legs.
  std::vector<Amount> OfHolds(Amount FollowUp::* figure) const {
    std::vector<Amount> amounts(legs_.size());
    for (size_t i = 0; i < legs_.size(); ++i) {
      const FollowUp* row = RowOfTransfer(order_, i);
      if (row != nullptr && legs_[i].kind == TransferKind::kHold) amounts[i] = row->*figure;
    }
    return amounts;
  }

  absl::Status ChangeHolds(const OrderFlow& flow) {
    const std::vector<Amount> held = OfHolds(&FollowUp::remaining);
    std::optional<size_t> any_hold;
    for (size_t i = 0; i < legs_.size(); ++i) {
      if (legs_[i].kind != TransferKind::kHold) continue;
      if (RowOfTransfer(order_, i) == nullptr && !IsStandby(legs_[i]))
        return absl::UnavailableError("the state of the transaction's holds is not known yet");
      AddGuard(order_, i);
      if (!any_hold.has_value() || (held[*any_hold] == 0 && held[i] != 0)) any_hold = i;
    }
    if (!any_hold.has_value()) return Declined(Outcome::kNotPending, order_, 0);
    const WideAmount left = flow.Total(held, flow.hold_payers());
    SetSums(flow.Total(OfHolds(&FollowUp::held), flow.hold_payers()), left);
    if (const std::optional<size_t> expired = ExpiredLeg(); expired.has_value())
      return Declined(Outcome::kPendingExpired, order_, *expired);
    if (held[*any_hold] == 0) {
      const bool expired = RowOfTransfer(order_, *any_hold)->status == FollowUpStatus::kExpired;
      return Declined(expired ? Outcome::kPendingExpired : Outcome::kAlreadyResolved, order_, *any_hold);
    }
    if (request_.expected.has_value() && WideAmount(*request_.expected) != left)
      return Declined(Outcome::kUnexpectedAmount, order_, *any_hold);
    const bool captures = request_.kind == TransferKind::kPost;
    if (captures && !request_.over_capture && WideAmount(request_.amount) > left)
      return Declined(Outcome::kAmountExceedsPending, order_, *any_hold);
    const absl::StatusOr<SourceDraws::Result> asked = AskedOfHolds(flow, held);
    if (!asked.ok()) return asked.status();
    if (const std::optional<size_t> leg = asked->short_leg)
      return Declined(Outcome::kInsufficientFunds, order_, *leg);
    if (captures && std::ranges::all_of(asked->legs, [](Amount amount) { return amount == 0; }))
      return InvalidField("transfers", "leaves nothing to capture: void the transaction instead");
    for (size_t i = 0; i < legs_.size(); ++i) {
      ChangeHold(i, held[i], asked->legs[i]);
      const bool raises = held[i] == 0 && asked->legs[i] != 0 && (!captures || request_.over_capture);
      if (raises && CanReopen(order_, i, request_.level)) Reopen(i, *any_hold, flow.terms());
    }
    return absl::OkStatus();
  }

  absl::StatusOr<SourceDraws::Result> AskedOfHolds(const OrderFlow& flow, const std::vector<Amount>& held) {
    const std::vector<Amount> captured = OfHolds(&FollowUp::posted);
    const SourceDraws draws(request_, state_, flow.terms(), captured, held);
    SourceDraws::Result asked;
    if (request_.amount == 0) {
      asked = draws.Check(AskedByLeg(held));
    } else {
      const auto is_usable = [&](const OrderTerms::Part& part) {
        return held[part.leg] != 0 || CanReopen(order_, part.leg, request_.level);
      };
      OrderShares shares = flow.Shares(captured, held);
      for (size_t n = 0; n < shares.legs.size(); ++n) {
        if (std::ranges::none_of(flow.terms().shares[n].parts, is_usable))
          shares.legs[n].amount = shares.captured[n] = 0;
      }
      std::optional<SourceDraws::Result> split = SplitAmount(flow, shares, draws, held, request_.amount);
      if (!split.has_value()) return CannotScale();
      asked = *std::move(split);
    }
    draws.AddGuards(asked, derived_.shards.front(), &derived_.guards);
    return asked;
  }

  /// Lets the body's last transfer raise `leg`, which then expires with `open_leg`.
  void Reopen(size_t leg, size_t open_leg, const OrderTerms& terms) {
    const FollowUp& open = *RowOfTransfer(order_, open_leg);
    TransferExtras& extras = body_.transaction.transfers.back().extras.Edit();
    Reopening& reopening = extras.reopens.emplace(Reopening{open.expires_at, ""});
    extras.notice_us = legs_[leg].extras->notice_us;
    for (const OrderTerms::Share& share : terms.shares) {
      if (IsStandby(legs_[leg]) && std::ranges::count(share.parts, leg, &OrderTerms::Part::leg) != 0)
        reopening.drawn_for = legs_[share.booked_leg].id;
    }
    if (derived_.guards.back().of == Guard::Of::kExpiry) return;
    AddGuard(order_, open_leg);
    derived_.guards.back().of = Guard::Of::kExpiry;
    derived_.guards.back().left = static_cast<Amount>(open.expires_at.value);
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

  absl::Status Refund(const OrderFlow& flow) {
    const std::vector<std::vector<LegPayment>> payments = PaymentsOf(state_);
    std::vector<Amount> paid;
    std::vector<Amount> left;
    const LegPayment* any = nullptr;
    for (size_t i = 0; i < legs_.size(); ++i) {
      if (legs_[i].kind == TransferKind::kHold) AddGuard(order_, i);
      for (const LegPayment& payment : payments[i]) {
        AddGuard(*payment.read, payment.number);
        if (any == nullptr) any = &payment;
      }
      paid.push_back(SumOf(payments[i], &LegPayment::paid));
      left.push_back(SumOf(payments[i], &LegPayment::refundable));
    }
    if (any == nullptr) return Declined(Outcome::kNotPosted, order_, 0);
    const Payers payers = flow.RefundedTo(paid, OfHolds(&FollowUp::remaining));
    const WideAmount refundable = flow.Total(left, payers);
    SetSums(flow.Total(paid, payers), refundable);
    if (request_.amount == 0 && std::ranges::all_of(left, [](Amount amount) { return amount == 0; }))
      return Declined(Outcome::kAlreadyReversed, *any->read, any->number);
    if (WideAmount(request_.amount) > refundable && (derived_.left == 0 || !Bug("order.refund_beyond_rest")))
      return Declined(Outcome::kRefundExceedsPayment, *any->read, any->number);
    std::optional<std::vector<Amount>> asked = AskedByLeg(request_.rest ? left : paid);
    if (request_.amount != 0) asked = ScaleLegs(flow.With(left), request_.amount, refundable.low, payers);
    if (!asked.has_value() || (request_.amount != 0 && refundable.high != 0)) return CannotScale();
    const std::vector<size_t> sequence = RefundSequence(order_.transaction);
    for (const size_t i : sequence) {
      if (request_.amount != 0 || (*asked)[i] <= left[i]) continue;
      if (payments[i].empty()) return Declined(Outcome::kNotPosted, order_, i);
      const bool by_leg = !request_.amounts.empty();  // otherwise the decline has the order's figures
      if (by_leg) SetSums(paid[i], left[i]);
      return Declined(by_leg && left[i] == 0 ? Outcome::kAlreadyReversed : Outcome::kRefundExceedsPayment,
                      *payments[i].back().read, payments[i].back().number);
    }
    for (const size_t i : sequence) RefundLeg(payments[i], (*asked)[i]);
    return body_.transaction.transfers.empty() ? InvalidField("transfers", "leaves nothing to refund")
                                               : absl::OkStatus();
  }

  /// What a decline reports. With a total of 0 it reports no sums, which is better than ones that were cut off.
  void SetSums(const WideAmount& total, const WideAmount& left) {
    derived_.total = total.high == 0 && left.high == 0 ? total.low : 0;
    derived_.left = left.high == 0 ? left.low : ~Amount{0};
  }

  /// An order can have more captures than one body can guard. The shards still check each refund against its own capture.
  void DropUnusedGuards() {
    std::set<std::string_view> used;
    for (const Transfer& leg : legs_) used.insert(leg.id);
    for (const Transfer& refund : body_.transaction.transfers) used.insert(FollowedId(refund));
    std::erase_if(derived_.guards, [&used](const Guard& guard) { return !used.contains(guard.id); });
  }

  /// Takes from the oldest payments first.
  void RefundLeg(const std::vector<LegPayment>& payments, Amount amount) {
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
