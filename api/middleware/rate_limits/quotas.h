#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "absl/container/flat_hash_map.h"
#include "services/auth/principal.h"

namespace paxledger {

/// One API server's part of a quota.
struct Allowance {
  Quota quota;        // of the whole cluster; without a burst, that is a second's rate
  int64_t doors = 1;  // that share it
};

/// What is left of an allowance.
struct Remainder {
  int64_t items = 0;
  int64_t reset_s = 0;  // until all are back; where none is left, until the next one
};

/// Token buckets by name. Each is kept as the time at which it is full again, so a full one needs no memory. A batch may take more than is
/// left, since its items are counted only when it has come; its sender waits the longer afterwards.
/// Pure: the owner tells the time, in microseconds of the monotonic clock.
class Quotas {
 public:
  /// The rate of `allowance` is not 0.
  Remainder Left(std::string_view name, const Allowance& allowance, int64_t now_us) const;
  void Take(std::string_view name, const Allowance& allowance, uint64_t items, int64_t now_us);
  size_t size() const { return full_at_ns_.size(); }

 private:
  absl::flat_hash_map<std::string, int64_t> full_at_ns_;
  size_t sweep_at_size_ = 0;
};

}  // namespace paxledger
