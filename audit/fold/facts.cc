#include "audit/fold/facts.h"

#include <algorithm>
#include <string>

#include "audit/fold/sandbox_books.h"

namespace paxledger::audit {
namespace {

constexpr int64_t kHourUs = int64_t{3600} * 1'000'000;

LargeTransfer Named(const FlowBook::Movement& m) {
  return {std::string(ClientsName(m.ledger)),
          std::string(m.id),
          std::string(m.debit_account),
          std::string(m.credit_account),
          "",
          m.amount,
          m.committed_at_us,
          std::string(m.reference)};
}

}  // namespace

void FlowBook::AddForced(const Movement& m) {
  if (IsOfSandbox(m.ledger)) return;
  ++forced_total_;
  forced_.emplace_back(m.asset, Named(m));
  if (forced_.size() > kForcedKept) forced_.pop_front();
}

void FlowBook::AddAdvice(const Movement& m) {
  if (!IsOfSandbox(m.ledger)) ++advice_total_;
}

void FlowBook::Add(const Movement& m) {
  if (IsOfSandbox(m.ledger)) return;
  Flow& flow = flows_[{m.asset, m.committed_at_us / kHourUs * kHourUs}];
  ++flow.transfers;
  flow.amount.Add(m.amount);
  if (largest_.size() <= m.asset) largest_.resize(m.asset + 1);
  std::vector<LargeTransfer>& largest = largest_[m.asset];
  if (largest.size() == kLargestOfAsset && largest.back().amount >= m.amount) return;
  auto place = std::find_if(largest.begin(), largest.end(),
                            [&](const LargeTransfer& known) { return known.amount < m.amount; });
  largest.insert(place, Named(m));
  if (largest.size() > kLargestOfAsset) largest.pop_back();
}

void FlowBook::Report(const AssetNames& assets, AuditReport* report) const {
  for (const auto& [key, flow] : flows_)
    report->flows.push_back({assets.Name(key.first), key.second, flow.transfers, flow.amount});
  for (uint32_t asset = 0; asset < largest_.size(); ++asset) {
    for (LargeTransfer transfer : largest_[asset]) {
      transfer.asset = assets.Name(asset);
      report->largest.push_back(std::move(transfer));
    }
  }
  report->forced_total = forced_total_;
  report->advice_total = advice_total_;
  for (auto at = forced_.rbegin(); at != forced_.rend(); ++at)
    report->forced.emplace_back(at->second).asset = assets.Name(at->first);
}

}  // namespace paxledger::audit
