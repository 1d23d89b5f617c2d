#include "txn/shard/tables/packed_accounts.h"

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <iterator>
#include <utility>

namespace paxledger {
namespace {

struct PackedSizes {
  uint32_t key = 0;
  uint32_t row = 0;

  static PackedSizes Of(const char* entry) {
    PackedSizes sizes;
    std::memcpy(&sizes, entry, sizeof(sizes));
    return sizes;
  }
  size_t entry() const { return sizeof(PackedSizes) + key + row; }
  /// With what the allocator and the table take.
  size_t memory() const { return entry() + 40; }
};

}  // namespace

PackedAccounts::~PackedAccounts() {
  if (bytes_ != 0) pool_->GiveBack(bytes_);
}

void PackedAccounts::Put(size_t hash, std::string_view key, std::string_view row) {
  Erase(hash);
  const PackedSizes sizes{static_cast<uint32_t>(key.size()), static_cast<uint32_t>(row.size())};
  auto entry = std::make_unique_for_overwrite<char[]>(sizes.entry());  // NOLINT(*-avoid-c-arrays)
  std::memcpy(entry.get(), &sizes, sizeof(sizes));
  std::ranges::copy(row, std::ranges::copy(key, &entry[sizeof(sizes)]).out);
  // The neighbour is a random row. A sweep through the table would crowd the part that it has not reached.
  const auto neighbour = std::next(entries_.emplace(hash, std::move(entry)).first);
  if (neighbour != entries_.end()) next_victim_ = neighbour->first;
  bytes_ += sizes.memory();
  pool_->Take(sizes.memory());
}

std::optional<std::string_view> PackedAccounts::Find(size_t hash, std::string_view key) const {
  const auto found = entries_.find(hash);
  if (found == entries_.end()) return std::nullopt;
  const PackedSizes sizes = PackedSizes::Of(found->second.get());
  const std::string_view entry(found->second.get(), sizes.entry());
  if (entry.substr(sizeof(sizes), sizes.key) != key) return std::nullopt;
  return entry.substr(sizeof(sizes) + sizes.key);
}

void PackedAccounts::Erase(size_t hash) {
  const auto found = entries_.find(hash);
  if (found == entries_.end()) return;
  if (hash == next_victim_ && std::next(found) != entries_.end()) next_victim_ = std::next(found)->first;
  const size_t memory = PackedSizes::Of(found->second.get()).memory();
  bytes_ -= memory;
  pool_->GiveBack(memory);
  entries_.erase(found);
}

void PackedAccounts::Evict() {
  if (entries_.empty()) return;
  if (!entries_.contains(next_victim_)) next_victim_ = entries_.begin()->first;
  Erase(next_victim_);
}

void PackedAccounts::PrefetchRow(size_t hash) const {
  constexpr size_t kLineBytes = 64;
  const auto found = entries_.find(hash);
  if (found == entries_.end()) return;
  __builtin_prefetch(found->second.get());
  __builtin_prefetch(found->second.get() + kLineBytes);
}

}  // namespace paxledger
