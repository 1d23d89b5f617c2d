#include "ledger/payments/holds/hold_expander.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "ledger/payments/holds/amount_split.h"
#include "ledger/payments/holds/set_shares.h"
#include "ledger/payments/holds/share_split.h"
#include "ledger/payments/holds/source_draws.h"
#include "ledger/payments/order_expander.h"

namespace paxledger {
namespace {

class HoldExpander final : public OrderExpander {
 public:
  using OrderExpander::OrderExpander;

 private:
  absl::Status Expand(const OrderFlow& flow) override {
    const std::vector<Amount> held = Capturable();
    std::optional<size_t> any_hold;
    for (size_t i = 0; i < legs_.size(); ++i) {
      if (legs_[i].kind != TransferKind::kHold) continue;
      if (RowOfTransfer(order_, i) == nullptr && !IsStandby(legs_[i]))
        return absl::UnavailableError("the state of the transaction's holds is not known yet");
      AddGuard(order_, i);
      if (!any_hold.has_value() || (held[*any_hold] == 0 && held[i] != 0)) any_hold = i;
    }
    if (!any_hold.has_value()) return Declined(Outcome::kNotPending, order_, 0);
    const WideAmount left = flow.Reported(held, flow.hold_payers());
    SetSums(flow.Reported(OfHolds(&FollowUp::held), flow.hold_payers()), left);
    if (const std::optional<size_t> expired = ExpiredLeg(); expired.has_value())
      return Declined(Outcome::kPendingExpired, order_, *expired);
    if (held[*any_hold] == 0 && !MayBeLate()) {
      const bool expired = RowOfTransfer(order_, *any_hold)->status == FollowUpStatus::kExpired;
      return Declined(expired ? Outcome::kPendingExpired : Outcome::kAlreadyResolved, order_, *any_hold);
    }
    if (request_.expected.has_value() && WideAmount(*request_.expected) != left)
      return Declined(Outcome::kUnexpectedAmount, order_, *any_hold);
    const bool captures = request_.kind == TransferKind::kPost;
    if (captures && !request_.over_capture && WideAmount(request_.amount) > left)
      return Declined(Outcome::kAmountExceedsPending, order_, *any_hold);
    absl::StatusOr<std::vector<bool>> selected = SelectedLegs(flow.terms());
    if (!selected.ok()) return selected.status();
    selected_ = *std::move(selected);
    if (request_.only.empty() && IsDeclared(order_.transaction) && held[*any_hold] != 0)
      LeaveOutEndedItems(flow.terms(), held);
    const absl::StatusOr<HoldAmounts> asked = AskedOfHolds(flow, held);
    if (!asked.ok()) return asked.status();
    return ChangeHolds(*asked, held, *any_hold, flow.terms());
  }

  /// See MayCaptureLate.
  bool MayBeLate() const {
    const Transfer& first = legs_.front();
    return request_.is_capture_advice() && !IsPendingRefund(first) &&
           first.amount_mode != AmountMode::kSettle;
  }

  bool HasEnded(size_t leg) const {
    const FollowUp* row = RowOfTransfer(order_, leg);
    return row != nullptr && row->status != FollowUpStatus::kHeld;
  }

  /// What each leg holds. For an advice, an ended leg can count with what it released (orders.md rule 20).
  std::vector<Amount> Capturable() const {
    std::vector<Amount> held = OfHolds(&FollowUp::remaining);
    if (!MayBeLate()) return held;
    const bool has_ended = std::ranges::count(held, 0U) == std::ssize(held);
    const bool has_expired = std::ranges::any_of(order_.follow_ups, [](const std::optional<FollowUp>& row) {
      return row.has_value() && row->status == FollowUpStatus::kExpired;
    });
    for (size_t i = 0; i < legs_.size(); ++i) {
      const FollowUp* row = legs_[i].kind == TransferKind::kHold ? RowOfTransfer(order_, i) : nullptr;
      // A leg that was voided before the others expired would have got nothing before that expiry either.
      if (row == nullptr || (has_expired && row->status == FollowUpStatus::kVoided)) continue;
      if (has_ended || row->status == FollowUpStatus::kExpired) held[i] = row->uncaptured();
    }
    return held;
  }

