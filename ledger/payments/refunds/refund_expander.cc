#include "ledger/payments/refunds/refund_expander.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "base/level.h"
#include "base/planted.h"
#include "ledger/formats/refund_details.h"
#include "ledger/payments/order_expander.h"
#include "ledger/payments/refunds/capture_parts.h"
#include "ledger/payments/refunds/kept_legs.h"
#include "ledger/payments/refunds/refund_options.h"

namespace paxledger {
namespace {

// A refund with more guards keeps only those of the holds, and of the captures that it takes from.
constexpr size_t kRefundGuardsMax = 256;

bool AreAllZero(const std::vector<Amount>& amounts) {
  return std::ranges::all_of(amounts, [](Amount amount) { return amount == 0; });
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

class RefundExpander final : public OrderExpander {
 public:
  RefundExpander(const FollowUpRequest& request, const OrderState& state, ShardOf shard_of)
      : OrderExpander(request, state, shard_of), payments_(PaymentsOf(state)) {
    std::set<ShardId> touched(derived_.shards.begin(), derived_.shards.end());
    for (const auto& [leg, account] : request.paid_by) touched.insert(shard_of({request.ledger, account}));
    derived_.shards.assign(touched.begin(), touched.end());
  }

 private:
  /// For each leg, what it paid and how much of that can still be refunded.
  struct LegAmounts {
    std::vector<Amount> paid;
    std::vector<Amount> left;
    std::vector<Amount> refunded;
    std::vector<Amount> excess{};  // what was refunded beyond `paid`
  };

  absl::Status Expand(const OrderFlow& flow) override {
    absl::StatusOr<LegOptions> options = OptionsByLeg(request_, order_.transaction, flow.terms());
    if (!options.ok()) return options.status();
    options_ = *std::move(options);
    absl::Status expanded = Refund(flow);
    if (derived_.guards.size() > kRefundGuardsMax) DropUnusedGuards();
    if (body_.decline.any() && derived_.total != 0 && IsActive(Feature::kOrderTerms, request_.level))
      RecordRefunded(refunded_, &derived_);
    return expanded;
  }

  absl::Status Refund(const OrderFlow& flow) {
    const LegAmounts all = GuardPayments();
    const auto first = std::ranges::find_if_not(payments_, &std::vector<LegPayment>::empty);
    if (first == payments_.end()) return Declined(Outcome::kNotPosted, order_, 0);
    const LegPayment& any = first->front();
    const Payers payers =
        inherited_payers_.value_or(flow.RefundedTo(all.paid, OfHolds(&FollowUp::remaining)));
    const absl::StatusOr<LegAmounts> base = WithoutKept(all);
    if (!base.ok()) return base.status();
    if (request_.amount != 0 && flow.Total(base->paid, payers) == WideAmount{} &&
        flow.Total(all.paid, payers) != WideAmount{} && !request_.keep.empty())
      return InvalidField("keep",
                          "covers all that the payers paid, so they can get nothing back: list only the "
                          "fees that you keep");
    const std::optional<WideAmount> cap =
        RefundCap(leg_totals_, flow.Total(all.paid, payers), flow.Total(all.refunded, payers));
    WideAmount refundable = flow.Total(base->left, payers);
    if (cap.has_value()) refundable = std::min(refundable, *cap);
    SetDetails(flow.Total(base->paid, payers), flow.Total(base->refunded, payers), refundable);
    if (!request_.over_refund && request_.amount == 0 && AreAllZero(base->left))
      return Declined(Outcome::kAlreadyReversed, *any.read, any.number);
    if (!request_.over_refund && WideAmount(request_.amount) > refundable &&
        (derived_.left == 0 || !Bug("order.refund_beyond_rest")))
      return Declined(Outcome::kRefundExceedsPayment, *any.read, any.number);
    const std::optional<std::vector<Amount>> asked =
        request_.amount == 0 ? AskedWithoutAmount(*base) : Scale(flow, *base, payers);
    if (!asked.has_value()) return CannotScale();
    if (!request_.over_refund && cap.has_value() && flow.Total(*asked, payers) > *cap)
      return Declined(Outcome::kRefundExceedsPayment, *any.read, any.number);
    return RefundLegs(*asked, all);
  }

  /// What a decline reports.
  void SetDetails(const WideAmount& paid, const WideAmount& refunded, const WideAmount& refundable) {
    SetSums(refunded.high == 0 ? paid : WideAmount{}, refundable);
    refunded_ = refunded.low;
  }

  LegAmounts GuardPayments() {
    LegAmounts amounts;
    for (size_t i = 0; i < legs_.size(); ++i) {
      if (legs_[i].kind == TransferKind::kHold) AddGuard(order_, i);
      for (const LegPayment& payment : payments_[i]) AddGuard(*payment.read, payment.number);
      const LegTotals totals = leg_totals_.emplace_back(TotalsOfLeg(payments_[i]));
      amounts.paid.push_back(totals.captured);
      amounts.left.push_back(totals.refundable());
      amounts.refunded.push_back(totals.refunded);
      amounts.excess.push_back(totals.refunded - std::min(totals.refunded, totals.captured));
    }
    return amounts;
  }

  absl::StatusOr<LegAmounts> WithoutKept(const LegAmounts& all) const {
    if (request_.keep.empty() && AreAllZero(all.excess)) return all;
    const std::vector<FlowLeg> paid = FlowOf(order_, all.paid);
    const std::set<LedgerKey> pass_through = PassThroughAccounts(paid);
    const std::vector<Amount> no_excess(paid.size());
    const auto lower_paid = WithoutKeptLegs(paid, options_.kept, no_excess, pass_through);
    const auto lower_left =
        WithoutKeptLegs(FlowOf(order_, all.left), options_.kept, all.excess, pass_through);
    if (request_.keep.empty()) return LegAmounts{all.paid, lower_left.value_or(all.left), all.refunded};
    if (!lower_paid.has_value() || !lower_left.has_value())
      return InvalidField("keep",
                          "cannot be applied, because the legs form a circle or their amounts are too large: "
                          "give each leg's amount in transfers");
    if (AreAllZero(*lower_paid)) return InvalidField("keep", "leaves nothing to refund");
    const auto lower_refunded =
        WithoutKeptLegs(FlowOf(order_, all.refunded), options_.kept, no_excess, pass_through);
    return LegAmounts{*lower_paid, *lower_left, lower_refunded.value_or(all.refunded)};
  }

  /// The amount of a name is divided by what its legs have left, although an unlisted leg is refunded in full.
  std::vector<Amount> AskedWithoutAmount(const LegAmounts& base) const {
    std::vector<Amount> full = base.left;
    for (size_t i = 0; i < full.size(); ++i) {
      if (!request_.rest && !AmountByName(legs_[i]).has_value()) full[i] = base.paid[i];
    }
    return AskedByLeg(std::move(full));
  }

  /// Splits the request's amount by what is left. What it has beyond that is split by what was paid.
  std::optional<std::vector<Amount>> Scale(const OrderFlow& flow, const LegAmounts& base,
                                           const Payers& payers) const {
    const WideAmount refundable = flow.Total(base.left, payers);
    if (refundable.high != 0) return std::nullopt;
    if (!request_.over_refund || request_.amount <= refundable.low)
      return ScaleLegs(flow.With(base.left), request_.amount, refundable.low, payers);
    const WideAmount paid = flow.Total(base.paid, payers);
    if (paid.high != 0) return std::nullopt;
    std::optional<std::vector<Amount>> asked =
        ScaleLegs(flow.With(base.paid), request_.amount - refundable.low, paid.low, payers);
    if (!asked.has_value() || refundable.low == 0) return asked;
    for (size_t i = 0; i < legs_.size(); ++i) {
      if (base.left[i] > kTransferAmountMax - (*asked)[i]) return std::nullopt;
      (*asked)[i] += base.left[i];
    }
    return asked;
  }

  absl::Status RefundLegs(const std::vector<Amount>& asked, const LegAmounts& all) {
    const std::vector<size_t> sequence = RefundSequence(order_.transaction);
    for (const size_t i : sequence) {
      if (request_.amount != 0 || asked[i] <= all.left[i]) continue;
      if (payments_[i].empty()) return Declined(Outcome::kNotPosted, order_, i);
      if (request_.over_refund) continue;
      const bool by_leg = !request_.amounts.empty();  // otherwise the decline has the order's figures
      if (by_leg) SetDetails(all.paid[i], all.refunded[i], all.left[i]);
      return Declined(by_leg && all.left[i] == 0 ? Outcome::kAlreadyReversed : Outcome::kRefundExceedsPayment,
                      *payments_[i].back().read, payments_[i].back().number);
    }
    if (request_.over_refund && std::ranges::max(asked) > kTransferAmountMax) return CannotScale();
    const std::vector<std::vector<Amount>> parts = DivideRefund(order_, payments_, asked);
    for (const size_t i : sequence) RefundLeg(i, parts[i]);
    return body_.transaction.transfers.empty() ? InvalidField("transfers", "leaves nothing to refund")
                                               : absl::OkStatus();
  }

  void RefundLeg(size_t leg, const std::vector<Amount>& parts) {
    for (size_t n = 0; n < parts.size(); ++n) {
      const LegPayment& payment = payments_[leg][n];
      const Amount part = parts[n];
      if (part == 0) continue;
      Append(TransferKind::kReverse, *payment.read, payment.number, part);
      Transfer& refund = body_.transaction.transfers.back();
      if (request_.over_refund) refund.extras.Edit().over_refund = true;
      if (options_.paid_by[leg].empty()) continue;
      refund.extras.Edit().paid_for =
          PaidFor{std::exchange(refund.debit_account, options_.paid_by[leg]),
                  std::exchange(refund.debit_ledger, {}), request_.pending ? part : 0};
    }
  }

  /// An order can have more captures than one body can guard. The shards still check each refund against its own capture.
  void DropUnusedGuards() {
    std::set<std::string_view> used;
    for (const Transfer& leg : legs_) used.insert(leg.id);
    for (const Transfer& refund : body_.transaction.transfers) used.insert(FollowedId(refund));
    std::erase_if(derived_.guards, [&used](const Guard& guard) { return !used.contains(guard.id); });
  }

  LegOptions options_;
  std::vector<LegTotals> leg_totals_;
  Amount refunded_ = 0;  // see SetDetails
  const std::vector<std::vector<LegPayment>> payments_;
};

}  // namespace

absl::StatusOr<Expansion> ExpandRefund(const FollowUpRequest& request, const OrderState& state,
                                       ShardOf shard_of) {
  return RefundExpander(request, state, shard_of).Run();
}

}  // namespace paxledger
