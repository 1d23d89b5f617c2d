#pragma once

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <memory>
#include <utility>
#include <vector>

#include "base/check.h"

namespace paxledger {

/// A sorted map whose copies share what they have in common. To copy a large one and change a few keys takes microseconds.
/// Threads: any number may read one map. While you change a copy, keep the map that it was copied from.
template <class Key, class Value>
class SharedMap {
  using Item = std::pair<const Key, Value>;
  using Chunk = std::vector<std::shared_ptr<const Item>>;  // never empty
  static constexpr size_t kChunkItemsMax = 256;

 public:
  struct Iterator {
    using value_type = Item;
    using difference_type = std::ptrdiff_t;

    const std::shared_ptr<Chunk>* chunk = nullptr;
    size_t item = 0;

    const Item& operator*() const { return *(**chunk)[item]; }
    const Item* operator->() const { return &**this; }
    Iterator& operator++() {
      return *this = item + 1 < (*chunk)->size() ? Iterator{chunk, item + 1} : Iterator{chunk + 1, 0};
    }
    Iterator operator++(int) { return std::exchange(*this, ++Iterator(*this)); }
    friend bool operator==(Iterator, Iterator) = default;
  };

  Iterator begin() const { return {chunks_.data(), 0}; }
  Iterator end() const { return {chunks_.data() + chunks_.size(), 0}; }
  size_t size() const { return size_; }
  bool empty() const { return size_ == 0; }

  Iterator find(const auto& key) const {
    const Iterator found = LowerBound(key);
    return found != end() && found->first == key ? found : end();
  }
  Iterator upper_bound(const auto& key) const {
    Iterator found = LowerBound(key);
    return found != end() && found->first == key ? ++found : found;
  }
  bool contains(const auto& key) const { return find(key) != end(); }
  const Value& at(const auto& key) const {
    const Iterator found = find(key);
    Check(found != end(), "the map has the key");
    return found->second;
  }

  void Set(Key key, Value value) {
    Erase(key);
    Iterator place = LowerBound(key);
    auto item = std::make_shared<const Item>(std::move(key), std::move(value));
    if (++size_ == 1) return chunks_.push_back(std::make_shared<Chunk>(1, std::move(item)));
    if (place == end()) place = {&chunks_.back(), chunks_.back()->size()};
    const auto chunk = Unshared(place);
    Chunk& items = **chunk;
    items.insert(items.begin() + static_cast<std::ptrdiff_t>(place.item), std::move(item));
    if (items.size() <= kChunkItemsMax) return;
    chunks_.insert(chunk + 1, std::make_shared<Chunk>(items.begin() + kChunkItemsMax / 2, items.end()));
    items.resize(kChunkItemsMax / 2);
  }

  void Erase(const Key& key) {
    const Iterator place = find(key);
    if (place == end()) return;
    const auto chunk = Unshared(place);
    (*chunk)->erase((*chunk)->begin() + static_cast<std::ptrdiff_t>(place.item));
    if ((*chunk)->empty()) chunks_.erase(chunk);
    --size_;
  }

  /// The values that this map does not share with `other`.
  std::vector<const Value*> NotIn(const SharedMap& other) const {
    std::vector<const Value*> values;
    for (const std::shared_ptr<Chunk>& chunk : chunks_) {
      for (const std::shared_ptr<const Item>& item : *chunk) {
        const Iterator same = other.find(item->first);
        if (same != other.end() && *same.chunk == chunk) break;
        if (same == other.end() || &*same != item.get()) values.push_back(&item->second);
      }
    }
    return values;
  }

 private:
  Iterator LowerBound(const auto& key) const {
    const auto chunk =
        std::ranges::partition_point(chunks_, [&key](const auto& one) { return one->back()->first < key; });
    if (chunk == chunks_.end()) return end();
    const auto item =
        std::ranges::partition_point(**chunk, [&key](const auto& one) { return one->first < key; });
    return {&*chunk, static_cast<size_t>(item - (*chunk)->begin())};
  }

  std::vector<std::shared_ptr<Chunk>>::iterator Unshared(Iterator place) {
    const auto chunk = chunks_.begin() + (place.chunk - chunks_.data());
    if (chunk->use_count() > 1) *chunk = std::make_shared<Chunk>(**chunk);
    return chunk;
  }

  std::vector<std::shared_ptr<Chunk>> chunks_;
  size_t size_ = 0;
};

}  // namespace paxledger