  /// An amount is split among the items that are held, so an increase brings back none that was cancelled or has shipped.
  void LeaveOutEndedItems(const OrderTerms& terms, const std::vector<Amount>& held) {
    if (!HasSources(order_.transaction)) return;  // it is a pending refund
    for (const OrderTerms::Line& line : terms.lines) {
      if (line.rule.has_value() || std::ranges::any_of(line.legs, [&](size_t leg) { return held[leg] != 0; }))
        continue;
      for (const size_t leg : line.legs) selected_[leg] = false;
    }
  }

  absl::Status ChangeHolds(const HoldAmounts& asked, const std::vector<Amount>& held, size_t open_leg,
                           const OrderTerms& terms) {
    if (const std::optional<HoldAmounts::Decline>& decline = asked.decline) {
      derived_.left = decline->available;
      if (decline->reason == Outcome::kSharesExceedAmount) derived_.total = decline->needed;
      return Declined(decline->reason, order_, decline->leg);
    }
    if (const std::optional<size_t> leg = asked.stranded_leg)
      return InvalidField("transfers", "would leave a part of " + legs_[*leg].extras->name +
                                           " in the account that it passes through: its rest must get all "
                                           "that the other shares leave, so do not list the rest");
    if (const std::optional<size_t> leg = asked.drawn.short_leg)
      return Declined(Outcome::kInsufficientFunds, order_, *leg);
    const std::vector<Amount>& amounts = asked.drawn.legs;
    const bool captures = request_.kind == TransferKind::kPost;
    if (std::ranges::count(amounts, 0U) == std::ssize(amounts))
      return InvalidField("transfers", captures ? "leaves nothing to capture: void the transaction instead"
                                                : "leaves nothing on hold: void the transaction instead");
    for (size_t i = 0; i < legs_.size(); ++i) {
      const bool replaces_hold = captures && i < asked.replaces_hold.size() && asked.replaces_hold[i];
      replaces_hold ? CaptureShare(i, held[i], amounts[i]) : ChangeHold(i, held[i], amounts[i]);
      const bool may_raise = !captures || request_.over_capture || replaces_hold;
      const bool is_late = MayBeLate() && HasEnded(i);
      if (held[i] == 0 && amounts[i] != 0 && may_raise && !is_late && CanReopen(order_, i, request_.level))
        Reopen(i, open_leg, terms);
    }
    return absl::OkStatus();
  }

  absl::StatusOr<HoldAmounts> AskedOfHolds(const OrderFlow& flow, const std::vector<Amount>& held) {
    const OrderTerms& terms = flow.terms();
    const std::vector<Amount> captured = OfHolds(&FollowUp::posted);
    const SourceDraws draws(request_, state_, terms, captured, held);
    SetShares set = SetSharesOf(state_, terms);
    absl::StatusOr<HoldAmounts> asked;
    if (!request_.only.empty()) {
      asked = AskedOfItems(flow, draws, captured, held, set);
    } else if (request_.amount != 0) {
      asked = AskedWithinAmount(flow, draws, captured, held, set);
    } else if (request_.amounts.empty() || terms.legs_by_name.empty()) {
      asked = HoldAmounts{draws.Check(AskedByLeg(held))};
    } else {
      const OrderShares shares = flow.Shares(captured, held);
      asked = ShareSplit(request_, flow, shares, draws, held, set).ByLeg(AskedByLeg(held), ListedLegs());
      if (request_.kind == TransferKind::kAdjust) SetListedShares(terms, shares, asked->drawn.legs, &set);
    }
    if (terms.has_rules() && RepeatsSetShares(request_))
      AddSetShareGuards(state_, terms, set, &derived_.guards);
    if (asked.ok()) draws.AddGuards(asked->drawn, derived_.shards.front(), &derived_.guards);
    return asked;
  }

