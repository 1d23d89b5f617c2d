#include "services/privacy/key_words.h"

#include <algorithm>
#include <utility>

#include "base/bytes.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

constexpr uint8_t kAboutKeys = 2;  // questions about jobs begin with 1
static_assert(32 + kEntriesPerQuestion * (sizeof(SubjectId) + 1 + sizeof(SecretKey)) <=
              limits::kNeighbourQuestionBytesMax);

void WriteEntries(ByteWriter& out, std::span<const KeyEntry> entries) {
  out.U32(static_cast<uint32_t>(entries.size()));
  for (const KeyEntry& entry : entries) {
    out.Raw(BytesIn(entry.subject));
    out.U8(entry.key.has_value() ? 1 : 0);
    if (entry.key.has_value()) out.Raw(BytesIn(*entry.key));
  }
}

KeyEntries ReadEntries(ByteReader& in) {
  KeyEntries entries;
  for (uint32_t left = in.U32(); left > 0 && in.ok(); --left) {
    KeyEntry& entry = entries.emplace_back();
    entry.subject = ArrayOf<SubjectId>(in.Raw(sizeof(SubjectId)));
    const uint8_t has_key = in.U8();
    if (has_key > 1) in.Fail();
    if (has_key == 1) entry.key = ArrayOf<SecretKey>(in.Raw(sizeof(SecretKey)));
  }
  return entries;
}

}  // namespace

void Settle(KeyEntries* entries) {
  std::sort(entries->begin(), entries->end());
  KeyEntries kept;
  kept.reserve(entries->size());
  for (const KeyEntry& entry : *entries) {
    const bool follows = !kept.empty() && kept.back().subject == entry.subject;
    if (!follows || (kept.back().key.has_value() && kept.back() != entry)) kept.push_back(entry);
  }
  *entries = std::move(kept);
}

uint64_t DigestOfAll(const BucketDigests& digests) {
  uint64_t sum = 0;
  for (const uint64_t digest : digests) sum += digest;
  return sum;
}

std::vector<Bucket> BucketsThatDiffer(const BucketDigests& a, const BucketDigests& b) {
  std::vector<Bucket> buckets;
  for (size_t i = 0; i < std::min(a.size(), b.size()); ++i) {
    if (a[i] != b[i]) buckets.push_back(static_cast<Bucket>(i));
  }
  return buckets;
}

std::string EncodeKeyEntries(std::span<const KeyEntry> entries) {
  std::string bytes;
  ByteWriter out(&bytes);
  WriteEntries(out, entries);
  return bytes;
}

std::optional<KeyEntries> DecodeKeyEntries(std::string_view bytes) {
  ByteReader in(bytes);
  KeyEntries entries = ReadEntries(in);
  if (!in.AtEnd()) return std::nullopt;
  return entries;
}

bool IsAboutKeys(std::string_view question) { return question.starts_with(static_cast<char>(kAboutKeys)); }

std::string EncodeKeyQuestion(const KeyQuestion& question) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kAboutKeys);
  out.U8(static_cast<uint8_t>(question.kind));
  WriteEntries(out, question.entries);
  out.U16(static_cast<uint16_t>(question.buckets.size()));
  for (const Bucket bucket : question.buckets) out.U16(bucket);
  out.U64(question.digest);
  return bytes;
}

std::optional<KeyQuestion> DecodeKeyQuestion(std::string_view bytes) {
  ByteReader in(bytes);
  if (in.U8() != kAboutKeys) return std::nullopt;
  const uint8_t kind = in.U8();
  if (kind == 0 || kind > static_cast<uint8_t>(KeyQuestion::Kind::kList)) return std::nullopt;
  KeyQuestion question{static_cast<KeyQuestion::Kind>(kind), ReadEntries(in)};
  for (uint16_t left = in.U16(); left > 0 && in.ok(); --left) {
    const Bucket bucket = in.U16();
    if (bucket >= kBuckets || (!question.buckets.empty() && bucket <= question.buckets.back())) in.Fail();
    question.buckets.push_back(bucket);
  }
  question.digest = in.U64();
  if (!in.AtEnd()) return std::nullopt;
  return question;
}

std::string EncodeKeyAnswer(const KeyAnswer& answer) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kAboutKeys);
  WriteEntries(out, answer.entries);
  for (const uint64_t digest : answer.digests) out.U64(digest);
  return bytes;
}

std::optional<KeyAnswer> DecodeKeyAnswer(std::string_view bytes) {
  ByteReader in(bytes);
  if (in.U8() != kAboutKeys) return std::nullopt;
  KeyAnswer answer{ReadEntries(in)};
  if (in.remaining() > 0) answer.digests.resize(kBuckets);
  for (uint64_t& digest : answer.digests) digest = in.U64();
  if (!in.AtEnd()) return std::nullopt;
  return answer;
}

}  // namespace paxledger
