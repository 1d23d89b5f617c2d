#include "txn/segments/segment_format.h"

#include <zstd.h>

#include <algorithm>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_split.h"
#include "absl/strings/strip.h"
#include "base/bytes.h"
#include "base/check.h"
#include "base/text/hex.h"
#include "txn/segments/segment_cipher.h"

namespace paxledger {
namespace {

constexpr std::string_view kSegmentMagic = "paxledger segment 1\n";
constexpr size_t kKeyIdBytes = 8;
constexpr uint64_t kPlainBlockBytesMax = uint64_t{64} << 20;
constexpr int kZstdLevel = 1;

std::string KeyId(std::string_view key) {
  return std::string(KeyedDigest(key, "paxledger segment key id").view().substr(0, kKeyIdBytes));
}

Digest SegmentKey(std::string_view key, const Digest& salt) {
  return KeyedDigest(key, "paxledger segment key" + std::string(salt.view()));
}

absl::Status DamagedObject() { return absl::DataLossError("the object is damaged"); }

absl::Status UnknownKey() {
  return absl::PermissionDeniedError(
      "the object was encrypted with a key that is not in archive.key_file; check that all nodes have the "
      "same keys");
}

SegmentIndex::Block ReadBlockPlace(ByteReader& in, uint64_t offset) {
  return {static_cast<Series>(in.U8()),
          in.Varint(),
          offset,
          in.Varint(),
          in.Varint(),
          std::string(in.Raw(SegmentCipher::kTagBytes))};
}

/// The index ends where the blocks that it has listed fill the rest of the object.
size_t IndexBytesOf(std::string_view object) {
  ByteReader in(object);
  in.Raw(kSegmentMagic.size() + kKeyIdBytes + sizeof(Digest));
  for (uint64_t listed = 0; in.ok() && listed < in.remaining();) listed += ReadBlockPlace(in, 0).stored_bytes;
  return object.size() - in.remaining();
}

struct PackedBlock {
  SegmentIndex::Block place;
  std::string bytes;
};

std::vector<PackedBlock> CompressBlocks(const SegmentRows& rows, size_t block_bytes) {
  const std::unique_ptr<ZSTD_CCtx, decltype(&ZSTD_freeCCtx)> context(ZSTD_createCCtx(), ZSTD_freeCCtx);
  std::vector<PackedBlock> blocks;
  std::string room;
  for (size_t series = 0; series < kSeriesCount; ++series) {
    for (std::string_view rest = rows[series]; !rest.empty();) {
      SegmentIndex::Block place;
      place.series = static_cast<Series>(series);
      for (ByteReader in(rest); in.remaining() > 0 && place.plain_bytes < block_bytes;) {
        place.last = in.Varint();
        in.Bytes();
        Check(in.ok(), "the rows of a new segment are well formed");
        place.plain_bytes = rest.size() - in.remaining();
      }
      room.resize(ZSTD_compressBound(place.plain_bytes));
      place.stored_bytes = ZSTD_compressCCtx(context.get(), room.data(), room.size(), rest.data(),
                                             place.plain_bytes, kZstdLevel);
      Check(ZSTD_isError(place.stored_bytes) == 0, "zstd compresses into its own bound");
      rest.remove_prefix(place.plain_bytes);
      blocks.push_back({place, room.substr(0, place.stored_bytes)});
    }
  }
  return blocks;
}

// The salt depends on all bytes that are encrypted, so no key and nonce are ever used for two contents.
Digest SaltOf(const std::vector<PackedBlock>& blocks, const SegmentEncoding& encoding,
              const SegmentRecord& segment) {
  std::string content = "paxledger segment salt";
  ByteWriter out(&content);
  out.Bytes(segment.cluster_id);
  out.Raw(segment.replaces.view());
  out.Varint(encoding.attempt);
  for (const PackedBlock& block : blocks) out.Raw(Sha256(block.bytes).view());
  return KeyedDigest(encoding.key, content);
}

}  // namespace

std::string SegmentFolder(const std::string& cluster_id, ShardId shard) {
  return absl::StrFormat("%s/history/%04d/", cluster_id, shard.value);
}

std::string SegmentObjectName(ShardId shard, const SegmentRecord& segment) {
  return absl::StrFormat("%s%020d-%020d.%s", SegmentFolder(segment.cluster_id, shard),
                         segment.after.value + 1, segment.through.value, segment.name.hex());
}

std::string EncodeSegment(const SegmentRows& rows, const SegmentEncoding& encoding, SegmentRecord* segment) {
  std::vector<PackedBlock> blocks = CompressBlocks(rows, encoding.block_bytes);
  const Digest salt = SaltOf(blocks, encoding, *segment);
  const SegmentCipher cipher(SegmentKey(encoding.key, salt));
  std::string object(kSegmentMagic);
  ByteWriter out(&object);
  out.Raw(KeyId(encoding.key));
  out.Raw(salt.view());
  uint64_t stored_bytes = 0;
  for (size_t i = 0; i < blocks.size(); ++i) {
    const SegmentIndex::Block& place = blocks[i].place;
    out.U8(static_cast<uint8_t>(place.series));
    out.Varint(place.last);
    out.Varint(place.stored_bytes);
    out.Varint(place.plain_bytes);
    out.Raw(cipher.Encrypt(i, &blocks[i].bytes));
    stored_bytes += place.stored_bytes;
  }
  segment->index_bytes = object.size();
  segment->bytes = object.size() + stored_bytes;
  segment->name = Sha256(object);
  object.reserve(segment->bytes);
  for (const PackedBlock& block : blocks) out.Raw(block.bytes);
  return object;
}

std::optional<size_t> SegmentIndex::Find(Series series, uint64_t from) const {
  const auto found = std::ranges::lower_bound(blocks, std::pair(series, from), {}, [](const Block& block) {
    return std::pair(block.series, block.last);
  });
  if (found == blocks.end() || found->series != series) return std::nullopt;
  return static_cast<size_t>(found - blocks.begin());
}

absl::StatusOr<SegmentIndex> DecodeSegmentIndex(std::string_view bytes, const SegmentRecord& segment,
                                                const ArchiveKeys& keys) {
  ByteReader in(bytes);
  if (Sha256(bytes) != segment.name || in.Raw(kSegmentMagic.size()) != kSegmentMagic) return DamagedObject();
  const std::string_view key_id = in.Raw(kKeyIdBytes);
  const Digest salt = Digest::FromRaw(in.Raw(sizeof(Digest)));
  SegmentIndex index;
  uint64_t offset = bytes.size();
  while (in.ok() && in.remaining() > 0) {
    SegmentIndex::Block block = ReadBlockPlace(in, offset);
    const bool ascends =
        index.blocks.empty() ||
        std::pair(index.blocks.back().series, index.blocks.back().last) < std::pair(block.series, block.last);
    if (static_cast<size_t>(block.series) >= kSeriesCount || !ascends || block.stored_bytes > segment.bytes ||
        block.plain_bytes > kPlainBlockBytesMax)
      return DamagedObject();
    offset += block.stored_bytes;
    index.blocks.push_back(std::move(block));
  }
  if (!in.AtEnd() || offset != segment.bytes) return DamagedObject();
  const auto key = std::ranges::find(keys, key_id, KeyId);
  if (key == keys.end()) return UnknownKey();
  index.key = SegmentKey(*key, salt);
  return index;
}

absl::StatusOr<std::shared_ptr<const HistoryBlock>> DecodeSegmentBlock(const SegmentIndex& index,
                                                                       size_t block, std::string stored) {
  const SegmentIndex::Block& place = index.blocks[block];
  if (!SegmentCipher(index.key).Decrypt(block, place.tag, &stored)) return DamagedObject();
  auto decoded = std::make_shared<HistoryBlock>();
  decoded->bytes.resize(place.plain_bytes);
  if (ZSTD_decompress(decoded->bytes.data(), place.plain_bytes, stored.data(), stored.size()) !=
      place.plain_bytes)
    return DamagedObject();
  absl::StatusOr<std::vector<HistoryRow>> rows = ParseHistoryRows(decoded->bytes);
  if (!rows.ok() || rows->empty() || rows->back().number != place.last) return DamagedObject();
  decoded->rows = *std::move(rows);
  return std::shared_ptr<const HistoryBlock>(std::move(decoded));
}

absl::StatusOr<SegmentRows> FetchSegment(ObjectStore& store, ShardId shard, const SegmentRecord& segment,
                                         const ArchiveKeys& keys) {
  const std::string name = SegmentObjectName(shard, segment);
  return ReadOriginal(store, name, [&]() -> absl::StatusOr<SegmentRows> {
    const absl::StatusOr<std::string> object = store.GetRange(name, 0, segment.bytes);
    if (!object.ok()) return object.status();
    return DecodeSegment(*object, segment, keys);
  });
}

absl::StatusOr<SegmentRows> FetchNamedSegment(ObjectStore& store, const std::string& name,
                                              const ArchiveKeys& keys) {
  return ReadOriginal(store, name, [&]() -> absl::StatusOr<SegmentRows> {
    const absl::StatusOr<std::string> object = store.Get(name);
    if (!object.ok()) return object.status();
    SegmentRecord segment;
    segment.bytes = object->size();
    segment.index_bytes = IndexBytesOf(*object);
    segment.name = Sha256(std::string_view(*object).substr(0, segment.index_bytes));
    if (!name.ends_with(segment.name.hex())) return DamagedObject();
    return DecodeSegment(*object, segment, keys);
  });
}

absl::StatusOr<SegmentRows> DecodeSegment(const std::string& object, const SegmentRecord& segment,
                                          const ArchiveKeys& keys) {
  if (object.size() != segment.bytes) return DamagedObject();
  const absl::StatusOr<SegmentIndex> index =
      DecodeSegmentIndex(std::string_view(object).substr(0, segment.index_bytes), segment, keys);
  if (!index.ok()) return index.status();
  SegmentRows rows;
  for (size_t i = 0; i < index->blocks.size(); ++i) {
    const SegmentIndex::Block& place = index->blocks[i];
    const absl::StatusOr<std::shared_ptr<const HistoryBlock>> block =
        DecodeSegmentBlock(*index, i, object.substr(place.offset, place.stored_bytes));
    if (!block.ok()) return block.status();
    RowsOf(rows, place.series).append((*block)->bytes);
  }
  return rows;
}

absl::StatusOr<ArchiveKeys> ParseArchiveKeys(std::string_view text) {
  constexpr size_t kDigits = 64;
  ArchiveKeys keys;
  size_t number = 0;
  for (absl::string_view line : absl::StrSplit(absl::StripPrefix(ToAbsl(text), "\xef\xbb\xbf"), '\n')) {
    ++number;
    line = absl::StripAsciiWhitespace(line);
    if (line.empty() || line.front() == '#') continue;
    if (line.size() != kDigits || !std::ranges::all_of(line, absl::ascii_isxdigit))
      return absl::InvalidArgumentError(
          absl::StrCat("line ", number, " is not a key of 64 hexadecimal digits"));
    keys.push_back(FromHex({line.data(), line.size()}));
  }
  if (keys.empty())
    return absl::InvalidArgumentError("it has no key. Create one with `openssl rand -hex 32`");
  return keys;
}

}  // namespace paxledger
