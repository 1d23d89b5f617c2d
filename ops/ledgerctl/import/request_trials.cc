#include "ops/ledgerctl/import/request_trials.h"

#include <map>

#include "absl/hash/hash.h"

namespace paxledger {

void TrialFilter::AddOpenAccount(std::string_view id, std::string_view asset) {
  const auto next = static_cast<uint32_t>(asset_numbers_.size());
  assets_by_account_[absl::HashOf(id)] = asset_numbers_.try_emplace(std::string(asset), next).first->second;
}

bool TrialFilter::Covers(const ImportLine& line, const PlainAdvice& advice) const {
  const auto debit = assets_by_account_.find(absl::HashOf(std::string_view(line.accounts[0].id)));
  const auto credit = assets_by_account_.find(absl::HashOf(std::string_view(line.accounts[1].id)));
  if (debit == assets_by_account_.end() || credit == assets_by_account_.end()) return false;
  if (debit == credit || debit->second != credit->second) return false;
  if (advice.asset.empty()) return true;
  const auto named = asset_numbers_.find(advice.asset);
  return named != asset_numbers_.end() && named->second == debit->second;
}

TrialFilter::Selection TrialFilter::Select(std::span<const ImportLine* const> lines) const {
  struct Earliest {
    int64_t date = 0;
    size_t line = 0;
  };
  // Only the ledger's calendar can compare a day with a time, so each kind of date has its own sample.
  std::map<PlainAdvice::Dating, Earliest> earliest;
  Selection selection;
  for (size_t i = 0; i < lines.size(); ++i) {
    const std::optional<PlainAdvice>& advice = lines[i]->plain_advice;
    if (!advice.has_value() || !Covers(*lines[i], *advice)) continue;
    selection.covered.push_back(i);
    Earliest& found = earliest.try_emplace(advice->dating, Earliest{advice->date, i}).first->second;
    if (advice->date < found.date) found = {advice->date, i};
  }
  for (const auto& [dating, found] : earliest) selection.samples.push_back(found.line);
  return selection;
}

}  // namespace paxledger
