#include "txn/shard/state/packed_changes.h"

#include <algorithm>
#include <bit>

#include "base/bulk/key_order.h"
#include "base/bytes.h"

namespace paxledger {

size_t PackedChanges::PlaceOf(std::string_view key, uint32_t hash) const {
  const size_t mask = slots_.size() - 1;
  size_t at = hash & mask;
  while (slots_[at].row != 0 && (slots_[at].hash != hash || rows_[slots_[at].row - 1].first != ToAbsl(key)))
    at = (at + 1) & mask;
  return at;
}

void PackedChanges::Grow() {
  for (const Slot& slot : std::exchange(slots_, std::vector<Slot>(2 * slots_.size()))) {
    if (slot.row != 0) slots_[PlaceOf(ToStd(rows_[slot.row - 1].first), slot.hash)] = slot;
  }
}

const PackedChanges::Row* PackedChanges::Find(const HashedKey& key) const {
  if (rows_.empty()) return nullptr;
  const Slot& slot = slots_[PlaceOf(key.bytes, static_cast<uint32_t>(key.hash))];
  return slot.row == 0 ? nullptr : &rows_[slot.row - 1].second;
}

void PackedChanges::Put(const HashedKey& key, std::string_view now, std::string_view before) {
  if (2 * rows_.size() >= slots_.size()) Grow();
  const auto hash = static_cast<uint32_t>(key.hash);
  Slot& slot = slots_[PlaceOf(key.bytes, hash)];
  if (slot.row != 0) {
    rows_[slot.row - 1].second.now = bytes_.Keep(now);
    return;
  }
  const std::string_view kept = bytes_.Keep(key.bytes);
  rows_.emplace_back(ToAbsl(kept), Row{bytes_.Keep(now), before.empty() ? before : bytes_.Keep(before)});
  slot = {hash, static_cast<uint32_t>(rows_.size())};
}

std::vector<std::pair<absl::string_view, PackedChanges::Row>> PackedChanges::Sorted() const {
  std::vector<std::string_view> keys;
  keys.reserve(rows_.size());
  for (const auto& [key, row] : rows_) keys.push_back(ToStd(key));
  std::vector<std::pair<absl::string_view, Row>> sorted;
  sorted.reserve(rows_.size());
  for (const uint32_t row : KeyOrder(keys)) sorted.push_back(rows_[row]);
  return sorted;
}

void PackedChanges::Clear(size_t expected) {
  rows_.clear();
  rows_.reserve(expected);
  slots_.assign(std::bit_ceil(std::max(2 * expected, kSlotsMin)), Slot{});
  bytes_.Clear();
}

}  // namespace paxledger
