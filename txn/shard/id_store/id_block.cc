#include "txn/shard/id_store/id_block.h"

#include <algorithm>
#include <array>
#include <optional>

#include "base/digest.h"
#include "txn/shard/command.h"

namespace paxledger {
namespace {

// The flags of a change stand below the length of its shared prefix, in one varint.
enum class Form : uint8_t { kSameOutcome = 0, kOtherOutcome = 1, kVerbatim = 2 };
constexpr uint64_t kFormMask = 3;
constexpr uint64_t kEndsInUuid = 4;
constexpr int kFlagBits = 3;

constexpr size_t kUuidCharacters = 36;
using Uuid = std::array<char, 16>;
constexpr std::string_view kHexDigits = "0123456789abcdef";
constexpr uint8_t kNoDigit = 16;
constexpr std::array<uint8_t, 256> kDigitValues = [] {
  std::array<uint8_t, 256> values{};
  values.fill(kNoDigit);
  for (uint8_t value = 0; value < kNoDigit; ++value) values[static_cast<uint8_t>(kHexDigits[value])] = value;
  return values;
}();

bool FollowsHyphen(size_t byte) { return byte == 4 || byte == 6 || byte == 8 || byte == 10; }

/// Only the lower-case spelling, so that the key can be restored exactly.
std::optional<Uuid> UuidAtEnd(std::string_view key) {
  if (key.size() < kUuidCharacters) return std::nullopt;
  size_t at = key.size() - kUuidCharacters;
  Uuid uuid{};
  for (size_t byte = 0; byte < uuid.size(); ++byte) {
    if (FollowsHyphen(byte) && key[at++] != '-') return std::nullopt;
    const uint8_t high = kDigitValues[static_cast<uint8_t>(key[at++])];
    const uint8_t low = kDigitValues[static_cast<uint8_t>(key[at++])];
    if (high == kNoDigit || low == kNoDigit) return std::nullopt;
    uuid[byte] = static_cast<char>(high << 4 | low);
  }
  return uuid;
}

void AppendUuid(std::string_view uuid, std::string* key) {
  for (size_t byte = 0; byte < uuid.size(); ++byte) {
    if (FollowsHyphen(byte)) key->push_back('-');
    key->push_back(kHexDigits[static_cast<uint8_t>(uuid[byte]) >> 4]);
    key->push_back(kHexDigits[static_cast<uint8_t>(uuid[byte]) & 15]);
  }
}

/// Returns the digest, or nothing if the entry is not plain.
std::string_view ParsePlain(std::string_view entry, PlainOutcome* outcome) {
  ByteReader in(entry);
  outcome->made_by = in.Varint();
  const uint64_t records = in.Varint();
  const std::string_view digest = in.Raw(sizeof(Digest));
  const uint64_t attempt = in.Varint();
  outcome->body_at = in.Varint();
  const bool committed = in.U8() == static_cast<uint8_t>(DecisionKind::kCommitted);
  outcome->committed_at = in.Varint();
  return in.AtEnd() && records == 1 && attempt == 1 && committed ? digest : std::string_view();
}

void WriteDifference(ByteWriter& out, uint64_t from, uint64_t to) {
  const uint64_t difference = to - from;
  out.Varint(difference << 1 ^ (0 - (difference >> 63)));
}

uint64_t ReadDifference(ByteReader& in) {
  const uint64_t zigzag = in.Varint();
  return zigzag >> 1 ^ (0 - (zigzag & 1));
}

}  // namespace

void IdBlockWriter::Add(std::string_view key, std::string_view now, std::string_view before) {
  PlainOutcome outcome;
  const std::string_view digest = before.empty() ? ParsePlain(now, &outcome) : std::string_view();
  const Form plain_form = outcome == outcome_ ? Form::kSameOutcome : Form::kOtherOutcome;
  const Form form = digest.empty() ? Form::kVerbatim : plain_form;
  const std::optional<Uuid> uuid = UuidAtEnd(key);
  if (uuid.has_value()) key.remove_suffix(kUuidCharacters);
  const auto shared = static_cast<size_t>(std::ranges::mismatch(key, stem_).in1 - key.begin());

  ByteWriter out(&bytes_);
  out.Write(
      ByteCursor::kVarintMax + ByteCursor::BytesMax(key) + sizeof(Uuid) + sizeof(Digest),
      [&](ByteCursor& to) {
        to.Varint(shared << kFlagBits | (uuid.has_value() ? kEndsInUuid : 0) | static_cast<uint64_t>(form));
        to.Bytes(key.substr(shared));
        if (uuid.has_value()) to.Fixed(*uuid);
        to.Raw(digest);
      });
  if (form == Form::kVerbatim) {
    out.Bytes(now);
    out.Bytes(before);
  } else if (form == Form::kOtherOutcome) {
    WriteDifference(out, outcome_.made_by, outcome.made_by);
    WriteDifference(out, outcome_.body_at, outcome.body_at);
    WriteDifference(out, outcome_.committed_at, outcome.committed_at);
    outcome_ = outcome;
  }
  stem_ = key;
  ++size_;
}

void IdBlockWriter::Clear() {
  bytes_.Clear();
  stem_.clear();
  size_ = 0;
  outcome_ = {};
}

bool IdBlockReader::Next() {
  if (in_.remaining() == 0) return false;
  const uint64_t head = in_.Varint();
  if (head >> kFlagBits > stem_size_ || (head & kFormMask) > static_cast<uint64_t>(Form::kVerbatim))
    in_.Fail();
  if (!in_.ok()) return false;
  key_.resize(head >> kFlagBits);
  key_.append(in_.Bytes());
  stem_size_ = key_.size();
  if ((head & kEndsInUuid) != 0) AppendUuid(in_.Raw(sizeof(Uuid)), &key_);
  const auto form = static_cast<Form>(head & kFormMask);
  digest_ = before_ = {};
  if (form == Form::kVerbatim) {
    now_ = in_.Bytes();
    before_ = in_.Bytes();
    return in_.ok();
  }
  digest_ = in_.Raw(sizeof(Digest));
  if (form == Form::kOtherOutcome) {
    outcome_.made_by += ReadDifference(in_);
    outcome_.body_at += ReadDifference(in_);
    outcome_.committed_at += ReadDifference(in_);
  }
  return in_.ok();
}

std::string IdBlockReader::now() const {
  if (digest_.empty()) return std::string(now_);
  std::string entry;
  ByteWriter out(&entry);
  out.Varint(outcome_.made_by);
  out.Varint(1);  // records
  out.Raw(digest_);
  out.Varint(1);  // attempt
  out.Varint(outcome_.body_at);
  out.U8(static_cast<uint8_t>(DecisionKind::kCommitted));
  out.Varint(outcome_.committed_at);
  return entry;
}

}  // namespace paxledger
