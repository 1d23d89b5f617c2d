#include "ledger/payments/refunds/order_limit.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "base/planted.h"
#include "ledger/payments/follow_up_bodies.h"
#include "ledger/payments/order_expander.h"

namespace paxledger {
namespace {

WideAmount AtLeastZero(const WideAmount& amount) { return amount.is_negative() ? WideAmount{} : amount; }

/// The sums of one asset.
struct LimitSums {
  std::map<LedgerKey, WideAmount> left_by_party;
  WideAmount excess;  // that chargebacks took beyond their legs
  WideAmount back;    // by the request
};

/// What `transfer` adds to the refunds of the payment that it concerns. It acts on leg `number` of `target`.
/// nullopt: the shards decline it for that leg's own sake.
std::optional<WideAmount> ChangeOfRefunds(const Transfer& transfer, const TransferRead& target,
                                          size_t number) {
  const FollowUp* row = RowOfTransfer(target, number);
  Amount left = AmountOf(target, number);
  if (row != nullptr) left = row->remaining;
  const Amount amount = transfer.amount == 0 && transfer.kind != TransferKind::kVoid ? left : transfer.amount;
  if (amount > left || left == 0) return std::nullopt;
  if (ChangesHold(transfer.kind)) return transfer.keeps_rest ? WideAmount{} : WideAmount(amount) - left;
  return ReturnsMoney(target.transaction) ? WideAmount{} - amount : WideAmount(amount);
}

/// nullopt: the limit does not decide.
std::optional<LimitUse> UseOfLimit(const OrderState& state, const FollowUpRequest& request,
                                   const Transaction& body) {
  const std::vector<size_t> numbers = LegsInFirstOrder(state);
  if (numbers.empty()) return std::nullopt;
  const OrderState& order = *state.FirstOrder();
  const std::vector<std::vector<LegPayment>> payments = PaymentsOf(order);
  LimitUse use{{}, std::vector<WideAmount>(payments.size()), std::vector<bool>(payments.size())};
  struct Followed {
    const TransferRead* read;
    size_t number;
    size_t leg;
  };
  std::map<std::string_view, Followed> by_id;
  for (size_t i = 0; i < numbers.size(); ++i) {
    const Transfer& leg = state.order.transaction.transfers[i];
    if (&order != &state) by_id.emplace(leg.id, Followed{&state.order, i, numbers[i]});
    for (const std::string* key : {&leg.id, &leg.extras->name}) {
      if (request.keep.contains(*key) || request.amounts.contains(*key)) use.is_listed[numbers[i]] = true;
    }
    if (!request.of_transaction && request.of == leg.id) use.is_listed[numbers[i]] = true;
  }
  for (size_t leg = 0; leg < payments.size(); ++leg) {
    use.before.push_back(TotalsOfLeg(payments[leg]));
    for (const LegPayment& payment : payments[leg])
      by_id.emplace(payment.read->transaction.transfers[payment.number].id,
                    Followed{payment.read, payment.number, leg});
  }
  for (const Transfer& transfer : body.transfers) {
    const auto followed = by_id.find(FollowedId(transfer));
    if (followed == by_id.end()) return std::nullopt;
    const auto& [read, number, leg] = followed->second;
    const std::optional<WideAmount> change = ChangeOfRefunds(transfer, *read, number);
    if (!change.has_value()) return std::nullopt;
    use.refunded[leg].Add(*change);
  }
  return use;
}

}  // namespace

WideAmount ExcessOverLimit(const OrderFlow& flow, const Payers& payers, const LimitUse& use) {
  std::map<std::string_view, LimitSums> by_asset;
  for (size_t i = 0; i < flow.legs().size(); ++i) {
    const FlowLeg& leg = flow.legs()[i];
    const bool counts_credit =
        flow.terms().LineOf(i).rule.has_value() && !use.is_listed[i] && !Bug("order.limit_ignores_discounts");
    if (payers.contains(leg.debit) == payers.contains(leg.credit) ||
        (payers.contains(leg.credit) && !counts_credit))
      continue;
    const bool pays = payers.contains(leg.debit);
    const auto add = [pays](WideAmount* sum, const WideAmount& amount) {
      *sum = pays ? *sum + amount : *sum - amount;
    };
    const LegTotals& before = use.before[i];
    LimitSums& sums = by_asset[leg.asset];
    add(&sums.left_by_party[PartyOf(flow.parties(), pays ? leg.debit : leg.credit)], before.refundable());
    add(&sums.excess, before.refunded - std::min(before.refunded, before.captured));
    add(&sums.back, use.refunded[i]);
  }
  for (const auto& [asset, sums] : by_asset) {
    // A payer that has earned more than it has left to get back takes nothing from the others.
    WideAmount left;
    for (const auto& [party, amount] : sums.left_by_party) left.Add(AtLeastZero(amount));
    const WideAmount over = AtLeastZero(sums.back - AtLeastZero(left - sums.excess));
    if (over != WideAmount{}) return over;
  }
  return {};
}

bool HasShareThatPaysPayer(const TransferRead& order) {
  if (!HasSources(order.transaction) || order.result.state != TransactionState::kCommitted) return false;
  const OrderFlow flow(order);
  for (size_t i = 0; i < flow.legs().size(); ++i) {
    const FlowLeg& leg = flow.legs()[i];
    if (flow.terms().LineOf(i).rule.has_value() && flow.payers().contains(leg.credit) &&
        !flow.payers().contains(leg.debit))
      return true;
  }
  return false;
}

bool IsLimitNear(const OrderState& order) {
  const auto has_excess = [](const std::vector<LegPayment>& of_leg) {
    return std::ranges::any_of(of_leg,
                               [](const LegPayment& payment) { return payment.refunded > payment.paid; });
  };
  return std::ranges::any_of(PaymentsOf(order), has_excess) || HasShareThatPaysPayer(order.order);
}

absl::Status CheckOrderLimit(const OrderState& state, const FollowUpRequest& request,
                             const Transaction& body) {
  const OrderState* order = state.FirstOrder();
  if (request.over_refund || request.recorded || order == nullptr || IsDeclared(body) || !IsLimitNear(*order))
    return absl::OkStatus();
  if (Bug("order.limit_only_on_own_route") && (order != &state || !request.of_transaction))
    return absl::OkStatus();
  const std::optional<LimitUse> use = UseOfLimit(state, request, body);
  if (!use.has_value()) return absl::OkStatus();
  std::vector<Amount> captured;
  std::vector<Amount> held;
  for (size_t i = 0; i < use->before.size(); ++i) {
    const FollowUp* row = RowOfTransfer(order->order, i);
    captured.push_back(use->before[i].captured);
    held.push_back(row != nullptr && order->order.transaction.transfers[i].kind == TransferKind::kHold
                       ? row->remaining
                       : 0);
  }
  const OrderFlow flow(order->order);
  const WideAmount excess = ExcessOverLimit(flow, flow.RefundedTo(captured, held), *use);
  if (excess == WideAmount{}) return absl::OkStatus();
  return BreaksGuard(request.of_transaction && request.amount == 0 ? "transfers" : "amount",
                     "would give the payers of the order " + order->order.transaction.id + " back " +
                         excess.Text() +
                         " more than they paid for it, after its discounts and earlier refunds");
}

absl::Status CheckUnreadOrder(const TransferRead& order, const FollowUpRequest& request,
                              const absl::Status& why) {
  if (request.kind != TransferKind::kReverse || request.over_refund || request.recorded ||
      !HasShareThatPaysPayer(order))
    return absl::OkStatus();
  return InvalidField("amount", "cannot be checked against what was paid for the order " +
                                    order.transaction.id +
                                    " after its discounts, because its captures cannot be read (" +
                                    std::string(why.message()) +
                                    "). Nothing was changed. Book the refund as a new transaction");
}

void GuardOrderLimit(const OrderState& order, ShardOf shard_of, Derivation* derived) {
  std::set<std::string> guarded;
  for (const Guard& guard : derived->guards) guarded.insert(guard.id);
  for (const std::vector<LegPayment>& of_leg : PaymentsOf(order)) {
    for (const LegPayment& payment : of_leg) {
      Guard guard = GuardOfRow(*payment.read, payment.number, shard_of);
      if (!guarded.contains(guard.id)) derived->guards.push_back(std::move(guard));
    }
  }
}

}  // namespace paxledger
