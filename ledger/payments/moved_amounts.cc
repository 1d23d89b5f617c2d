#include "ledger/payments/moved_amounts.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>

#include "ledger/formats/shard_names.h"
#include "ledger/group_totals.h"
#include "ledger/payments/order_flow.h"
#include "ledger/payments/order_state.h"
#include "ledger/payments/share_payers.h"
#include "ledger/transfer_type.h"

namespace paxledger {
namespace {

std::set<std::string_view> LedgersCounting(const FlowLeg& leg, std::string_view owner) {
  return {ClientsName(owner), ClientsName(leg.debit.ledger), ClientsName(leg.credit.ledger)};
}

/// Or the first transfer, if it has no capture.
const Transfer& FirstCapture(const Transaction& body) {
  const auto capture = std::ranges::find(body.transfers, TransferKind::kPost, &Transfer::kind);
  return capture == body.transfers.end() ? body.transfers.front() : *capture;
}

/// For each transfer of `target`, what captures or refunds can still take of it.
std::map<std::string, Amount, std::less<>> AmountsLeft(const TransferRead& target, const Transaction& body) {
  const bool includes_ended = MayCaptureLate(FirstCapture(body));
  std::map<std::string, Amount, std::less<>> left;
  for (size_t i = 0; i < target.transaction.transfers.size(); ++i) {
    const FollowUp* row = RowOfTransfer(target, i);
    left[LegId(target.transaction, i)] =
        row == nullptr ? AmountOf(target, i) : (includes_ended ? row->uncaptured() : row->remaining);
  }
  return left;
}

/// By account: what the legs take from it, less what they give to it.
std::map<LedgerKey, WideAmount> NetOutflows(const Transaction& order, const std::vector<Amount>& amounts) {
  std::map<LedgerKey, WideAmount> nets;
  for (size_t i = 0; i < amounts.size(); ++i) {
    nets[DebitKey(order, order.transfers[i])].Add(amounts[i]);
    WideAmount& credited = nets[CreditKey(order, order.transfers[i])];
    credited = credited - amounts[i];
  }
  return nets;
}

/// Legs that are held as one were checked only on each account's net. So they authorise no part that moves an account further.
bool StaysWithinNets(const Transaction& order, const std::vector<Amount>& part,
                     const std::vector<Amount>& whole) {
  std::map<LedgerKey, WideAmount> allowed = NetOutflows(order, whole);
  return std::ranges::all_of(NetOutflows(order, part), [&allowed](const auto& of_account) {
    const auto& [account, net] = of_account;
    const WideAmount unused = allowed[account] - net;
    return net == WideAmount{} || unused == WideAmount{} || IsNegative(unused) == IsNegative(net);
  });
}

/// An advice forces only what its hold did not authorise.
void LeaveOutAuthorised(const TransferRead& order, Transaction* capture) {
  const Transaction& held = order.transaction;
  auto left = AmountsLeft(order, *capture);
  std::map<std::string_view, Amount> asked;
  for (const Transfer& transfer : capture->transfers) asked[transfer.of] = transfer.amount;
  std::vector<Amount> whole;
  std::vector<Amount> covered;
  for (size_t i = 0; i < held.transfers.size(); ++i) {
    const std::string id = LegId(held, i);
    whole.push_back(left[id]);
    const auto amount = asked.find(id);
    covered.push_back(amount == asked.end() ? 0 : std::min(amount->second, whole.back()));
  }
  if (held.transfers.front().extras->as_one && !StaysWithinNets(held, covered, whole)) return;
  for (Transfer& transfer : capture->transfers)
    transfer.amount -= std::min(transfer.amount, left[transfer.of]);
}

}  // namespace

MovedAmounts AmountsMovedBy(const std::vector<FlowLeg>& legs, std::string_view owner, Netting netting) {
  std::map<MovedAmounts::key_type, std::vector<FlowLeg>> groups;
  for (const FlowLeg& leg : legs) {
    if (leg.amount == 0) continue;
    for (const std::string_view ledger : LedgersCounting(leg, owner))
      groups[{std::string(ledger), leg.asset}].push_back(leg);
  }
  MovedAmounts amounts;
  for (const auto& [key, group] : groups) {
    WideAmount gross;
    for (const FlowLeg& leg : group) gross.Add(leg.amount);
    const WideAmount net = netting == Netting::kNone ? gross : TotalOf(group, key.second);
    amounts[key] = {CappedAmount(net),
                    CappedAmount(netting == Netting::kByLeg ? HighestTotalOf(group) : net)};
  }
  return amounts;
}

MovedAmounts AmountsMovedBy(const Transaction& follow_up, const TransferRead& order,
                            const std::optional<SharePayers>& payers_of_shares) {
  if (follow_up.transfers.empty()) return {};
  std::map<LedgerKey, std::string> assets;
  std::vector<FlowLeg> of_order = FlowOf(order, std::vector<Amount>(order.transaction.transfers.size()));
  for (size_t i = 0; i < of_order.size(); ++i) {
    RestoreReplacedAccounts(order.transaction, order.transaction.transfers[i], &of_order[i]);
    assets.insert({{of_order[i].debit, of_order[i].asset}, {of_order[i].credit, of_order[i].asset}});
  }
  TransferRead read{follow_up, {}, {}};
  std::vector<Amount> asked;
  std::vector<FlowLeg> legs;      // as they are booked
  std::vector<FlowLeg> restored;  // as they would be without `paid_by`
  std::map<std::string, WideAmount> paid_for_others;
  if (MayCaptureLate(FirstCapture(follow_up))) LeaveOutAuthorised(order, &read.transaction);
  for (Transfer& transfer : read.transaction.transfers) {
    FlowLeg& leg = legs.emplace_back(
        FlowLeg{DebitKey(follow_up, transfer), CreditKey(follow_up, transfer), {}, transfer.amount});
    RestoreReplacedAccounts(follow_up, transfer, &restored.emplace_back(leg));
    transfer.asset = leg.asset = restored.back().asset = assets[restored.back().credit];
    asked.push_back(transfer.amount);
    if (const std::optional<PaidFor>& replaced = transfer.extras->paid_for)
      paid_for_others[leg.asset].Add(replaced->is_replaced ? leg.amount : 0);
  }
  const bool is_pending = TypeOfTransaction(follow_up.transfers) == TransferType::kHold;
  MovedAmounts amounts =
      AmountsMovedBy(legs, follow_up.ledger, is_pending ? Netting::kByLeg : Netting::kTogether);
  if (paid_for_others.empty() && !payers_of_shares.has_value() && !IsDeclared(follow_up)) return amounts;

  // The owner sees the whole follow-up, whose total does not depend on who pays in place of another account.
  const OrderFlow flow(read, payers_of_shares);
  for (auto& [key, moved] : amounts) {
    const auto& [ledger, asset] = key;
    if (ledger != ClientsName(follow_up.ledger)) continue;
    moved.net = CappedAmount(flow.Reported(asked, flow.payers(), asset));
    moved.max = std::max({is_pending ? moved.max : 0, moved.net, CappedAmount(TotalOf(restored, asset)),
                          CappedAmount(paid_for_others[asset])});
  }
  return amounts;
}

bool SetOpenAmounts(const TransferRead& target, Transaction* body) {
  const auto is_as_one = [](const Transfer& transfer) { return transfer.extras->as_one; };
  const bool is_held_as_one = std::ranges::any_of(target.transaction.transfers, is_as_one);
  auto left = AmountsLeft(target, *body);
  for (Transfer& transfer : body->transfers) {
    if (is_held_as_one && transfer.kind == TransferKind::kPost && !is_as_one(transfer)) return false;
    const Amount rest = left[std::string(FollowedId(transfer))];
    if (transfer.amount == 0) transfer.amount = rest;
    if ((rest == 0 && !MayCaptureLate(transfer)) ||
        (transfer.amount > rest && !transfer.extras->over_capture))
      return false;
  }
  return true;
}

void DescribePayment(const TransferRead& order, FollowUpPreview* preview) {
  std::vector<Amount> paid(order.transaction.transfers.size());
  for (size_t i = 0; i < paid.size(); ++i) {
    const FollowUp* hold =
        order.transaction.transfers[i].kind == TransferKind::kHold ? RowOfTransfer(order, i) : nullptr;
    paid[i] = hold == nullptr ? AmountOf(order, i) : CappedAmount(WideAmount(hold->posted) + hold->remaining);
    if (hold != nullptr && hold->remaining != 0) preview->is_open = true;
  }
  preview->order = order.transaction.id;
  preview->paid = AmountsMovedBy(FlowOf(order, paid), order.transaction.ledger, Netting::kByLeg);
  if (!IsDeclared(order.transaction)) return;
  const OrderFlow flow(order);
  const auto own =
      preview->paid.find({std::string(ClientsName(order.transaction.ledger)), flow.legs().front().asset});
  if (own != preview->paid.end()) own->second.net = CappedAmount(flow.Total(paid, flow.payers()));
}

bool IsWithin(const MovedAmounts& amounts, const MovedAmounts& ceiling) {
  return std::ranges::all_of(amounts, [&ceiling](const auto& one) {
    const auto limit = ceiling.find(one.first);
    return limit != ceiling.end() && one.second.net <= limit->second.net &&
           one.second.max <= limit->second.max;
  });
}

}  // namespace paxledger
