#include "ledger/payments/holds/share_split.h"

#include <algorithm>
#include <utility>

namespace paxledger {
namespace {

/// A rest that gives up its hold has taken all that was left of its leg, so nothing backs the holds of the shares that the request lists.
void ReleaseUnbackedHolds(const OrderTerms& terms, const DeductedFrom& from,
                          std::vector<bool>* replaces_hold) {
  const size_t count = terms.shares.size();
  std::vector<bool> is_used_up(count);
  for (const OrderTerms::Share& share : terms.shares) {
    if (share.rule.has_value() && share.rule->is_rest && (*replaces_hold)[share.booked_leg])
      is_used_up[share.rule->of.front()] = true;
  }
  std::vector<bool> is_released(count);
  for (size_t n = 0; n < count; ++n) {
    const std::optional<ShareRule>& rule = terms.shares[n].rule;
    if (!rule.has_value()) continue;
    const std::optional<size_t> pool = from[n];
    is_released[n] =
        std::ranges::all_of(from.BasesOf(n, *rule), [&](size_t base) { return is_released[base]; }) ||
        (pool.has_value() && is_used_up[*pool]);
    for (const OrderTerms::Part& part : terms.shares[n].parts) {
      if (is_released[n]) (*replaces_hold)[part.leg] = true;
    }
  }
}

}  // namespace

ShareSplit::ShareSplit(const FollowUpRequest& request, const OrderFlow& flow, const OrderShares& shares,
                       const SourceDraws& draws, const std::vector<Amount>& held, const SetShares& set)
    : request_(request),
      flow_(flow),
      terms_(flow.terms()),
      shares_(shares),
      draws_(draws),
      held_(held),
      may_exceed_(request.over_capture || request.kind == TransferKind::kAdjust) {
  for (size_t n = 0; n < terms_.shares.size(); ++n) {
    std::optional<ShareRule>& rule = rules_.emplace_back(terms_.shares[n].rule);
    if (const std::optional<Amount>& amount = set[n]; amount.has_value() && rule.has_value())
      rule = ShareRule{.of = rule->of, .fixed = *amount};
  }
  // With rules, the shares are the lines of the request.
  from_ = terms_.has_rules() ? terms_.deducted_from
                             : DeductedFrom{std::vector<std::optional<size_t>>(rules_.size()), {}};
}

std::vector<ShareInput> ShareSplit::Inputs() const {
  std::vector<ShareInput> inputs;
  for (size_t n = 0; n < terms_.shares.size(); ++n) {
    const std::optional<ShareRule>& rule = rules_[n];
    inputs.push_back({rule.has_value() ? &*rule : nullptr, std::nullopt, shares_.captured[n], shares_.held[n],
                      may_exceed_ ? kTransferAmountMax : shares_.held[n]});
  }
  return inputs;
}

ShareSplit::Trial ShareSplit::Evaluate(std::vector<ShareInput> inputs) const {
  Trial trial{std::move(inputs), {}, {}, 0};
  trial.shares =
      ApplyShares(trial.inputs, from_, {request_.keeps_rest, request_.amount == 0 && !request_.only_named});
  const std::vector<Amount>& amounts = trial.shares.amounts;
  HoldAmounts& result = trial.result;
  result.drawn = draws_.Divide(amounts);
  result.replaces_hold.resize(held_.size());
  // What stays on hold cannot pay for the increase of another leg.
  std::vector<Amount> with_kept = amounts;
  for (size_t n = 0; n < amounts.size(); ++n) {
    if (request_.keeps_rest && !trial.shares.replaces_hold[n])
      with_kept[n] = std::max(amounts[n], shares_.held[n]);
  }
  const SourceDraws::Result raised = with_kept == amounts ? result.drawn : draws_.Divide(with_kept);
  result.drawn.short_leg = raised.short_leg;
  for (size_t n = 0; n < amounts.size(); ++n) {
    for (const OrderTerms::Part& part : terms_.shares[n].parts) {
      if (with_kept[n] == amounts[n]) result.drawn.legs[part.leg] = raised.legs[part.leg];
      result.replaces_hold[part.leg] = trial.shares.replaces_hold[n];
    }
  }
  if (const std::optional<size_t> exceeded = trial.shares.exceeded)
    result.decline = {Outcome::kSharesExceedAmount, terms_.shares[*exceeded].booked_leg,
                      trial.shares.available, trial.shares.needed};
  trial.total = CappedAmount(flow_.Total(result.drawn.legs, flow_.hold_payers()));
  return trial;
}

HoldAmounts ShareSplit::ByLeg(const std::vector<Amount>& asked, const std::vector<Listed>& listed) const {
  std::vector<ShareInput> inputs = Inputs();
  std::vector<Listed> share_listed(inputs.size(), Listed::kNot);
  for (size_t n = 0; n < inputs.size(); ++n) {
    WideAmount sum;
    for (const OrderTerms::Part& part : terms_.shares[n].parts) {
      sum.Add(asked[part.leg]);
      share_listed[n] = std::max(share_listed[n], listed[part.leg]);
    }
    if (inputs[n].rule == nullptr || share_listed[n] != Listed::kNot) inputs[n].amount = CappedAmount(sum);
  }
  Trial trial = Evaluate(std::move(inputs));
  HoldAmounts& result = trial.result;
  std::optional<HoldAmounts::Decline> above_hold;
  const auto compare = [&](Amount amount, size_t leg, Amount held) {
    if (amount > held && !may_exceed_ && !above_hold.has_value())
      above_hold = {Outcome::kAmountExceedsPending, leg, held};
  };
  for (size_t n = 0; n < share_listed.size(); ++n) {
    const OrderTerms::Share& share = terms_.shares[n];
    if (share_listed[n] == Listed::kById) {
      for (const OrderTerms::Part& part : share.parts) {
        result.drawn.legs[part.leg] = asked[part.leg];
        compare(asked[part.leg], part.leg, held_[part.leg]);
      }
    } else if (!trial.shares.replaces_hold[n]) {
      compare(trial.shares.amounts[n], share.booked_leg, shares_.held[n]);
    }
  }
  if (above_hold.has_value()) result.decline = above_hold;
  if (request_.keeps_rest) ReleaseUnbackedHolds(terms_, from_, &result.replaces_hold);
  if (!result.decline.has_value()) CheckRests(trial.shares.amounts, &result);
  if (!result.drawn.short_leg.has_value() && std::ranges::count(share_listed, Listed::kById) != 0)
    result.drawn = draws_.Check(result.drawn.legs);
  return std::move(result);
}

void ShareSplit::CheckRests(const std::vector<Amount>& amounts, HoldAmounts* result) const {
  struct Sums {
    WideAmount captured;   // after the request
    WideAmount with_hold;  // the same, and what is held then
  };
  std::vector<Sums> own(amounts.size());
  std::vector<Sums> of_shares(amounts.size());
  for (size_t n = 0; n < amounts.size(); ++n) {
    const bool keeps_hold = request_.keeps_rest && !result->replaces_hold[terms_.shares[n].booked_leg];
    const WideAmount before(shares_.captured[n]);
    own[n] = {before + (request_.kind == TransferKind::kPost ? amounts[n] : 0),
              before + std::max(amounts[n], keeps_hold ? shares_.held[n] : 0)};
    if (const std::optional<size_t> leg = from_[n]) {
      of_shares[*leg].captured.Add(own[n].captured);
      of_shares[*leg].with_hold.Add(own[n].with_hold);
    }
  }
  for (const std::optional<ShareRule>& rule : rules_) {
    if (!rule.has_value() || !rule->is_rest) continue;
    const size_t first = rule->of.front();  // a rest takes a whole pool
    const size_t leg = terms_.shares[first].booked_leg;
    Sums pool;
    for (const size_t one : rule->of)
      pool = {pool.captured + own[one].captured, pool.with_hold + own[one].with_hold};
    for (const auto sum : {&Sums::with_hold, &Sums::captured}) {
      const WideAmount& available = pool.*sum;
      const WideAmount& needed = of_shares[first].*sum;
      if (needed > available && !result->decline.has_value())
        result->decline = {Outcome::kSharesExceedAmount, leg, CappedAmount(available), CappedAmount(needed)};
    }
    if (of_shares[first].with_hold < pool.with_hold) result->stranded_leg = leg;
  }
}

std::optional<ShareSplit::Trial> ShareSplit::AtScale(Amount scale, const std::vector<bool>& selected) const {
  std::vector<ShareInput> inputs = Inputs();
  OrderShares scaled{{}, shares_.payers, {}, {}};
  std::vector<size_t> items;
  for (size_t n = 0; n < inputs.size(); ++n) {
    if (inputs[n].rule != nullptr) continue;
    inputs[n].amount = 0;
    if (!selected[terms_.shares[n].booked_leg]) continue;
    items.push_back(n);
    scaled.legs.push_back(shares_.legs[n]);
    scaled.captured.push_back(shares_.captured[n]);
    scaled.held.push_back(shares_.held[n]);
  }
  const std::optional<std::vector<Amount>> split =
      items.empty() ? std::nullopt : SplitByShares(scaled, scale);
  if (!split.has_value()) return std::nullopt;
  for (size_t k = 0; k < items.size(); ++k) inputs[items[k]].amount = (*split)[k];
  return Evaluate(std::move(inputs));
}

std::optional<HoldAmounts> ShareSplit::ByTotal(const std::vector<bool>& selected) const {
  const Amount amount = request_.amount;
  if (request_.only.empty() && flow_.Total(held_, flow_.hold_payers()) == WideAmount(amount))
    return HoldAmounts{{held_}};
  std::optional<Trial> reached = AtScale(amount, selected);
  if (reached.has_value() && reached->total == amount) return std::move(reached->result);

  // The payers also pay or receive shares, which are not proportional. Find the lowest scale at which the total is reached.
  Amount too_low = 0;
  Amount enough = amount;
  std::vector<Amount> below(terms_.shares.size());
  while (reached.has_value() && reached->total < amount) {
    if (enough == kTransferAmountMax) return std::nullopt;
    below = std::move(reached->shares.amounts);
    too_low = std::exchange(enough, std::min(2 * enough, kTransferAmountMax));
    reached = AtScale(enough, selected);
  }
  while (reached.has_value() && enough > too_low + 1) {
    const Amount middle = too_low + (enough - too_low) / 2;
    std::optional<Trial> tried = AtScale(middle, selected);
    if (tried.has_value() && tried->total < amount) {
      too_low = middle;
      below = std::move(tried->shares.amounts);
    } else {
      enough = middle;
      reached = std::move(tried);
    }
  }
  if (!reached.has_value()) return std::nullopt;
  return reached->total == amount ? std::move(reached->result) : TrimExcess(*reached, below);
}

bool ShareSplit::CountsInTotal(size_t share, const Trial& trial) const {
  const Payers& payers = flow_.hold_payers();
  return std::ranges::any_of(terms_.shares[share].parts, [&](const OrderTerms::Part& part) {
    const FlowLeg& leg = flow_.legs()[part.leg];
    return trial.result.drawn.legs[part.leg] != 0 && payers.contains(leg.debit) &&
           !payers.contains(leg.credit) && leg.asset == flow_.legs().front().asset;
  });
}

HoldAmounts ShareSplit::TrimExcess(const Trial& reached, const std::vector<Amount>& below) const {
  std::vector<ShareInput> inputs = reached.inputs;
  Amount excess = reached.total - request_.amount;
  for (size_t n = inputs.size(); n-- > 0 && excess != 0;) {
    const ShareRule* rule = inputs[n].rule;
    const Amount amount = reached.shares.amounts[n];
    if (rule == nullptr || from_[n].has_value() || amount <= below[n] ||
        inputs[n].captured + amount <= FixedPartOf(*rule) || !CountsInTotal(n, reached))
      continue;
    inputs[n].ceiling = amount - 1;
    --excess;
  }
  Trial trimmed = Evaluate(std::move(inputs));
  if (trimmed.total != request_.amount && !trimmed.result.decline.has_value())
    trimmed.result.decline = {Outcome::kSharesExceedAmount, terms_.shares.front().booked_leg, request_.amount,
                              reached.total};
  return std::move(trimmed.result);
}

}  // namespace paxledger
