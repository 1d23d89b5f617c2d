#include "base/capacity/fair_shares.h"

#include <cmath>

#include "base/check.h"

namespace paxledger {
namespace {

size_t CountIn(const absl::flat_hash_map<uint64_t, size_t>& counts, uint64_t key) {
  const auto found = counts.find(key);
  return found == counts.end() ? 0 : found->second;
}

void SubtractFrom(absl::flat_hash_map<uint64_t, size_t>& counts, uint64_t key, size_t amount) {
  const auto found = counts.find(key);
  Check(found != counts.end() && found->second >= amount, "a claimant returns only what it holds");
  found->second -= amount;
  if (found->second == 0) counts.erase(found);
}

}  // namespace

// With a straight line, the second greedy ledger would take most of the reserve. The root leaves room for many more.
double FairShares::MustLeave(size_t held) const {
  const double part = static_cast<double>(held) / static_cast<double>(capacity_.limit);
  return static_cast<double>(capacity_.reserve) * std::sqrt(part);
}

bool FairShares::Admits(const Claimant& claimant, size_t amount) const {
  const size_t after = total_ + amount;
  if (after <= capacity_.limit || total_ == 0) return true;
  if (after > capacity_.limit + capacity_.reserve) return false;
  const auto left = static_cast<double>(capacity_.limit + capacity_.reserve - after);
  return left >= MustLeave(CountIn(ledgers_, claimant.ledger)) &&
         left >= MustLeave(CountIn(tenants_, claimant.tenant)) / 2;
}

void FairShares::Add(const Claimant& claimant, size_t amount) {
  if (amount == 0) return;
  total_ += amount;
  ledgers_[claimant.ledger] += amount;
  tenants_[claimant.tenant] += amount;
}

void FairShares::Remove(const Claimant& claimant, size_t amount) {
  if (amount == 0) return;
  SubtractFrom(ledgers_, claimant.ledger, amount);
  SubtractFrom(tenants_, claimant.tenant, amount);
  total_ -= amount;
}

size_t FairShares::HeldBy(const Claimant& claimant) const {
  return std::max(CountIn(ledgers_, claimant.ledger), CountIn(tenants_, claimant.tenant));
}

FairShares::Excess FairShares::ExcessOf(const Claimant& claimant) const {
  if (CountIn(ledgers_, claimant.ledger) > capacity_.limit / 4) return Excess::kOfLedger;
  return CountIn(tenants_, claimant.tenant) > capacity_.limit / 2 ? Excess::kOfTenant : Excess::kNone;
}

}  // namespace paxledger
