#include "txn/write/due_scan.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace paxledger {

bool DueScan::ShouldStart(const std::optional<DueQueue::Head>& head, int64_t now_us, int64_t delay_us) {
  if (!head.has_value()) {
    *this = DueScan();
    return false;
  }
  if (std::exchange(head_, head->place) != head->place) head_since_us_ = now_us;
  return now_us >= head_since_us_ + delay_us;
}

std::vector<std::string> DueScan::Next(const DueQueue& queue, LogTime now, int64_t now_us, size_t limit,
                                       absl::FunctionRef<bool(std::string_view)> skips) {
  constexpr int64_t kPauseUsMin = 200'000;
  constexpr int64_t kPauseUsMax = 10'000'000;
  constexpr int64_t kPauseUsPerTransfer = 1000;
  std::vector<std::string> due;
  for (bool may_begin_round = true; due.size() < limit; round_.pop_back()) {
    if (round_.empty() && std::exchange(may_begin_round, false)) {
      round_ = queue.DueLedgers(now);
      std::erase_if(round_, skips);
      std::erase_if(cursors_,
                    [this](const auto& one) { return !std::ranges::binary_search(round_, one.first); });
    }
    if (round_.empty()) break;
    Cursor& cursor = cursors_[round_.back()];
    if (now_us >= cursor.restart_us) cursor = {};
    std::vector<std::string> more = queue.Due(round_.back(), now, limit - due.size(), &cursor.place);
    cursor.taken += std::ssize(more);
    std::ranges::move(more, std::back_inserter(due));
    if (due.size() < limit)
      cursor.restart_us = std::min(cursor.restart_us, now_us + std::clamp(cursor.taken * kPauseUsPerTransfer,
                                                                          kPauseUsMin, kPauseUsMax));
  }
  return due;
}

}  // namespace paxledger