  /// For a request with `only`, whose amount is bounded by what those items hold.
  absl::StatusOr<HoldAmounts> AskedOfItems(const OrderFlow& flow, const SourceDraws& draws,
                                           const std::vector<Amount>& captured,
                                           const std::vector<Amount>& held, const SetShares& set) const {
    std::vector<Amount> of_items = held;
    for (size_t i = 0; i < held.size(); ++i) of_items[i] = selected_[i] ? held[i] : 0;
    const OrderShares shares = flow.Shares(captured, held);
    HoldAmounts all = ShareSplit(request_, flow, shares, draws, held, set).ByLeg(of_items, ListedLegs());
    const Amount net = CappedAmount(flow.Total(all.drawn.legs, flow.hold_payers()));
    if (request_.amount == 0 || request_.amount == net) return all;
    if (request_.amount < net || request_.over_capture)
      return AskedWithinAmount(flow, draws, captured, held, set);
    const auto first = static_cast<size_t>(std::ranges::find(selected_, true) - selected_.begin());
    all.decline = {Outcome::kAmountExceedsPending, first, net};
    return all;
  }

  /// The first guard of orders.md rule 15.
  absl::StatusOr<HoldAmounts> AskedWithinAmount(const OrderFlow& flow, const SourceDraws& draws,
                                                const std::vector<Amount>& captured,
                                                const std::vector<Amount>& held, const SetShares& set) const {
    const bool may_exceed = request_.over_capture || request_.kind == TransferKind::kAdjust;
    std::optional<HoldAmounts> asked;
    if (may_exceed || WideAmount(request_.amount) <= flow.Total(held, flow.hold_payers()))
      asked = AskedByTotal(flow, draws, captured, held, set);
    const auto is_booked = [&asked] { return asked.has_value() && !asked->decline.has_value(); };
    const Payers payers = flow.Counted(is_booked() ? asked->drawn.legs : held, flow.hold_payers());
    if (payers != flow.hold_payers())
      asked = AskedByTotal(flow.WithHoldPayers(payers), draws, captured, held, set);
    if (!asked.has_value()) return CannotScale();
    if (is_booked() && !asked->drawn.short_leg.has_value()) {
      if (absl::Status fits = CheckAmount(flow.HighestNet(asked->drawn.legs, payers)); !fits.ok())
        return fits;
    }
    return *std::move(asked);
  }

  std::optional<HoldAmounts> AskedByTotal(const OrderFlow& flow, const SourceDraws& draws,
                                          const std::vector<Amount>& captured,
                                          const std::vector<Amount>& held, const SetShares& set) const {
    OrderShares shares = flow.Shares(captured, held);
    if (flow.terms().has_rules() || !request_.only.empty() || std::ranges::count(selected_, false) != 0)
      return ShareSplit(request_, flow, shares, draws, held, set).ByTotal(selected_);
    const auto is_usable = [&draws](const OrderTerms::Part& part) { return draws.CanRaise(part.leg); };
    for (size_t n = 0; n < shares.legs.size(); ++n) {
      if (std::ranges::none_of(flow.terms().shares[n].parts, is_usable))
        shares.legs[n].amount = shares.captured[n] = 0;
    }
    std::optional<SourceDraws::Result> split = SplitAmount(flow, shares, draws, held, request_.amount);
    if (!split.has_value()) return std::nullopt;
    return HoldAmounts{*std::move(split)};
  }

  /// A rest is never set, because money would otherwise stay in the account that it passes through.
  void SetListedShares(const OrderTerms& terms, const OrderShares& shares, const std::vector<Amount>& holds,
                       SetShares* set) const {
    const std::vector<ShareSplit::Listed> listed = ListedLegs();
    for (size_t n = 0; n < terms.shares.size(); ++n) {
      const OrderTerms::Share& share = terms.shares[n];
      if (!share.rule.has_value() || share.rule->is_rest) continue;
      WideAmount total = shares.captured[n];
      bool is_listed = false;
      for (const OrderTerms::Part& part : share.parts) {
        total.Add(holds[part.leg]);
        is_listed = is_listed || listed[part.leg] != ShareSplit::Listed::kNot;
      }
      if (is_listed) (*set)[n] = CappedAmount(total);
    }
  }

