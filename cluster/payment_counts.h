#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

namespace paxledger {

/// What a node saw of payments since it was last asked, by the lot of their account (LotOf), so that every step's groups can be summed.
struct PaymentCounts {
  static constexpr size_t kPercents = 100;
  static constexpr size_t kUnluckyMax = 256;
  static constexpr int64_t kTookUsMax = 1'000'000;  // one stalled payment does not decide a mean

  struct Sum {
    uint64_t payments = 0;
    uint64_t took_us = 0;
    friend bool operator==(const Sum&, const Sum&) = default;
  };
  std::vector<Sum> by_percent = std::vector<Sum>(kPercents);
  std::vector<uint64_t> unlucky{};  // lots of accounts with a bad answer, each once

  // Of the node.
  uint64_t process = 0;      // its incarnation
  uint64_t divergences = 0;  // that this process has found
  bool disturbed = false;    // a disk is full, or a shard moves
  friend bool operator==(const PaymentCounts&, const PaymentCounts&) = default;

  void Add(uint64_t lot, int64_t took_us) {
    Sum& sum = by_percent[lot % kPercents];
    ++sum.payments;
    sum.took_us += static_cast<uint64_t>(std::clamp<int64_t>(took_us, 0, kTookUsMax));
  }
  void NoteBad(uint64_t lot) {
    if (unlucky.size() < kUnluckyMax && std::ranges::find(unlucky, lot) == unlucky.end())
      unlucky.push_back(lot);
  }
};

}  // namespace paxledger
