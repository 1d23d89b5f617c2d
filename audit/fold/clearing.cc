#include "audit/fold/clearing.h"

#include <algorithm>

#include "absl/strings/str_cat.h"

namespace paxledger::audit {
namespace {

/// 3 and -3 are three apart from zero.
std::string DistanceText(Amount sum) { return AmountText(std::min(sum, Amount{0} - sum)); }

}  // namespace

void ClearingPairs::Add(ShardId of, ShardId towards, uint32_t asset, const Totals& totals) {
  Totals& sum = sums_[{std::min(of, towards), std::max(of, towards), asset}];
  if (of < towards) {
    sum.debits_posted += totals.debits_posted;
    sum.credits_posted += totals.credits_posted;
    sum.debits_pending += totals.debits_pending;
    sum.credits_pending += totals.credits_pending;
  } else {
    sum.debits_posted -= totals.credits_posted;
    sum.credits_posted -= totals.debits_posted;
    sum.debits_pending -= totals.credits_pending;
    sum.credits_pending -= totals.debits_pending;
  }
}

void ClearingPairs::Report(const AssetNames& assets, const std::set<ShardId>& lost,
                           Findings& findings) const {
  for (const auto& [pair, sum] : sums_) {
    const auto& [low, high, asset] = pair;
    if (sum == Totals() || lost.contains(low) || lost.contains(high)) continue;
    findings.Add(
        Check::kClearingPairs, {low, LogIndex{}, 0}, {},
        absl::StrCat("the clearing accounts of shards ", low.value, " and ", high.value, " in ",
                     assets.Name(asset), " do not mirror each other"),
        "the debits of each equal the credits of the other",
        absl::StrCat("debits ", DistanceText(sum.debits_posted), " apart (pending ",
                     DistanceText(sum.debits_pending), "), credits ", DistanceText(sum.credits_posted),
                     " apart (pending ", DistanceText(sum.credits_pending), ")"));
  }
}

}  // namespace paxledger::audit
