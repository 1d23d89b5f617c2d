#include "txn/index/search/word_rows.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "txn/shard/command_view.h"

namespace paxledger {

namespace {

constexpr size_t kBitmapBytes = kBlockDocuments / 8;  // a set that is shorter is a list of numbers

bool AddMembersTo(std::string_view value, std::bitset<kBlockDocuments>* set) {
  ByteReader in(value);
  if (value.size() == kBitmapBytes) {
    for (size_t first = 0; first < kBlockDocuments; first += 64) {
      for (uint64_t bits = in.U64(); bits != 0; bits &= bits - 1)
        (*set)[first + static_cast<size_t>(std::countr_zero(bits))] = true;
    }
  }
  while (in.ok() && in.remaining() > 0) (*set)[in.U16() % kBlockDocuments] = true;
  return in.AtEnd();
}

struct SetCollector {
  CollectionReader::Blocks blocks;
  size_t sets_max;
  CollectionReader::Sets sets{};
  size_t count = 0;
  bool is_sound = true;

  bool goes_on() const { return is_sound && count <= sets_max; }
  void Add(uint64_t block_in_era, std::string_view members) {
    const uint64_t block = blocks.last / kEraBlocks * kEraBlocks + block_in_era;
    ++count;
    if (block >= blocks.first && block <= blocks.last && !AddMembersTo(members, &sets[block]))
      is_sound = false;
  }
  /// False: the range ends in this page.
  bool AddPage(std::string_view page, const WordRange& range) {
    for (ByteReader in(page); in.remaining() > 0 && goes_on();) {
      const std::string_view word = in.Bytes();
      ByteReader postings(in.Bytes());
      if (in.ok() && word >= range.end) return false;
      while (word >= range.first && postings.ok() && postings.remaining() > 0 && goes_on()) {
        const uint64_t block = postings.Varint();
        Add(block, postings.Bytes());
      }
      is_sound = is_sound && in.ok() && postings.ok();
    }
    return true;
  }
};

}  // namespace

absl::Status WordRowDamaged() {
  return absl::DataLossError("a row of the search index is damaged or missing");
}

std::string WordKeys::Pack(uint64_t number) const {
  std::string key = prefix_ + 'p';
  AppendBigEndian64(&key, number / kPackDocuments);
  return key;
}

std::string WordKeys::Page(size_t tier, uint64_t block, std::string_view word) const {
  std::string key = prefix_ + 'w' + static_cast<char>(tier);
  AppendBigEndian32(&key, static_cast<uint32_t>(block / BlocksOfTier(tier)));
  key.append(word);
  return key;
}

std::string WordKeys::SingleDocument(uint64_t number) const {
  std::string key = prefix_ + 'd';
  AppendBigEndian64(&key, ~number);
  return key;
}

std::string WordKeys::SetsOfEra(uint64_t block, std::string_view word) const {
  std::string key = prefix_ + 's';
  AppendBigEndian32(&key, static_cast<uint32_t>(block / kEraBlocks));
  key.append(word);
  return key;
}

std::string WordKeys::Set(uint64_t block, std::string_view word) const {
  return SetsOfEra(block, word) + '\0' + static_cast<char>(block % kEraBlocks >> 8) +
         static_cast<char>(block & 0xFF);
}

size_t BytesOfMembers(size_t count) { return std::min(2 * count, kBitmapBytes); }

void WriteMembers(ByteWriter& out, std::span<const uint16_t> members) {
  if (BytesOfMembers(members.size()) < kBitmapBytes) {
    for (const uint16_t member : members) out.U16(member);
    return;
  }
  std::array<uint64_t, kBlockDocuments / 64> bitmap{};
  for (const size_t member : members) bitmap[member / 64] |= uint64_t{1} << member % 64;
  for (const uint64_t bits : bitmap) out.U64(bits);
}

absl::StatusOr<std::string_view> CollectionReader::PackedDocument(uint64_t number) {
  if (number / kPackDocuments != last_read_ / kPackDocuments) {
    absl::StatusOr<std::optional<std::string>> row = rows_.Get(Table::kState, keys_.Pack(number));
    if (!row.ok()) return row.status();
    row_ = std::move(*row).value_or("");
    singles_.reset();
    ByteReader in(row_);
    for (std::string_view& document : pack_) document = in.Bytes();
  }
  return pack_[number % kPackDocuments];
}

absl::StatusOr<std::string_view> CollectionReader::SingleDocument(uint64_t number) {
  const std::string key = keys_.SingleDocument(number);
  if (number + 1 != last_read_) {
    singles_.reset();
    absl::StatusOr<std::optional<std::string>> row = rows_.Get(Table::kState, key);
    if (!row.ok()) return row.status();
    row_ = std::move(*row).value_or("");
    return std::string_view(row_);
  }
  constexpr uint64_t kDocumentsPerScan = 256;
  if (singles_ != nullptr && singles_->valid()) singles_->Next();
  if (singles_ == nullptr || singles_->exhausted())
    singles_ = rows_.Scan(Table::kState, key,
                          keys_.SingleDocument(number - std::min(number, kDocumentsPerScan)) + '\0');
  if (!singles_->valid() || singles_->key() != key) return WordRowDamaged();
  return singles_->value();
}

absl::StatusOr<StoredDocument> CollectionReader::Document(uint64_t number) {
  const bool is_packed = number >= head_.first_packed;
  const absl::StatusOr<std::string_view> bytes = is_packed ? PackedDocument(number) : SingleDocument(number);
  if (!bytes.ok()) return bytes.status();
  last_read_ = number;
  ByteReader in(*bytes);
  StoredDocument document{{}, in.Bytes(), in.Varint(), LogTime{in.I64()}, {}, {}};
  document.identity = bytes->substr(0, bytes->size() - in.remaining());
  const int64_t late_us = is_packed ? ReadTime(in) : 0;
  if (!in.ok() || document.at.value < 0 || document.at.value > kLogTimeMaxUs) return WordRowDamaged();
  document.newest = LogTime{document.at.value + late_us};
  document.words = in.Raw(in.remaining());
  return document;
}

size_t CollectionReader::TierOf(uint64_t block) const {
  size_t tier = kSegmentTiers - 1;
  while (tier > 0 && block >= head_.blocks[tier]) --tier;
  return tier;
}

uint64_t CollectionReader::SegmentStart(uint64_t block) const {
  if (block < head_.first_paged) return block - block % kEraBlocks;
  return std::max(head_.first_paged, block - block % BlocksOfTier(TierOf(block)));
}

absl::StatusOr<std::optional<CollectionReader::Sets>> CollectionReader::Find(Blocks blocks,
                                                                             const WordRange& range,
                                                                             size_t sets_max) {
  if (range.first >= range.end) return std::optional(Sets());
  SetCollector found{blocks, sets_max};
  std::unique_ptr<EngineCursor> row;
  if (blocks.last >= head_.first_paged) {
    const size_t tier = TierOf(blocks.last);
    row = rows_.Scan(Table::kState, keys_.Page(tier, blocks.last, range.first),
                     keys_.EndOfPages(tier, blocks.last));
    while (row->valid() && found.AddPage(row->value(), range) && found.goes_on()) row->Next();
  } else {
    const bool is_one_set = blocks.first == blocks.last && range.end == range.first + '\1';
    const std::string begin = keys_.Set(blocks.first, range.first);
    row =
        rows_.Scan(Table::kState, begin, is_one_set ? begin + '\0' : keys_.SetsOfEra(blocks.last, range.end));
    for (; row->valid() && found.goes_on(); row->Next())
      found.Add(ReadBigEndian32(row->key().substr(row->key().size() - 4)) & 0xFFFF, row->value());
  }
  sets_read_ += found.count;
  if (!row->status().ok()) return row->status();
  if (!found.is_sound) return WordRowDamaged();
  return found.goes_on() ? std::optional(std::move(found.sets)) : std::nullopt;
}

}  // namespace paxledger