  std::vector<ShareSplit::Listed> ListedLegs() const {
    using enum ShareSplit::Listed;
    std::vector<ShareSplit::Listed> listed;
    for (const Transfer& leg : legs_) {
      const bool by_id = request_.amounts.contains(leg.id);
      listed.push_back(by_id ? kById : (AmountByName(leg).has_value() ? kByName : kNot));
    }
    return listed;
  }

  /// Lets the body's last transfer raise `leg`, which then expires with `open_leg`.
  void Reopen(size_t leg, size_t open_leg, const OrderTerms& terms) {
    const FollowUp& open = *RowOfTransfer(order_, open_leg);
    TransferExtras& extras = body_.transaction.transfers.back().extras.Edit();
    Reopening& reopening = extras.reopens.emplace(Reopening{open.expires_at, ""});
    extras.notice_us = legs_[leg].extras->notice_us;
    // No shard has seen the accounts of a leg of 0, so they must check the asset that its totals are counted in.
    if (extras.unbooked) body_.transaction.transfers.back().asset = legs_[leg].asset;
    for (const OrderTerms::Share& share : terms.shares) {
      if (IsStandby(legs_[leg]) && !extras.unbooked &&
          std::ranges::count(share.parts, leg, &OrderTerms::Part::leg) != 0)
        reopening.drawn_for = legs_[share.booked_leg].id;
    }
    if (derived_.guards.back().of == Guard::Of::kExpiry) return;
    AddGuard(order_, open_leg);
    derived_.guards.back().of = Guard::Of::kExpiry;
    derived_.guards.back().left = static_cast<Amount>(open.expires_at.value);
  }

  /// A leg that was held on its own and has expired. Capturing the others would pay the seller and lose the fee.
  std::optional<size_t> ExpiredLeg() const {
    if ((request_.kind != TransferKind::kPost && request_.kind != TransferKind::kAdjust) || MayBeLate())
      return std::nullopt;
    for (size_t i = 0; i < legs_.size(); ++i) {
      const FollowUp* row = RowOfTransfer(order_, i);
      const auto named = request_.amounts.find(legs_[i].id);
      const std::optional<Amount> listed =
          named == request_.amounts.end() ? AmountByName(legs_[i]) : std::optional(named->second);
      const bool left_out = listed.has_value() ? *listed == 0 : request_.only_named;
      if (row != nullptr && row->status == FollowUpStatus::kExpired && !left_out) return i;
    }
    return std::nullopt;
  }

  void ChangeHold(size_t i, Amount held, Amount asked) {
    const TransferKind kind = request_.kind;
    if ((held == 0 || HasEnded(i)) && asked == 0) return;
    if (kind == TransferKind::kVoid || kind == TransferKind::kExpire) return Append(kind, order_, i, 0);
    const bool keeps_amount =
        kind == TransferKind::kAdjust && request_.amount == 0 && request_.amounts.empty();
    if (asked != 0) return Append(kind, order_, i, keeps_amount ? 0 : asked);
    if (!request_.keeps_rest) Append(TransferKind::kVoid, order_, i, 0);
  }

  /// A share gets what its rule says, whatever it holds: rounding or a waived fee can move money between the shares of one leg.
  void CaptureShare(size_t i, Amount held, Amount asked) {
    if ((held == 0 || HasEnded(i)) && asked == 0) return;
    Append(asked == 0 ? TransferKind::kVoid : TransferKind::kPost, order_, i, asked);
    Transfer& capture = body_.transaction.transfers.back();
    capture.keeps_rest = false;
    if (asked > held) capture.extras.Edit().over_capture = true;
  }

  std::vector<bool> selected_;  // see SelectedLegs
};

}  // namespace

absl::StatusOr<Expansion> ExpandHoldChange(const FollowUpRequest& request, const OrderState& state,
                                           ShardOf shard_of) {
  return HoldExpander(request, state, shard_of).Run();
}

}  // namespace paxledger
