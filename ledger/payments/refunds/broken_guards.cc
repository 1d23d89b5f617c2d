#include "ledger/payments/refunds/broken_guards.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <numeric>
#include <set>
#include <utility>

#include "ledger/payments/follow_up_bodies.h"
#include "ledger/payments/refunds/kept_legs.h"
#include "ledger/payments/refunds/order_limit.h"
#include "ledger/payments/standby_legs.h"
#include "ledger/payments/stored_request.h"
#include "ledger/transfer_type.h"

namespace paxledger {
namespace {

bool GivesReplacedAccountMoney(const Transaction& refund) {
  std::map<LedgerKey, WideAmount> gains;
  std::set<LedgerKey> replaced;
  for (const Transfer& transfer : refund.transfers) {
    gains[CreditKey(refund, transfer)].Add(transfer.amount);
    WideAmount& of_debit = gains[DebitKey(refund, transfer)];
    of_debit = of_debit - transfer.amount;
    if (const std::optional<PaidFor>& payee = transfer.extras->paid_for;
        payee.has_value() && payee->is_replaced)
      replaced.insert({std::string(payee->LedgerOr(refund.ledger)), payee->account});
  }
  return std::ranges::any_of(replaced, [&](const LedgerKey& account) {
    return gains[account] != WideAmount{} && !gains[account].is_negative();
  });
}

class OrderHistory {
 public:
  OrderHistory(const TransferRead& order, const std::vector<TransferRead>& related)
      : order_(order), flow_(order), totals_(flow_.legs().size()) {
    for (const TransferRead& read : related) releases_[read.transaction.id];
    for (const Transfer& leg : order.transaction.transfers) {
      const size_t number = leg_of_.size();
      leg_of_.emplace(leg.id, number);
      if (MovesMoney(TypeOfTransfer(leg))) totals_[number].captured = AmountOf(order, number);
    }
  }

  BrokenGuard Add(const TransferRead& read) {
    const Transaction& body = read.transaction;
    const FollowUpRequest request = ReadFollowUpRequest(*body.derived).value_or(FollowUpRequest{});
    LimitUse use{totals_, std::vector<WideAmount>(totals_.size()), std::vector<bool>(totals_.size())};
    std::vector<Amount> asked(totals_.size());
    for (size_t n = 0; n < body.transfers.size(); ++n) {
      const Transfer& transfer = body.transfers[n];
      const auto found = leg_of_.find(FollowedId(transfer));
      if (found == leg_of_.end()) continue;
      const size_t leg = found->second;
      leg_of_.emplace(transfer.id, leg);
      asked[leg] += AmountOf(read, n);
      if (!body.derived.any()) use.is_listed[leg] = true;
      Count(read, n, leg, &use);
    }
    for (const auto& [leg, amount] : releases_[body.id])
      totals_[leg].refunded -= std::min(amount, totals_[leg].refunded);
    MarkListed(request, &use.is_listed);
    const Transfer& first = body.transfers.front();
    const bool refunds =
        IsPendingRefund(first) || (first.kind == TransferKind::kReverse && first.extras->payment.empty());
    const bool changes_hold = ChangesHold(first.kind) && first.extras->payment.empty();
    if (request.amount != 0 && flow_.HighestNet(asked, changes_hold ? flow_.hold_payers() : flow_.payers()) >
                                   WideAmount(request.amount))
      return BrokenGuard::kAmount;
    if (!refunds) return BrokenGuard::kNone;
    if (!request.over_refund && ExcessOverLimit(flow_, flow_.payers(), use) != WideAmount{})
      return BrokenGuard::kOrderLimit;
    if (GivesReplacedAccountMoney(body)) return BrokenGuard::kPaidBy;
    const bool spreads =
        !request.keep.empty() && request.of == order_.transaction.id && UnbalancesItem(use.before, asked);
    return spreads ? BrokenGuard::kKeep : BrokenGuard::kNone;
  }

