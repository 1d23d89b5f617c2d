#include "txn/shard/state/packed_changes.h"

#include <algorithm>
#include <bit>
#include <cstring>

#include "absl/hash/hash.h"
#include "base/bulk/key_order.h"
#include "base/bytes.h"

namespace paxledger {
namespace {

// Another in each process, so that no client can choose ids that collide.
uint32_t HashOf(std::string_view key) {
  return static_cast<uint32_t>(absl::HashOf(ToAbsl(key)));  // tidy:allow(core) no order follows from it
}

}  // namespace

std::string_view PackedChanges::Keep(std::string_view bytes) {
  if (bytes.empty()) return {};
  while (piece_ < pieces_.size() && pieces_[piece_].size - used_ < bytes.size()) {
    ++piece_;
    used_ = 0;
  }
  if (piece_ == pieces_.size()) {
    const size_t size = std::max(kPieceBytes, bytes.size());
    pieces_.push_back({std::make_unique_for_overwrite<char[]>(size), size});
    used_ = 0;
  }
  char* at = pieces_[piece_].bytes.get() + used_;
  std::memcpy(at, bytes.data(), bytes.size());
  used_ += bytes.size();
  return {at, bytes.size()};
}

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

void PackedChanges::Prefetch(std::string_view key) const {
  if (!rows_.empty()) __builtin_prefetch(&slots_[HashOf(key) & (slots_.size() - 1)]);
}

const PackedChanges::Row* PackedChanges::Find(std::string_view key) const {
  if (rows_.empty()) return nullptr;
  const Slot& slot = slots_[PlaceOf(key, HashOf(key))];
  return slot.row == 0 ? nullptr : &rows_[slot.row - 1].second;
}

void PackedChanges::Put(std::string_view key, std::string_view now, std::string_view before) {
  if (2 * rows_.size() >= slots_.size()) Grow();
  const uint32_t hash = HashOf(key);
  Slot& slot = slots_[PlaceOf(key, hash)];
  if (slot.row != 0) {
    rows_[slot.row - 1].second.now = Keep(now);
    return;
  }
  const std::string_view kept = Keep(key);
  rows_.emplace_back(ToAbsl(kept), Row{Keep(now), Keep(before)});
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
  if (pieces_.size() > kPiecesKept) pieces_.resize(kPiecesKept);
  piece_ = used_ = 0;
}

}  // namespace paxledger
