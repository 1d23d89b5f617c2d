#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "absl/container/flat_hash_map.h"

namespace paxledger {

/// On whose behalf a resource is used. Both members are hashes, which are only compared.
struct Claimant {
  uint64_t ledger = 0;
  uint64_t tenant = 0;  // all ledgers that the same credential covers
  friend bool operator==(const Claimant&, const Claimant&) = default;
};

struct SharedLimit {
  size_t limit = 0;    // what one ledger can use if it is alone
  size_t reserve = 0;  // in addition, for ledgers that use less

  /// The reserve is an eighth of the limit. A small limit gets up to eight places, so that several ledgers find one.
  static constexpr SharedLimit WithReserve(size_t limit) {
    return {limit, std::max(limit / 8, std::min<size_t>(limit, 8))};
  }
};

/// Divides one resource of a node between ledgers (docs/internals/adr/0079-fair-shares-of-a-node.md). Below the limit, everybody is admitted.
/// Above it, the more a ledger holds, the more of the reserve it must leave free. So a ledger that holds less is always admitted before one that
/// holds more. The ledgers of one tenant together must leave half as much, so that more ledgers do not bring a tenant the whole reserve.
/// Pure. Memory: two counters for each claimant that holds something.
class FairShares {
 public:
  explicit FairShares(SharedLimit capacity) : capacity_(capacity) {}

  /// What is held stays held, even if it no longer fits.
  void set_capacity(SharedLimit capacity) { capacity_ = capacity; }
  /// Whether the claimant may take `amount` more. If nothing is held at all, any amount is admitted.
  bool Admits(const Claimant& claimant, size_t amount = 1) const;
  void Add(const Claimant& claimant, size_t amount = 1);
  void Remove(const Claimant& claimant, size_t amount = 1);

  size_t total() const { return total_; }
  bool is_over_limit() const { return total_ > capacity_.limit; }
  /// By its ledger or by its tenant, whichever is more.
  size_t HeldBy(const Claimant& claimant) const;

  /// For a cache, which drops something instead of rejecting. It drops from the claimant with the highest value first.
  enum class Excess : uint8_t {
    kNone,
    kOfTenant,  // holds more than half of the limit
    kOfLedger,  // holds more than a quarter
  };
  Excess ExcessOf(const Claimant& claimant) const;

 private:
  using Counts = absl::flat_hash_map<uint64_t, size_t>;  // without zeros

  /// The part of the reserve that must stay free if somebody who holds `held` takes more.
  double MustLeave(size_t held) const;

  SharedLimit capacity_;
  size_t total_ = 0;
  Counts ledgers_;
  Counts tenants_;
};

}  // namespace paxledger
