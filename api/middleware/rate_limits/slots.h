#pragma once

#include <cstddef>
#include <list>
#include <memory>
#include <mutex>
#include <optional>

#include "absl/functional/any_invocable.h"
#include "base/capacity/fair_shares.h"

namespace paxledger {

struct Call;

/// The ledger of the call, and the tenant that its credential stands for. A credential for all ledgers belongs to the platform, so each ledger
/// that it names is a tenant of its own. Calls without a ledger have one more claimant for each tenant, one for the platform, and one for callers
/// without a credential.
Claimant ClaimantOf(const Call& call);

/// The places of one resource, divided by `FairShares`. Take a slot before the first wait, or many requests at once would all find room. A
/// request that returned its slot to continue later waits for one. A new request does not wait.
/// Owns:    nothing; outlives its slots.
/// Threads: any.
class Slots {
 public:
  explicit Slots(SharedLimit capacity) : shares_(capacity) {}
  explicit Slots(size_t limit) : Slots(SharedLimit::WithReserve(limit)) {}
  Slots(const Slots&) = delete;
  Slots& operator=(const Slots&) = delete;

  struct GiveBack {
    Claimant claimant;
    size_t amount;
    void operator()(Slots* slots) const { slots->Free(claimant, amount); }
  };
  /// Free again when it is destroyed.
  using Slot = std::unique_ptr<Slots, GiveBack>;
  static Claimant HolderOf(const Slot& slot) { return slot.get_deleter().claimant; }

  /// nullptr: there is no room for this claimant.
  Slot Take(const Claimant& claimant, size_t amount = 1);
  bool HasRoom(const Claimant& claimant, size_t amount) const;
  /// Makes `slot` hold `amount` in all. False: there is no room, and it holds what it held.
  bool Grow(Slot& slot, size_t amount);
  /// Calls `ready` with a slot, at once or when the claimant's turn comes. `ready` is dropped if the slots are destroyed before.
  void Await(const Claimant& claimant, absl::AnyInvocable<void(Slot)> ready);

  void set_capacity(SharedLimit capacity);
  void set_limit(size_t limit) { set_capacity(SharedLimit::WithReserve(limit)); }
  size_t taken() const;
  /// Somebody waits for a slot, so each holder should return its own now and then.
  bool is_awaited() const;
  /// Since the last slot came back, somebody was rejected who held no more than `holder` does.
  bool IsWantedFrom(const Claimant& holder) const;

 private:
  struct Waiter {
    Claimant claimant;
    absl::AnyInvocable<void(Slot)> ready;
  };

  void Free(const Claimant& claimant, size_t amount);

  mutable std::mutex mutex_;  // guards all that follows
  FairShares shares_;
  std::optional<size_t> least_held_by_rejected_;
  std::list<Waiter> waiting_;
};

}  // namespace paxledger
