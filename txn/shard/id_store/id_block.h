#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/bytes.h"

namespace paxledger {

/// What an id's entry holds besides its digest, if its only body was committed at the first attempt.
struct PlainOutcome {
  uint64_t made_by = 0;
  uint64_t body_at = 0;
  uint64_t committed_at = 0;
  friend bool operator==(const PlainOutcome&, const PlainOutcome&) = default;
};

/// Packs changes of ids into one value without loss. Each change is stored as its difference from the one before.
/// Format:  docs/internals/formats.md#id-store
class IdBlockWriter {
 public:
  static constexpr size_t kIdsMax = 64;

  /// `now` and `before` are encoded entries (IdEntry). `before` is empty for a new id.
  void Add(std::string_view key, std::string_view now, std::string_view before);
  size_t size() const { return size_; }
  std::string_view bytes() const { return bytes_.view(); }
  void Clear();

 private:
  ByteBuffer bytes_;
  size_t size_ = 0;
  std::string stem_;  // the last key, without a UUID at its end
  PlainOutcome outcome_;
};

/// Reads a block's changes in order. Views are valid until the next call of `Next`.
class IdBlockReader {
 public:
  explicit IdBlockReader(std::string_view block) : in_(block) {}

  /// False at the end, or if the block is malformed.
  bool Next();
  bool ok() const { return in_.ok(); }
  std::string_view key() const { return key_; }
  std::string now() const;
  std::string_view before() const { return before_; }

 private:
  ByteReader in_;
  std::string key_;
  size_t stem_size_ = 0;
  PlainOutcome outcome_;
  std::string_view digest_;  // empty unless the outcome is plain
  std::string_view now_;     // otherwise
  std::string_view before_;
};

}  // namespace paxledger
