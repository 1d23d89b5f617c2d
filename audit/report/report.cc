#include "audit/report/report.h"

#include <algorithm>
#include <map>

namespace paxledger::audit {

int64_t BalancesAt(const AuditReport& report) {
  int64_t at_us = 0;
  for (const ShardFacts& shard : report.shards) at_us = std::max(at_us, shard.clock_us);
  return at_us;
}

std::vector<AssetFacts> TotalsByAsset(const AuditReport& report) {
  std::map<std::string_view, AssetFacts> sums;
  for (const AssetFacts& part : report.assets) {
    AssetFacts& sum = sums[part.asset];
    sum.asset = part.asset;
    sum.accounts += part.accounts;
    for (const auto figure : {&AssetFacts::debits_posted, &AssetFacts::credits_posted, &AssetFacts::held})
      (sum.*figure).Add(part.*figure);
  }
  std::vector<AssetFacts> totals;
  totals.reserve(sums.size());
  for (const auto& [asset, sum] : sums) totals.push_back(sum);
  return totals;
}

void HideOtherLedgers(AuditReport* report) {
  const std::string prefix = report->ledger + "/";
  report->indexes = {report->indexes.data_centres};
  std::erase_if(report->in_flight, [&](const InFlight& one) { return one.ledger != report->ledger; });
  for (Finding& finding : report->findings) {
    const auto is_own = [&](const std::string& id) { return id.starts_with(prefix); };
    if (!finding.ids.empty() && std::ranges::all_of(finding.ids, is_own)) continue;
    finding = {finding.check,
               finding.shard,
               finding.index,
               {},
               "",
               "",
               finding.data_centre,
               "a check failed on data that is not only this ledger's. The report of the whole cluster has "
               "the details"};
  }
}

std::string_view CheckName(Check check) {
  switch (check) {
    case Check::kJournalWhole:
      return "journal_whole";
    case Check::kTransactionsBalance:
      return "transactions_balance";
    case Check::kTotalsEqualFold:
      return "totals_equal_fold";
    case Check::kLimitsHold:
      return "limits_hold";
    case Check::kIdsUnique:
      return "ids_unique";
    case Check::kHoldsResolvedOnce:
      return "holds_resolved_once";
    case Check::kOutcomesAgree:
      return "outcomes_agree";
    case Check::kTransactionsFinish:
      return "transactions_finish";
    case Check::kClearingPairs:
      return "clearing_pairs";
    case Check::kTimeMonotonic:
      return "time_monotonic";
    case Check::kReplicasAgree:
      return "replicas_agree";
    case Check::kIndexesMatch:
      return "indexes_match";
  }
  return "";
}

std::string_view VerdictName(Verdict verdict) {
  switch (verdict) {
    case Verdict::kPass:
      return "pass";
    case Verdict::kFail:
      return "fail";
    case Verdict::kIncomplete:
      return "incomplete";
  }
  return "";
}

}  // namespace paxledger::audit
