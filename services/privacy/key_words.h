#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "services/privacy/cipher.h"

/// What key stores hold, and what nodes say to each other of it.
/// Format:  docs/internals/personal-data-formats.md
namespace paxledger {

/// A subject has several keys where API servers made one at the same time; the journal says which is used.
struct KeyEntry {
  SubjectId subject{};
  std::optional<SecretKey> key{};  // nullopt: a tombstone
  friend auto operator<=>(const KeyEntry&, const KeyEntry&) = default;
};
using KeyEntries = std::vector<KeyEntry>;

/// In order, each once, and no key beside a tombstone (corrections.md rule 16). So stores agree in whatever order they hear things.
void Settle(KeyEntries* entries);

using Bucket = uint16_t;
inline constexpr Bucket kBuckets = 1024;
/// Ascends with the id.
inline Bucket BucketOf(const SubjectId& subject) {
  return static_cast<Bucket>(subject[0] << 2 | subject[1] >> 6);
}

/// Of what each bucket holds; 0: nothing.
using BucketDigests = std::vector<uint64_t>;
/// 0: all are empty.
uint64_t DigestOfAll(const BucketDigests& digests);
std::vector<Bucket> BucketsThatDiffer(const BucketDigests& a, const BucketDigests& b);

std::string EncodeKeyEntries(std::span<const KeyEntry> entries);
std::optional<KeyEntries> DecodeKeyEntries(std::string_view bytes);

struct KeyQuestion {
  enum class Kind : uint8_t {
    kKeep = 1,     // `entries`, durably
    kFind = 2,     // all of the subjects of `entries`
    kCompare = 3,  // the digests, unless they come to `digest`
    kList = 4,     // what `buckets` hold, behind the subject of the one entry, if any
  };
  Kind kind = Kind::kKeep;
  KeyEntries entries{};
  std::vector<Bucket> buckets{};
  uint64_t digest = 0;
  friend bool operator==(const KeyQuestion&, const KeyQuestion&) = default;
};
inline constexpr size_t kEntriesPerQuestion = 100;

struct KeyAnswer {
  KeyEntries entries{};
  BucketDigests digests{};  // none, or of all buckets
  friend bool operator==(const KeyAnswer&, const KeyAnswer&) = default;
};

/// Else it is about a job.
bool IsAboutKeys(std::string_view question);
std::string EncodeKeyQuestion(const KeyQuestion& question);
std::optional<KeyQuestion> DecodeKeyQuestion(std::string_view bytes);
std::string EncodeKeyAnswer(const KeyAnswer& answer);
/// nullopt: also of no bytes, which is what a node says that failed, or keeps no keys.
std::optional<KeyAnswer> DecodeKeyAnswer(std::string_view bytes);

}  // namespace paxledger
