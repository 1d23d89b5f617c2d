#include "ledger/payments/holds/set_shares.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <string_view>

namespace paxledger {
namespace {

/// A leg that was open at the order's last adjustment. If none is open now, that is one which expired, or else one with something left.
std::optional<size_t> LegWithSetShares(const TransferRead& order) {
  const auto rank = [&order](size_t leg) {
    const FollowUp* row = RowOfTransfer(order, leg);
    if (row == nullptr || row->uncaptured() == 0) return 0;
    return row->status == FollowUpStatus::kHeld ? 3 : (row->status == FollowUpStatus::kExpired ? 2 : 1);
  };
  size_t best = 0;
  for (size_t i = 1; i < order.transaction.transfers.size(); ++i) best = rank(i) > rank(best) ? i : best;
  return rank(best) == 0 ? std::nullopt : std::optional(best);
}

}  // namespace

bool RepeatsSetShares(const FollowUpRequest& request) {
  return request.kind == TransferKind::kPost || request.kind == TransferKind::kAdjust ||
         (ChangesHold(request.kind) && IsActive(Feature::kAdvices, request.level));
}

std::string ChangeWithSetShares(const FollowUpRequest& request, const TransferRead& order) {
  if (!RepeatsSetShares(request)) return "";
  const std::optional<size_t> open = LegWithSetShares(order);
  if (!open.has_value() || !HasSources(order.transaction)) return "";
  const FollowUp& row = *RowOfTransfer(order, *open);
  if (row.status != FollowUpStatus::kHeld && !request.advice) return "";
  const std::string_view last = TransactionPart(row.last);
  const bool was_changed = !last.empty() && last != order.transaction.id;
  return std::string(was_changed && TermsOfOrder(order.transaction).has_rules() ? last : "");
}

SetShares SetSharesOf(const OrderState& state, const OrderTerms& terms) {
  std::map<std::string_view, Amount> by_leg;
  for (const Guard& guard : state.last_change_guards) {
    if (guard.of == Guard::Of::kSetShare) by_leg.emplace(guard.id, guard.left);
  }
  SetShares set(terms.shares.size());
  for (size_t n = 0; n < set.size(); ++n) {
    const auto amount = by_leg.find(state.order.transaction.transfers[terms.shares[n].booked_leg].id);
    if (amount != by_leg.end()) set[n] = amount->second;
  }
  return set;
}

void AddSetShareGuards(const OrderState& state, const OrderTerms& terms, const SetShares& set,
                       std::vector<Guard>* guards) {
  const std::vector<Transfer>& legs = state.order.transaction.transfers;
  const std::optional<size_t> open = LegWithSetShares(state.order);
  if (!open.has_value()) return;
  // An adjustment can set a share without changing any amount, which the other guards would not notice.
  Guard unchanged = *std::ranges::find(*guards, legs[*open].id, &Guard::id);
  unchanged.of = Guard::Of::kLastChange;
  unchanged.left = FingerprintOfChange(RowOfTransfer(state.order, *open)->last);
  unchanged.used = 0;
  guards->push_back(unchanged);
  for (size_t n = 0; n < set.size(); ++n) {
    if (const std::optional<Amount>& amount = set[n])
      guards->push_back(
          {Guard::Of::kSetShare, unchanged.shard, legs[terms.shares[n].booked_leg].id, 0, *amount, 0});
  }
}

}  // namespace paxledger
