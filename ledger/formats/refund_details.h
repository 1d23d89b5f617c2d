#pragma once

#include <algorithm>
#include <optional>

#include "ledger/refusal.h"
#include "ledger/transfer.h"

/// How the three amounts of a declined refund are stored. `RefusalFigures` has room for two, and the third is usually their difference.
/// Format:  docs/internals/formats.md#commands
namespace paxledger {

struct RefundDetails {
  Amount paid = 0;
  Amount refunded = 0;  // can exceed `paid - refundable`, for example after `over_refund`
  Amount refundable = 0;
};

inline Amount ImpliedRefunded(Amount paid, Amount refundable) { return paid - std::min(paid, refundable); }

/// For a refund of one transfer. Nothing is left of a transfer that was refunded beyond its amount, so `left` then has what was refunded.
inline RefusalFigures FiguresOfRefund(const RefundDetails& details, LogTime at) {
  const Amount left = details.refunded > details.paid ? details.refunded : details.refundable;
  return {at, std::nullopt, Bound::kRefund, details.paid, left, {}, {}};
}

/// For a declined refund of a whole transaction, which has guards already. No shard checks this kind of guard. Needs format level 13.
inline void RecordRefunded(Amount refunded, Derivation* derived) {
  if (refunded == ImpliedRefunded(derived->total, derived->left)) return;
  const Guard& first = derived->guards.front();
  derived->guards.push_back({Guard::Of::kSetShare, first.shard, first.id, 0, refunded, 0});
}

/// `figures` have the bound kRefund, and are those of the decline of `refund`.
inline RefundDetails DetailsOfRefund(const RefusalFigures& figures, const Transaction& refund) {
  if (refund.derived->total == 0 && figures.left > figures.limit) return {figures.limit, figures.left, 0};
  const auto& guards = refund.derived->guards;
  const auto recorded = std::ranges::find(guards, Guard::Of::kSetShare, &Guard::of);
  return {figures.limit,
          recorded == guards.end() ? ImpliedRefunded(figures.limit, figures.left) : recorded->left,
          figures.left};
}

}  // namespace paxledger
