#include "ledger/payments/holds/amount_split.h"

#include <algorithm>
#include <cstddef>
#include <utility>

namespace paxledger {

std::optional<SourceDraws::Result> SplitAmount(const OrderFlow& flow, const OrderShares& shares,
                                               const SourceDraws& draws, const std::vector<Amount>& held,
                                               Amount amount) {
  const auto split_at = [&](Amount scale) -> std::optional<SourceDraws::Result> {
    const std::optional<std::vector<Amount>> split = scale == 0 ? shares.held : SplitByShares(shares, scale);
    return split.has_value() ? std::optional(draws.Divide(*split)) : std::nullopt;
  };
  if (flow.hold_payers() == flow.share_payers()) return split_at(amount);

  // What sponsors pay is not proportional. Find the lowest scale at which the total is reached.
  const auto total_of = [&](const std::vector<Amount>& legs) {
    return CappedAmount(flow.Total(legs, flow.hold_payers()));
  };
  const bool raises = amount > total_of(held);
  const Amount held_scale = CappedAmount(flow.Total(held, flow.share_payers()));
  Amount too_low = raises ? held_scale : 0;
  Amount enough = raises ? amount : std::min(amount, held_scale);
  std::optional<SourceDraws::Result> best = split_at(enough);
  while (best.has_value() && enough > too_low + 1) {
    const Amount middle = too_low + (enough - too_low) / 2;
    std::optional<SourceDraws::Result> tried = split_at(middle);
    if (tried.has_value() && total_of(tried->legs) < amount) {
      too_low = middle;
    } else {
      enough = middle;
      best = std::move(tried);
    }
  }
  if (!best.has_value() || total_of(best->legs) < amount) return std::nullopt;

  // The last step can also have raised a sponsor's leg. Taking that back keeps the leg within rounding of its share.
  Amount excess = total_of(best->legs) - amount;
  for (size_t i = held.size(); i-- > 0;) {
    const FlowLeg& leg = flow.legs()[i];
    if (!flow.hold_payers().contains(leg.debit) || flow.share_payers().contains(leg.debit) ||
        flow.hold_payers().contains(leg.credit) || leg.asset != flow.legs().front().asset)
      continue;
    const Amount less = std::min(excess, best->legs[i]);
    best->legs[i] -= less;
    excess -= less;
  }
  // If the sources cannot pay, the request is declined for that, however the amount would have been rounded.
  return excess == 0 || best->short_leg.has_value() ? best : std::nullopt;
}

}  // namespace paxledger
