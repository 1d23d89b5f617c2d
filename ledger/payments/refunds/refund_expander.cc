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
#include "ledger/payments/refunds/item_refund.h"
#include "ledger/payments/refunds/kept_legs.h"
#include "ledger/payments/refunds/order_limit.h"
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

  struct Asked {
    std::vector<Amount> amounts;            // for each leg
    Outcome decline = Outcome::kCommitted;  // of the whole request
    std::optional<size_t> unpaid_leg{};     // see FirstOfUnpaid
  };

  absl::Status Expand(const OrderFlow& flow) override {
    absl::StatusOr<LegOptions> options = OptionsByLeg(request_, order_.transaction, flow.terms());
    if (!options.ok()) return options.status();
    options_ = *std::move(options);
    absl::Status expanded = Refund(flow);
    if (derived_.guards.size() > kRefundGuardsMax) DropUnusedGuards(IsLimitNear(state_));
    if (body_.decline.any() && derived_.total != 0 && IsActive(Feature::kOrderTerms, request_.level))
      RecordRefunded(refunded_, &derived_);
    return expanded;
  }

  absl::Status Refund(const OrderFlow& flow) {
    const LegAmounts all = GuardPayments();
    const auto first = std::ranges::find_if_not(payments_, &std::vector<LegPayment>::empty);
    if (first == payments_.end()) return Declined(Outcome::kNotPosted, order_, 0);
    const Payers payers = flow.RefundedTo(all.paid, OfHolds(&FollowUp::remaining));
    const bool follows_rules =
        IsDeclared(order_.transaction) && HasSources(order_.transaction) && !request_.recorded;
    const absl::StatusOr<Asked> asked =
        follows_rules ? AskByRules(flow.terms()) : AskByScaling(flow, all, payers);
    if (!asked.ok()) return asked.status();
    if (asked->unpaid_leg.has_value()) return Declined(Outcome::kNotPosted, order_, *asked->unpaid_leg);
    if (asked->decline != Outcome::kCommitted) {
      const LegPayment named = follows_rules ? FirstOfChosenItem(first->front()) : first->front();
      return Declined(asked->decline, *named.read, named.number);
    }
    if (absl::Status fits = ReplaceWholeAccounts(request_, state_, asked->amounts, payers, &options_);
        !fits.ok())
      return fits;
    return RefundLegs(asked->amounts, all);
  }

  /// The payment that a decline names.
  LegPayment FirstOfChosenItem(const LegPayment& otherwise) const {
    for (size_t i = 0; i < legs_.size(); ++i) {
      for (const std::string* key : {&legs_[i].id, &legs_[i].extras->name}) {
        if (!payments_[i].empty() && (request_.only.contains(*key) || request_.amounts.contains(*key)))
          return payments_[i].front();
      }
    }
    return otherwise;
  }

  /// The first selected leg, if none of them has a payment.
  std::optional<size_t> FirstOfUnpaid(const std::vector<bool>& selected) const {
    std::optional<size_t> first;
    for (size_t i = selected.size(); i-- > 0;) {
      if (!selected[i]) continue;
      if (!payments_[i].empty()) return std::nullopt;
      first = i;
    }
    return first;
  }

  absl::StatusOr<Asked> AskByRules(const OrderTerms& terms) {
    absl::StatusOr<std::vector<bool>> selected = SelectedLegs(terms);
    if (!selected.ok()) return selected.status();
    if (const std::optional<size_t> leg = FirstOfUnpaid(*selected))
      return Asked{{}, Outcome::kNotPosted, leg};
    absl::StatusOr<ItemRefund> refund =
        RefundItems(request_, order_.transaction, terms, {leg_totals_, *std::move(selected), options_.kept});
    if (!refund.ok()) return refund.status();
    SetDetails(refund->details.paid, refund->details.refunded, refund->details.refundable);
    return Asked{std::move(refund->amounts), refund->decline};
  }

  absl::StatusOr<Asked> AskByScaling(const OrderFlow& flow, const LegAmounts& all, const Payers& payers) {
    const auto total = [&](const std::vector<Amount>& amounts) { return flow.Reported(amounts, payers); };
    const absl::StatusOr<LegAmounts> base = WithoutKept(all);
    if (!base.ok()) return base.status();
    if (request_.amount != 0 && total(base->paid) == WideAmount{} && total(all.paid) != WideAmount{} &&
        !request_.keep.empty())
      return InvalidField("keep",
                          "covers all that the payers paid, so they can get nothing back: list only the "
                          "fees that you keep");
    const std::optional<WideAmount> cap =
        request_.recorded ? std::nullopt : RefundCap(leg_totals_, total(all.paid), total(all.refunded));
    const WideAmount refundable = std::min(total(base->left), cap.value_or(total(base->left)));
    SetDetails(total(base->paid), total(base->refunded), refundable);
    if (!request_.over_refund && request_.amount == 0 && AreAllZero(base->left))
      return Asked{{}, Outcome::kAlreadyReversed};
    if (!request_.over_refund && WideAmount(request_.amount) > refundable &&
        (derived_.left == 0 || !Bug("order.refund_beyond_rest")))
      return Asked{{}, Outcome::kRefundExceedsPayment};
    absl::StatusOr<std::vector<Amount>> asked =
        request_.amount == 0 ? AskedWithoutAmount(*base) : ScaleWithinAmount(flow, *base, payers);
    if (!asked.ok()) return asked.status();
    if (!request_.over_refund && cap.has_value() && total(*asked) > *cap)
      return Asked{{}, Outcome::kRefundExceedsPayment};
    return Asked{*std::move(asked)};
  }

  /// The first guard of orders.md rule 15.
  absl::StatusOr<std::vector<Amount>> ScaleWithinAmount(const OrderFlow& flow, const LegAmounts& base,
                                                        const Payers& payers) const {
    const bool fits = request_.over_refund || WideAmount(request_.amount) <= flow.Total(base.left, payers);
    std::optional<std::vector<Amount>> asked = fits ? Scale(flow, base, payers) : std::nullopt;
    if (Bug("order.payers_guessed_once") && asked.has_value()) return *std::move(asked);
    const Payers counted =
        flow.Counted(asked.value_or(AreAllZero(base.left) ? base.paid : base.left), payers);
    if (counted != payers || !fits) asked = Scale(flow, base, counted);
    if (!asked.has_value()) return CannotScale();
    const WideAmount highest =
        std::max(flow.HighestNet(*asked, counted), HighestNetWithoutRule(flow, *asked));
    if (absl::Status is_within = CheckAmount(highest); !is_within.ok()) return is_within;
    return *std::move(asked);
  }

  /// With `keep`, an account that is no payer can get back more than the payers do.
  WideAmount HighestNetWithoutRule(const OrderFlow& flow, const std::vector<Amount>& asked) const {
    const std::vector<size_t> numbers =
        request_.keep.empty() ? std::vector<size_t>() : LegsInFirstOrder(state_);
    if (numbers.empty()) return {};
    const OrderTerms terms = TermsOfOrder(state_.FirstOrder()->order.transaction);
    const bool undoes = ReturnsMoney(order_.transaction);
    Payers paying;
    Payers others;
    for (size_t i = 0; i < numbers.size(); ++i) {
      const FlowLeg& leg = flow.legs()[i];
      others.insert({leg.debit, leg.credit});
      if (!terms.LineOf(numbers[i]).rule.has_value()) paying.insert(undoes ? leg.credit : leg.debit);
    }
    for (const LedgerKey& account : paying) others.erase(account);
    return flow.HighestNet(asked, undoes ? others : paying);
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
    const OrderState* first =
        request_.keep.empty() || Bug("order.keep_ignores_items") ? nullptr : state_.FirstOrder();
    const ItemsOfLegs items =
        first == nullptr ? ItemsOfLegs()
                         : FindItems(TermsOfOrder(first->order.transaction), LegsInFirstOrder(state_));
    const auto lower_paid = WithoutKeptLegs(paid, options_.kept, no_excess, pass_through, items);
    const auto lower_left =
        WithoutKeptLegs(FlowOf(order_, all.left), options_.kept, all.excess, pass_through, items);
    if (request_.keep.empty()) return LegAmounts{all.paid, lower_left.value_or(all.left), all.refunded};
    if (!lower_paid.has_value() || !lower_left.has_value())
      return InvalidField("keep",
                          "cannot be applied, because the legs form a circle or their amounts are too large: "
                          "give each leg's amount in transfers");
    if (AreAllZero(*lower_paid)) return InvalidField("keep", "leaves nothing to refund");
    const auto lower_refunded =
        WithoutKeptLegs(FlowOf(order_, all.refunded), options_.kept, no_excess, pass_through, items);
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
      ApplyPaidBy(options_, leg, &refund);
    }
  }

  /// An order can have more captures than one body can guard. The shards still check each refund against its own capture.
  void DropUnusedGuards(bool is_limit_near) {
    std::set<std::string_view> used;
    for (const Transfer& leg : legs_) used.insert(leg.id);
    for (const Transfer& refund : body_.transaction.transfers) used.insert(FollowedId(refund));
    for (const std::vector<LegPayment>& of_leg : payments_) {
      for (const LegPayment& payment : of_leg) {
        if (is_limit_near && payment.refundable() != 0)
          used.insert(payment.read->transaction.transfers[payment.number].id);
      }
    }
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
