#include "txn/shard/tables/id_filter.h"

#include <algorithm>

#include "base/check.h"
#include "base/digest.h"

namespace paxledger {

/// The bits of a key: one block, and a bit in each of its words.
struct IdFilter::Probe {
  explicit Probe(std::string_view key) : hash(Checksum64(key)) {}

  uint64_t* Block(const Layer& layer) const {
    return layer.first + (((hash >> 32) * (layer.size / kBlockWords)) >> 32) * kBlockWords;
  }
  uint64_t Bit(size_t word) const {
    return uint64_t{1} << ((hash * 0x9e3779b97f4a7c15U) >> (58 - 6 * word) & 63);
  }

  uint64_t hash;
};

void IdFilter::AddLayer() {
  const size_t keys =
      layers_.empty() ? kFirstLayerKeys : std::min(layers_.back().keys * kLayerGrowth, kLayerKeysMax);
  const size_t size = (keys * kBitsPerKey / (64 * kBlockWords) + 1) * kBlockWords;
  const size_t bytes = size * sizeof(uint64_t);
  // The first is small, and there is always one.
  if (memory_ != nullptr && !layers_.empty() && !memory_->filters.HasRoom(bytes)) return;
  // Of pages that the kernel clears when they are touched: to clear a large layer at once would hold up the strand.
  std::unique_ptr<uint64_t[], Free> words(
      static_cast<uint64_t*>(std::calloc(size + kBlockWords, sizeof(uint64_t))));
  Check(words != nullptr, "there is memory for a filter of ids");
  if (memory_ != nullptr) memory_->filters.Take(bytes);
  uint64_t* first =
      words.get() + (kBlockWords - reinterpret_cast<uintptr_t>(words.get()) / sizeof(uint64_t) % kBlockWords);
  layers_.push_back({std::move(words), size, keys, keys, first});
}

void IdFilter::GiveBack() {
  if (memory_ != nullptr) memory_->filters.GiveBack(bytes());
  layers_.clear();
}

size_t IdFilter::bytes() const {
  size_t bytes = 0;
  for (const Layer& layer : layers_) bytes += layer.size * sizeof(uint64_t);
  return bytes;
}

void IdFilter::Add(std::string_view key) {
  if (layers_.empty() || layers_.back().room == 0) AddLayer();
  Layer& layer = layers_.back();
  if (layer.room == layer.keys || key < layer.least) layer.least = key;
  if (key > layer.greatest) layer.greatest = key;
  if (layer.room > 0) --layer.room;
  const Probe probe(key);
  uint64_t* block = probe.Block(layer);
  for (size_t word = 0; word < kBlockWords; ++word) block[word] |= probe.Bit(word);
}

void IdFilter::Prefetch(std::string_view key) const {
  const Probe probe(key);
  for (const Layer& layer : layers_) {
    if (&layer == &layers_.back() || layer.Spans(key)) __builtin_prefetch(probe.Block(layer));
  }
}

bool IdFilter::MayContain(std::string_view key) const {
  const Probe probe(key);
  return std::any_of(layers_.begin(), layers_.end(), [&](const Layer& layer) {
    if (!layer.Spans(key)) return false;
    const uint64_t* block = probe.Block(layer);
    uint64_t missing = 0;
    for (size_t word = 0; word < kBlockWords; ++word) missing |= probe.Bit(word) & ~block[word];
    return missing == 0;
  });
}

}  // namespace paxledger
