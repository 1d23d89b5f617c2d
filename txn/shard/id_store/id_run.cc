#include "txn/shard/id_store/id_run.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "base/bytes.h"
#include "base/digest.h"
#include "replication/store/packed_rows.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

constexpr uint8_t kVersion = 1;
constexpr uint64_t kPointersPerPage = 512;  // on average, at most
constexpr uint64_t kRunSizeMax = uint64_t{1} << 28;

uint32_t PageBits(const IdRun& run) {
  return static_cast<uint32_t>(std::bit_width(run.size / kPointersPerPage));
}

/// The lowest fingerprint that belongs on the page.
uint64_t PageStart(const IdRun& run, uint32_t page) {
  const uint32_t free_bits = run.partition.free_bits();
  return (run.partition.prefix << free_bits) + (uint64_t{page} << (free_bits - PageBits(run)));
}

}  // namespace

uint64_t IdFingerprint(uint64_t seed, std::string_view key) {
  return SeededHash64(seed, key) >> (64 - kFingerprintBits);
}

// Fingerprints are uniform, so one distribution pass leaves only tiny groups to sort.
void SortPointers(IdPartition partition, std::vector<IdPointer>* pointers) {
  const uint32_t bits =
      std::min(static_cast<uint32_t>(std::bit_width(pointers->size() / 4)), partition.free_bits());
  std::vector<uint32_t> next(size_t{1} << bits);
  const auto group = [&](const IdPointer& pointer) {
    return pointer.fingerprint >> (partition.free_bits() - bits) & (next.size() - 1);
  };
  for (const IdPointer& pointer : *pointers) ++next[group(pointer)];
  uint32_t total = 0;
  for (uint32_t& count : next) total += std::exchange(count, total);
  std::vector<IdPointer> sorted(pointers->size());
  for (const IdPointer& pointer : *pointers) sorted[next[group(pointer)]++] = pointer;
  uint32_t begin = 0;
  for (const uint32_t end : next) std::sort(sorted.begin() + std::exchange(begin, end), sorted.begin() + end);
  pointers->swap(sorted);
}

std::string IdRun::Encode() const {
  std::string row;
  ByteWriter out(&row);
  out.U8(kVersion);
  out.Varint(number);
  out.U8(static_cast<uint8_t>(partition.depth));
  out.Varint(partition.prefix);
  out.Varint(size);
  out.Varint(first_block);
  out.U64(filter_checksum);
  return row;
}

absl::StatusOr<IdRun> IdRun::Decode(std::string_view row) {
  ByteReader in(row);
  if (in.U8() != kVersion) in.Fail();
  const IdRun run{in.Varint(), {in.U8(), in.Varint()}, in.Varint(), in.Varint(), in.U64()};
  const IdPartition& of = run.partition;
  if (!in.AtEnd() || run.size == 0 || run.size > kRunSizeMax || of.depth > IdPartition::kDepthMax ||
      of.prefix >> (of.depth * IdPartition::kDigitBits) != 0)
    return absl::DataLossError("the description of an id run is damaged");
  return run;
}

uint32_t IdRun::pages() const { return uint32_t{1} << PageBits(*this); }

uint32_t IdRun::PageOf(uint64_t fingerprint) const {
  return static_cast<uint32_t>(fingerprint >> (partition.free_bits() - PageBits(*this))) & (pages() - 1);
}

void IdRun::AppendPages(ShardId shard, std::span<const IdPointer> sorted, std::string* packed) const {
  ByteBuffer value;
  ByteWriter out(&value);
  auto next = sorted.begin();
  for (uint32_t page = 0; page < pages(); ++page) {
    value.Clear();
    uint64_t previous = PageStart(*this, page);
    const uint64_t end = PageStart(*this, page + 1);
    for (; next != sorted.end() && next->fingerprint < end; ++next) {
      out.Varint(next->fingerprint - std::exchange(previous, next->fingerprint));
      out.Varint(next->block - first_block);
    }
    AppendPackedRow(packed, PageKey(shard, page), value.view());
  }
}

absl::Status IdRun::ReadPage(uint32_t page, std::string_view value, std::vector<IdPointer>* pointers,
                             std::optional<uint64_t> wanted) const {
  ByteReader in(value);
  uint64_t fingerprint = PageStart(*this, page);
  const uint64_t end = PageStart(*this, page + 1);
  while (in.ok() && in.remaining() > 0 && fingerprint <= wanted.value_or(end)) {
    const uint64_t step = in.Varint();
    if (step >= end - fingerprint) in.Fail();
    fingerprint += step;
    const uint64_t block = first_block + in.Varint();
    if (fingerprint == wanted.value_or(fingerprint)) pointers->push_back({fingerprint, block});
  }
  return in.ok() && page < pages() ? absl::OkStatus() : absl::DataLossError("a page of an id run is damaged");
}

std::string IdRun::RowKey(ShardId shard) const {
  std::string key = StateRowKey(shard, StateRow::kIdRun, {});
  AppendBigEndian64(&key, number);
  return key;
}

std::string IdRun::PageKey(ShardId shard, uint32_t page) const {
  std::string key = NumberedRowKey(shard, TableRow::kIdPage, number);
  AppendBigEndian32(&key, page);
  return key;
}

std::string IdRun::FilterKey(ShardId shard) const {
  return NumberedRowKey(shard, TableRow::kIdFilter, number);
}

}  // namespace paxledger
