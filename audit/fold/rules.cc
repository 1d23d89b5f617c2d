#include "audit/fold/rules.h"

#include <algorithm>
#include <utility>

namespace paxledger::audit {
namespace {

constexpr int64_t kTriesOfDay = 24;

}  // namespace

void TimePlan(const BusinessDays& days, Day day, ByRules* plan) {
  plan->due_at_us = std::clamp<int64_t>(days.BeginOf(day), 1, kTimeMaxUs);
  plan->every_us = days.day_us / kTriesOfDay;
}

std::optional<BusinessDays> ShardRules::Set(const Place& place, std::string_view ledger, const Rules& rules) {
  const auto found = ledgers_.find(ledger);
  const Rules none;
  const Rules& before = found == ledgers_.end() ? none : found->second.rules;
  if (rules.version <= before.version || rules.closed_through < before.closed_through) return std::nullopt;
  const bool gives_versions = ShardOfAccount(KeyOf(ledger, ""), shards_) == place.shard;
  if (gives_versions && rules.version != before.version + 1) return std::nullopt;
  const bool closes = rules.closed_through != before.closed_through;
  const Day through = rules.closed_through.value_or(kFirstDay);
  if (closes && place.at_us < rules.days.EndOf(through)) return std::nullopt;
  Kept& kept = ledgers_[std::string(ledger)];
  if (closes) kept.gates.push_back({through, rules.days.EndOf(through), place.at_us});

  Rules old = std::exchange(kept.rules, rules);
  if (old.days == rules.days) return std::nullopt;
  return std::move(old.days);
}

const Rules& ShardRules::Of(std::string_view ledger) const {
  const auto found = ledgers_.find(ledger);
  return found == ledgers_.end() ? none_ : found->second.rules;
}

const BusinessDays& ShardRules::DaysOf(std::string_view ledger) const { return Of(ledger).days; }

std::vector<std::string> ShardRules::LedgersWithChart() const {
  std::vector<std::string> ledgers;
  for (const auto& [ledger, kept] : ledgers_) {
    if (!kept.rules.chart.bytes.empty()) ledgers.push_back(ledger);
  }
  return ledgers;
}

bool ShardRules::IsClosed(std::string_view ledger, const BodyTransfer& transfer) const {
  const auto found = ledgers_.find(ledger);
  if (found == ledgers_.end() || found->second.gates.empty()) return false;
  const Day through = found->second.gates.back().through;
  if (transfer.effective_on.has_value()) return *transfer.effective_on <= through;
  return transfer.effective_at_us < found->second.rules.days.EndOf(through);
}

ByRules ShardRules::Judge(const Body& body) const {
  ByRules judged;
  for (const BodyTransfer& transfer : body.transfers) {
    if (transfer.kind == TransferKind::kPlan)
      TimePlan(DaysOf(transfer.debit_ledger), transfer.execute_on, &judged);
    // What names no day is of the day of its commit, and no gate comes before the end of its period.
    if (transfer.IsAboutPlan() || (transfer.effective_at_us == 0 && !transfer.effective_on.has_value()))
      continue;
    for (std::string_view ledger : {body.ledger, transfer.debit_ledger, transfer.credit_ledger})
      judged.behind_gate = judged.behind_gate || IsClosed(ledger, transfer);
  }
  return judged;
}

const ShardRules::Gate* ShardRules::GateOf(std::string_view ledger, Day day) const {
  const auto found = ledgers_.find(ledger);
  if (found == ledgers_.end()) return nullptr;
  const std::vector<Gate>& gates = found->second.gates;
  const auto gate =
      std::partition_point(gates.begin(), gates.end(), [day](const Gate& g) { return g.through < day; });
  return gate == gates.end() ? nullptr : &*gate;
}

}  // namespace paxledger::audit
