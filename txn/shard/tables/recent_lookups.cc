#include "txn/shard/tables/recent_lookups.h"

#include <algorithm>
#include <set>
#include <span>

#include "absl/hash/hash.h"
#include "base/bulk/key_order.h"
#include "base/bytes.h"

namespace paxledger {
namespace {

constexpr size_t kKeyBlockBytes = size_t{64} << 10;

size_t HashOfWord(std::string_view word) {
  return absl::HashOf(ToAbsl(word));  // tidy:allow(core) no order follows from it
}

}  // namespace

RecentLookups::RecentLookups(size_t expected) {
  keys_.reserve(expected);
  made_by_.reserve(expected);
}

void RecentLookups::Add(std::string_view key, size_t word_size, LogTime committed_at, LogIndex made_by) {
  const size_t hash = HashOfWord(key.substr(0, word_size));
  if (blocks_.empty() || blocks_.back().capacity() - blocks_.back().size() < key.size())
    blocks_.emplace_back().reserve(std::max(kKeyBlockBytes, key.size()));
  const std::string_view block = blocks_.back().append(key);
  keys_.push_back(block.substr(block.size() - key.size()));
  made_by_.push_back(made_by);

  WordRows& word = words_[hash];
  const std::span settled(word.rows.data(), word.settled);
  if (!settled.empty() && committed_at < settled.back().committed_at) {
    word.settled = static_cast<size_t>(
        std::ranges::upper_bound(settled, committed_at, {}, &TimedRow::committed_at) - settled.begin());
  } else if (word.settled == word.rows.size()) {
    ++word.settled;
  }
  word.rows.push_back({committed_at, keys_.size() - 1});
}

std::vector<std::string_view> RecentLookups::Find(std::string_view word, std::string_view begin, LogTime from,
                                                  size_t limit) {
  const auto entry = words_.find(HashOfWord(word));
  if (entry == words_.end()) return {};
  const std::span rows(entry->second.rows);
  std::ranges::sort(rows.subspan(entry->second.settled), {}, &TimedRow::committed_at);
  entry->second.settled = rows.size();

  std::set<std::string_view> found;
  auto row = std::ranges::lower_bound(rows, from, {}, &TimedRow::committed_at);
  while (row != rows.end() && found.size() < limit) {
    // Rows of one time are in no order, so any of them may come first.
    for (const LogTime time = row->committed_at; row != rows.end() && row->committed_at == time; ++row) {
      const std::string_view key = keys_[row->row];
      if (key < begin || !key.starts_with(word) || (found.size() == limit && key > *found.rbegin())) continue;
      found.insert(key);
      if (found.size() > limit) found.erase(--found.end());
    }
  }
  return {found.begin(), found.end()};
}

void RecentLookups::ForEachSorted(
    absl::FunctionRef<void(std::string_view key, LogIndex made_by)> visit) const {
  std::string_view last;
  for (const uint32_t row : KeyOrder(keys_)) {
    if (keys_[row] != last) visit(keys_[row], made_by_[row]);
    last = keys_[row];
  }
}

}  // namespace paxledger
