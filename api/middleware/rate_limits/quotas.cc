#include "api/middleware/rate_limits/quotas.h"

#include <algorithm>

#include "base/bytes.h"

namespace paxledger {
namespace {

constexpr int64_t kSecondNs = 1'000'000'000;
// Nobody waits longer for what he took, so a quota that was raised holds within this time.
constexpr int64_t kOwedNsMax = 3600 * kSecondNs;
constexpr size_t kSweepSizeMin = 1024;

int64_t ItemNs(const Allowance& allowance) {
  return std::max<int64_t>(1, kSecondNs * allowance.doors / allowance.quota.rate);
}

int64_t BurstOf(const Allowance& allowance) {
  const int64_t burst = allowance.quota.burst > 0 ? allowance.quota.burst : allowance.quota.rate;
  // A bucket that is deeper than what can be owed would never be empty.
  const int64_t most = std::max<int64_t>(1, kOwedNsMax / 2 / ItemNs(allowance));
  return std::min((burst + allowance.doors - 1) / allowance.doors, most);
}

}  // namespace

Remainder Quotas::Left(std::string_view name, const Allowance& allowance, int64_t now_us) const {
  const auto at = full_at_ns_.find(ToAbsl(name));
  const int64_t owed_ns = at == full_at_ns_.end() ? 0 : std::max<int64_t>(0, at->second - now_us * 1000);
  const int64_t item_ns = ItemNs(allowance);
  const int64_t left_ns = BurstOf(allowance) * item_ns - owed_ns;
  const int64_t reset_ns = left_ns < item_ns ? item_ns - left_ns : owed_ns;
  return {std::max<int64_t>(0, left_ns / item_ns), (reset_ns + kSecondNs - 1) / kSecondNs};
}

void Quotas::Take(std::string_view name, const Allowance& allowance, uint64_t items, int64_t now_us) {
  const int64_t now_ns = now_us * 1000;
  if (full_at_ns_.size() >= sweep_at_size_) {
    absl::erase_if(full_at_ns_, [now_ns](const auto& bucket) { return bucket.second <= now_ns; });
    sweep_at_size_ = std::max(kSweepSizeMin, 2 * full_at_ns_.size());
  }
  int64_t& full_at_ns = full_at_ns_[ToAbsl(name)];
  const int64_t taken_ns = static_cast<int64_t>(items) * ItemNs(allowance);
  full_at_ns = std::min(std::max(full_at_ns, now_ns) + taken_ns, now_ns + kOwedNsMax);
}

}  // namespace paxledger