 private:
  /// An expiry is not among the related transactions, so a pending refund that expired counts only with what was captured.
  void Count(const TransferRead& read, size_t number, size_t leg, LimitUse* use) {
    const Transfer& transfer = read.transaction.transfers[number];
    Amount amount = AmountOf(read, number);
    if (const FollowUp* row = RowOfTransfer(read, number); row != nullptr && IsPendingRefund(transfer)) {
      const Amount released = amount - std::min(amount, row->posted + row->remaining);
      const auto last = releases_.find(TransactionPart(row->last));
      if (last != releases_.end() && row->status != FollowUpStatus::kExpired) {
        last->second.emplace_back(leg, released);
      } else {
        amount -= released;
      }
    }
    const TransferType type = TypeOfTransfer(transfer);
    if (type == TransferType::kCapture) totals_[leg].captured += amount;
    if (type == TransferType::kRefundReversal)
      totals_[leg].refunded -= std::min(amount, totals_[leg].refunded);
    if (!IsPendingRefund(transfer) &&
        (type != TransferType::kRefund || transfer.kind != TransferKind::kReverse))
      return;
    totals_[leg].refunded += amount;
    use->refunded[leg].Add(amount);
  }

  void MarkListed(const FollowUpRequest& request, std::vector<bool>* is_listed) const {
    const auto mark = [&](const std::string& key) {
      if (const auto leg = leg_of_.find(key); leg != leg_of_.end()) (*is_listed)[leg->second] = true;
      const auto named = flow_.terms().legs_by_name.find(key);
      if (named == flow_.terms().legs_by_name.end()) return;
      for (const size_t leg : named->second) (*is_listed)[leg] = true;
    };
    for (const std::string& key : request.keep) mark(key);
    for (const auto& [key, amount] : request.amounts) mark(key);
  }

  /// Whether the legs of an item added up on an account that the money passes through, and those of its refund do not.
  bool UnbalancesItem(const std::vector<LegTotals>& before, const std::vector<Amount>& asked) const {
    std::vector<Amount> captured;
    std::vector<Amount> left;
    for (const LegTotals& leg : before) {
      if (leg.refunded > leg.captured) return false;
      captured.push_back(leg.captured);
      left.push_back(leg.refundable());
    }
    std::vector<size_t> numbers(before.size());
    std::iota(numbers.begin(), numbers.end(), 0);
    const ItemsOfLegs items = FindItems(flow_.terms(), numbers);
    const std::set<LedgerKey> passing = PassThroughAccounts(FlowOf(order_, captured));
    const auto by_item = [&](const std::vector<Amount>& amounts) {
      return SeparateItems(FlowOf(order_, amounts), items, passing);
    };
    const std::set<LedgerKey> was_balanced = PassThroughAccounts(by_item(left));
    const std::set<LedgerKey> paid_balanced = PassThroughAccounts(by_item(captured));
    std::map<LedgerKey, WideAmount> nets;
    for (const FlowLeg& leg : by_item(asked)) {
      nets[leg.credit].Add(leg.amount);
      nets[leg.debit] = nets[leg.debit] - leg.amount;
    }
    const WideAmount rounding(asked.size());  // scaling balances the account, but not each item to the unit
    return std::ranges::any_of(nets, [&](const auto& entry) {
      const auto& [account, net] = entry;
      return !passing.contains(account) && was_balanced.contains(account) &&
             paid_balanced.contains(account) && (net.is_negative() ? WideAmount{} - net : net) > rounding;
    });
  }

  const TransferRead& order_;
  const OrderFlow flow_;
  std::vector<LegTotals> totals_;
  std::map<std::string_view, size_t> leg_of_;  // by the id of a leg, or of a transfer that follows it
  /// By related transaction: what it releases of each leg's pending refunds.
  std::map<std::string_view, std::vector<std::pair<size_t, Amount>>> releases_;
};

}  // namespace

std::string_view NameOfBrokenGuard(BrokenGuard guard) {
  constexpr std::string_view kNames[] = {"", "exceeds_amount", "exceeds_payment", "paid_by_gain",
                                         "keep_changed_other_item"};
  return kNames[static_cast<size_t>(guard)];
}

std::vector<BrokenGuard> FindBrokenGuards(TransferRead order, const std::vector<TransferRead>& related) {
  std::vector<BrokenGuard> broken(related.size());
  if (related.empty() || !FollowedTransaction(order.transaction).empty() || IsDeclared(order.transaction))
    return broken;
  AddStandbyLegs(&order);
  OrderHistory history(order, related);
  std::ranges::transform(related, broken.begin(),
                         [&history](const TransferRead& read) { return history.Add(read); });
  return broken;
}

}  // namespace paxledger
