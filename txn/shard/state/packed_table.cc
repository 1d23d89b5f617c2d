#include "txn/shard/state/packed_table.h"

#include <cstdint>
#include <cstring>
#include <iterator>

#include "base/bulk/byte_cursor.h"

namespace paxledger {
namespace {

struct PackedSizes {
  uint32_t key = 0;
  uint32_t value = 0;

  static PackedSizes Of(const char* entry) {
    PackedSizes sizes;
    std::memcpy(&sizes, entry, sizeof(sizes));
    return sizes;
  }
  size_t entry() const { return sizeof(PackedSizes) + key + value; }
  /// With what the allocator and the table take.
  size_t memory() const { return entry() + 40; }
};

}  // namespace

PackedTable::~PackedTable() {
  if (pool_ != nullptr) pool_->GiveBack(bytes_);
}

bool PackedTable::Add(const HashedKey& key, std::string_view value) {
  const auto [added, is_new] = entries_.try_emplace(key.hash);
  if (!is_new) return false;
  const PackedSizes sizes{static_cast<uint32_t>(key.bytes.size()), static_cast<uint32_t>(value.size())};
  added->second = std::make_unique_for_overwrite<char[]>(sizes.entry());  // NOLINT(*-avoid-c-arrays)
  ByteCursor out(added->second.get());
  out.Fixed(sizes);
  out.Raw(key.bytes);
  out.Raw(value);
  // The neighbour is a random row. A sweep through the table would crowd the part that it has not reached.
  if (const auto neighbour = std::next(added); neighbour != entries_.end()) next_victim_ = neighbour->first;
  bytes_ += sizes.memory();
  if (pool_ != nullptr) pool_->Take(sizes.memory());
  return true;
}

std::optional<PackedTable::Row> PackedTable::FindByHash(size_t hash) const {
  if (empty()) return std::nullopt;
  const auto found = entries_.find(hash);
  if (found == entries_.end()) return std::nullopt;
  const PackedSizes sizes = PackedSizes::Of(found->second.get());
  const char* const key = &found->second[sizeof(sizes)];
  return Row{{key, sizes.key}, {key + sizes.key, sizes.value}};
}

std::optional<std::string_view> PackedTable::Find(const HashedKey& key) const {
  const std::optional<Row> row = FindByHash(key.hash);
  return row.has_value() && row->key == key.bytes ? std::optional(row->value) : std::nullopt;
}

void PackedTable::Erase(size_t hash) {
  const auto found = entries_.find(hash);
  if (found == entries_.end()) return;
  if (hash == next_victim_ && std::next(found) != entries_.end()) next_victim_ = std::next(found)->first;
  const size_t memory = PackedSizes::Of(found->second.get()).memory();
  bytes_ -= memory;
  if (pool_ != nullptr) pool_->GiveBack(memory);
  entries_.erase(found);
}

void PackedTable::Evict() {
  if (entries_.empty()) return;
  if (!entries_.contains(next_victim_)) next_victim_ = entries_.begin()->first;
  Erase(next_victim_);
}

bool PackedTable::PrefetchRow(size_t hash) const {
  constexpr size_t kLineBytes = 64;
  const auto found = empty() ? entries_.end() : entries_.find(hash);
  if (found == entries_.end()) return false;
  for (size_t line = 0; line < 3; ++line) __builtin_prefetch(found->second.get() + line * kLineBytes);
  return true;
}

}  // namespace paxledger
