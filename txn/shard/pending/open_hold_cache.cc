#include "txn/shard/pending/open_hold_cache.h"

#include <utility>

#include "base/bytes.h"
#include "ledger/encoding.h"

namespace paxledger {

OpenHoldCache::~OpenHoldCache() {
  if (memory_ != nullptr) memory_->open_hold_bytes -= accounted_bytes_;
}

void OpenHoldCache::ReportSize() {
  if (memory_ != nullptr)
    memory_->open_hold_bytes += rows_.bytes() - std::exchange(accounted_bytes_, rows_.bytes());
}

std::optional<OpenHoldCache::Hold> OpenHoldCache::Find(const HashedKey& key) const {
  const std::optional<std::string_view> packed = rows_.Find(key);
  if (!packed.has_value()) return std::nullopt;
  ByteReader in(*packed);
  return Hold{
      in.Bytes(),
      {{LogIndex{in.Varint()}, static_cast<uint32_t>(in.Varint())}, LogTime{in.I64()}, ReadAmount(in)}};
}

void OpenHoldCache::Put(const HashedKey& key, const Hold& hold) {
  scratch_.Clear();
  const size_t bytes_max =
      ByteCursor::BytesMax(hold.row) + 3 * ByteCursor::kVarintMax + ByteCursor::kTrimmedMax;
  ByteWriter(&scratch_).Write(bytes_max, [&hold](ByteCursor& out) {
    out.Bytes(hold.row);
    out.Varint(hold.origin.body.entry.value);
    out.Varint(hold.origin.body.command);
    out.Fixed(hold.origin.committed_at.value);
    out.Trimmed(hold.origin.amount);
  });
  rows_.Erase(key.hash);
  rows_.Add(key, scratch_.view());
  const auto is_full = [this] {
    ReportSize();
    return memory_ == nullptr ? rows_.size() > holds_max_
                              : memory_->open_hold_bytes > memory_->accounts.capacity() / 4;
  };
  while (is_full() && !rows_.empty()) rows_.Evict();
}

void OpenHoldCache::Erase(const HashedKey& key) {
  rows_.Erase(key.hash);
  ReportSize();
}

}  // namespace paxledger
