#include "services/webhooks/request_slots.h"

#include <algorithm>

#include "base/check.h"

namespace paxledger {
namespace {

size_t MinusOrZero(size_t from, size_t less) { return from - std::min(from, less); }

}  // namespace

size_t RequestSlots::Room(const std::string& webhook, Receiver receiver) const {
  const auto found = busy_.find(webhook);
  const size_t held = found == busy_.end() ? 0 : found->second;
  const size_t busy = busy_.size() + (held == 0 ? 1 : 0);
  const size_t share = std::max<size_t>(slots_ / (busy + 1), 1);
  const size_t reserved = webhooks_ <= slots_ ? MinusOrZero(webhooks_, busy) : slots_ / 2;
  const size_t first = held == 0 && receiver == Receiver::kQuick && taken_ < slots_ ? 1 : 0;
  return std::max(first, std::min(MinusOrZero(share, held), MinusOrZero(slots_, taken_ + reserved)));
}

void RequestSlots::Take(const std::string& webhook) {
  ++busy_[webhook];
  ++taken_;
}

void RequestSlots::Release(const std::string& webhook) {
  const auto found = busy_.find(webhook);
  Check(found != busy_.end(), "only a slot that was taken is released");
  if (--found->second == 0) busy_.erase(found);
  --taken_;
}

}  // namespace paxledger
