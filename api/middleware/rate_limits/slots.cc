#include "api/middleware/rate_limits/slots.h"

#include <algorithm>
#include <string>
#include <utility>

#include "absl/hash/hash.h"
#include "api/middleware/authentication/admission.h"

namespace paxledger {

// The hashes have a seed that differs in each process, so nobody can choose a name that shares the count of another ledger.
Claimant ClaimantOf(const Call& call) {
  const Principal* principal = call.permit.principal.get();
  if (principal == nullptr) return {};
  const uint64_t ledger = absl::HashOf(call.ledger);
  if (call.permit.covers_all() && !principal->sandboxes_only) return {ledger, ledger};
  // Not the key's name: a tenant can have any number of keys and tokens. A sum, so that the order does not count.
  uint64_t tenant = 1;
  for (const std::string& pattern : principal->ledgers) tenant += absl::HashOf(pattern);
  return {call.ledger.empty() ? tenant : ledger, tenant};
}

Slots::Slot Slots::Take(const Claimant& claimant, size_t amount) {
  std::lock_guard lock(mutex_);
  if (!shares_.Admits(claimant, amount)) {
    least_held_by_rejected_ = std::min(least_held_by_rejected_.value_or(SIZE_MAX), shares_.HeldBy(claimant));
    return nullptr;
  }
  shares_.Add(claimant, amount);
  return {this, {claimant, amount}};
}

bool Slots::HasRoom(const Claimant& claimant, size_t amount) const {
  std::lock_guard lock(mutex_);
  return shares_.Admits(claimant, amount);
}

bool Slots::Grow(Slot& slot, size_t amount) {
  GiveBack& held = slot.get_deleter();
  std::lock_guard lock(mutex_);
  // It is treated like a new request for the whole amount, or its own first part would count against it.
  shares_.Remove(held.claimant, held.amount);
  const bool has_room = shares_.Admits(held.claimant, amount);
  if (has_room) held.amount = amount;
  shares_.Add(held.claimant, held.amount);
  return has_room;
}

void Slots::Await(const Claimant& claimant, absl::AnyInvocable<void(Slot)> ready) {
  std::unique_lock lock(mutex_);
  if (!shares_.Admits(claimant)) return waiting_.push_back({claimant, std::move(ready)});
  shares_.Add(claimant);
  lock.unlock();
  ready(Slot(this, {claimant, 1}));
}

void Slots::Free(const Claimant& claimant, size_t amount) {
  std::unique_lock lock(mutex_);
  shares_.Remove(claimant, amount);
  least_held_by_rejected_.reset();
  while (true) {
    const auto next =
        std::ranges::find_if(waiting_, [this](const Waiter& one) { return shares_.Admits(one.claimant); });
    if (next == waiting_.end()) return;
    const Claimant served = next->claimant;
    absl::AnyInvocable<void(Slot)> ready = std::move(next->ready);
    waiting_.erase(next);
    shares_.Add(served);
    lock.unlock();
    std::exchange(ready, nullptr)(Slot(this, {served, 1}));
    lock.lock();
  }
}

void Slots::set_capacity(SharedLimit capacity) {
  std::lock_guard lock(mutex_);
  shares_.set_capacity(capacity);
}

size_t Slots::taken() const {
  std::lock_guard lock(mutex_);
  return shares_.total();
}

bool Slots::is_awaited() const {
  std::lock_guard lock(mutex_);
  return !waiting_.empty();
}

bool Slots::IsWantedFrom(const Claimant& holder) const {
  std::lock_guard lock(mutex_);
  return least_held_by_rejected_.has_value() && *least_held_by_rejected_ <= shares_.HeldBy(holder);
}

}  // namespace paxledger
