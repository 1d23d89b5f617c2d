#include "backup/format/slice.h"

#include <zstd.h>

#include <algorithm>
#include <map>
#include <utility>

#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/strip.h"
#include "backup/format/backup.pb.h"
#include "base/bytes.h"
#include "base/check.h"
#include "base/status/cause.h"
#include "base/text/hex.h"
#include "cluster/books_cuts.h"
#include "cluster/json_document.h"

namespace paxledger::backup {
namespace {

constexpr uint32_t kFormat = 1;
constexpr absl::string_view kOne = "paxledger slice ";
constexpr absl::string_view kSeveral = "paxledger slices ";
constexpr size_t kPlainMax = size_t{512} << 20;  // far above what a writer gathers
constexpr int kCompression = 3;

Digest ReadHash(const std::string& hex) {
  return hex.size() == 64 ? Digest::FromRaw(FromHex(hex)) : Digest{};
}
std::string HashText(const Digest& digest) { return digest.none() ? std::string() : digest.hex(); }

// --- documents ------------------------------------------------------------------------------------------------------

void Write(const Mark& mark, proto::Mark* to) {
  to->set_index(mark.index.value);
  to->set_journal_hash(HashText(mark.chain));
  to->set_journal_hash_before(HashText(mark.chain_before));
  to->set_clock_us(mark.clock_us);
}

Mark Read(const proto::Mark& from) {
  return {LogIndex{from.index()}, ReadHash(from.journal_hash()), ReadHash(from.journal_hash_before()),
          from.clock_us()};
}

void Write(const SliceHead& head, proto::SliceHead* to) {
  to->set_format(kFormat);
  to->set_cluster_id(head.cluster_id);
  to->set_writer(head.writer);
  to->set_number(head.number);
  to->set_before(HashText(head.before));
  to->set_made_at_us(head.made_at_us);
  for (const ShardPart& part : head.parts) {
    proto::ShardPart* out = to->add_parts();
    out->set_shard(part.shard.value);
    Write(part.from, out->mutable_from());
    Write(part.to, out->mutable_to());
  }
  // Earlier releases reject an unknown field, but ignore a part without entries.
  if (head.complete_at_us != 0) to->add_parts()->mutable_to()->set_clock_us(head.complete_at_us);
}

SliceHead Read(const proto::SliceHead& from) {
  SliceHead head = {from.cluster_id(),       from.writer(),     from.number(),
                    ReadHash(from.before()), from.made_at_us(), {}};
  for (const proto::ShardPart& part : from.parts()) {
    if (part.to().index() == 0) {
      head.complete_at_us = part.to().clock_us();
    } else {
      head.parts.push_back({ShardId{part.shard()}, Read(part.from()), Read(part.to())});
    }
  }
  return head;
}

/// Earlier releases reject an unknown field, so a document's checksum follows it as white space.
constexpr size_t kChecksumBits = 64;

std::string WithChecksum(std::string json) {
  const uint64_t checksum = Checksum64(json);
  for (size_t bit = 0; bit < kChecksumBits; ++bit) json.push_back((checksum >> bit & 1) != 0 ? '\t' : ' ');
  return json;
}

bool FailsChecksum(std::string_view json) {
  if (json.size() <= kChecksumBits) return false;
  const size_t end = json.size() - kChecksumBits;
  return json.find_first_not_of(" \t", end) == std::string_view::npos &&
         WithChecksum(std::string(json.substr(0, end))) != json;
}

absl::Status NewerFormat(uint32_t format) {
  return WithCause(
      absl::DataLossError(absl::StrCat("the object has backup format ", format,
                                       ", which a later release wrote: use that release to read it")),
      Cause::kNewerFormat);
}

// --- objects --------------------------------------------------------------------------------------------------------

struct Parts {
  bool several = false;
  absl::string_view head;
  absl::string_view rest;
};

std::string WithHead(absl::string_view kind, const SliceHead& head, absl::string_view rest) {
  proto::SliceHead document;
  Write(head, &document);
  const std::string json = FormatJsonDocument(document);
  return absl::StrCat(kind, kFormat, " ", json.size(), "\n", json, rest);
}

absl::StatusOr<Parts> Divide(std::string_view object) {
  Parts parts;
  absl::string_view rest = ToAbsl(object);
  const size_t line_end = rest.substr(0, 64).find('\n');
  if (line_end == absl::string_view::npos) return absl::DataLossError("the object is not part of a backup");
  absl::string_view line = rest.substr(0, line_end);
  parts.several = absl::ConsumePrefix(&line, kSeveral);
  if (!parts.several && !absl::ConsumePrefix(&line, kOne))
    return absl::DataLossError("the object is not part of a backup");
  const size_t space = std::min(line.find(' '), line.size());
  uint32_t format = 0;
  size_t size = 0;
  if (!absl::SimpleAtoi(line.substr(0, space), &format))
    return absl::DataLossError("the object's first line is damaged");
  if (format > kFormat) return NewerFormat(format);
  rest.remove_prefix(line_end + 1);
  if (!absl::SimpleAtoi(line.substr(space), &size) || size > rest.size())
    return absl::DataLossError("the object is truncated, or its first line is damaged");
  parts.head = rest.substr(0, size);
  parts.rest = rest.substr(size);
  return parts;
}

absl::StatusOr<SliceHead> ReadHead(absl::string_view json) {
  proto::SliceHead document;
  if (absl::Status read = ParseJsonDocument(ToStd(json), "the object's header", document); !read.ok())
    return absl::DataLossError(read.message());
  return Read(document);
}

std::string Packed(std::string_view plain) {
  std::string packed(ZSTD_compressBound(plain.size()), '\0');
  const size_t size = ZSTD_compress(packed.data(), packed.size(), plain.data(), plain.size(), kCompression);
  Check(ZSTD_isError(size) == 0, "there is room for what is packed");
  packed.resize(size);
  return packed;
}

absl::StatusOr<std::string> Unpacked(std::string_view packed) {
  const unsigned long long size = ZSTD_getFrameContentSize(packed.data(), packed.size());
  if (size == ZSTD_CONTENTSIZE_UNKNOWN || size == ZSTD_CONTENTSIZE_ERROR || size > kPlainMax)
    return absl::DataLossError("the object's content cannot be decompressed");
  std::string plain(size, '\0');
  if (ZSTD_decompress(plain.data(), plain.size(), packed.data(), packed.size()) != size)
    return absl::DataLossError("the object's content cannot be decompressed");
  return plain;
}

}  // namespace

std::string SealSlice(const Slice& slice, std::span<const Recipient> recipients) {
  std::string plain;
  ByteWriter out(&plain);
  // So that nobody gives it another head.
  const std::string without = WithHead(kOne, slice.head, "");
  out.Raw(Sha256(ToStd(Divide(without)->head)).view());
  out.Bytes(slice.tree_heads);
  for (const std::string& page : slice.pages) out.Bytes(page);
  return absl::StrCat(without, Encrypt(Packed(plain), recipients));
}

absl::StatusOr<SliceHead> ReadSliceHead(std::string_view object) {
  const absl::StatusOr<Parts> parts = Divide(object);
  if (!parts.ok()) return parts.status();
  return ReadHead(parts->head);
}

absl::StatusOr<Slice> OpenSlice(std::string_view object, std::span<const Identity> identities) {
  const absl::StatusOr<Parts> parts = Divide(object);
  if (!parts.ok()) return parts.status();
  absl::StatusOr<SliceHead> head = ReadHead(parts->head);
  if (!head.ok()) return head.status();
  if (parts->several)
    return absl::InvalidArgumentError("the object holds several slices, but one was expected");
  const absl::StatusOr<std::string> packed = Decrypt(ToStd(parts->rest), identities);
  if (!packed.ok()) return packed.status();
  const absl::StatusOr<std::string> plain = Unpacked(*packed);
  if (!plain.ok()) return plain.status();
  ByteReader in(*plain);
  if (in.Raw(32) != Sha256(ToStd(parts->head)).view())
    return absl::DataLossError("the object's header was modified");
  Slice slice{*std::move(head), {}, std::string(in.Bytes())};
  while (in.ok() && in.remaining() > 0) slice.pages.emplace_back(in.Bytes());
  if (!in.ok()) return absl::DataLossError("the object's content is damaged");
  return slice;
}

std::string JoinObjects(const std::vector<std::string>& slices) {
  SliceHead together;
  std::map<ShardId, ShardPart> parts;
  std::string rest;
  for (const std::string& slice : slices) {
    SliceHead head = *ReadSliceHead(slice);
    for (const ShardPart& part : head.parts) parts.emplace(part.shard, part).first->second.to = part.to;
    if (!together.cluster_id.empty()) head.before = together.before;
    together = std::move(head);
    ByteWriter(&rest).Bytes(slice);
  }
  together.parts.clear();
  for (const auto& [shard, part] : parts) together.parts.push_back(part);
  return WithHead(kSeveral, together, rest);
}

absl::StatusOr<std::vector<std::string_view>> SplitObject(std::string_view object) {
  const absl::StatusOr<Parts> parts = Divide(object);
  if (!parts.ok()) return parts.status();
  if (!parts->several) return std::vector<std::string_view>{object};
  ByteReader in(ToStd(parts->rest));
  std::vector<std::string_view> slices;
  while (in.ok() && in.remaining() > 0) slices.push_back(in.Bytes());
  if (!in.ok()) return absl::DataLossError("the object is truncated");
  return slices;
}

std::string StandingJson(const Standing& standing) {
  proto::Standing document;
  document.set_format(kFormat);
  for (const Mark& mark : standing.shards) Write(mark, document.add_shards());
  if (standing.slice.number > 0) Write(standing.slice, document.mutable_slice());
  document.set_books(standing.books.id);
  document.set_generation(standing.books.generation);
  WriteCuts(standing.books.cuts, document);
  document.set_main_ledger(standing.main_ledger);
  document.set_slice_hash(HashText(standing.slice_hash));
  document.set_complete_at_us(standing.complete_at_us);
  document.set_checked_number(standing.checked_number);
  for (const Mark& mark : standing.checked) Write(mark, document.add_checked());
  return WithChecksum(FormatJsonDocument(document));
}

absl::StatusOr<Standing> ReadStanding(std::string_view json, std::string_view source) {
  proto::Standing document;
  if (absl::Status read = ParseJsonDocument(json, source, document); !read.ok())
    return absl::DataLossError(read.message());
  if (document.format() > kFormat) return NewerFormat(document.format());
  if (FailsChecksum(json))
    return absl::DataLossError(absl::StrCat(ToAbsl(source), " does not match its checksum"));
  Standing standing;
  for (const proto::Mark& mark : document.shards()) standing.shards.push_back(Read(mark));
  standing.slice = Read(document.slice());
  standing.books = {document.books(), document.generation(), ReadCuts(document)};
  standing.main_ledger = document.main_ledger();
  standing.slice_hash = ReadHash(document.slice_hash());
  standing.complete_at_us = document.complete_at_us();
  standing.checked_number = document.checked_number();
  for (const proto::Mark& mark : document.checked()) standing.checked.push_back(Read(mark));
  return standing;
}

}  // namespace paxledger::backup
