#pragma once

#include <array>
#include <bitset>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"
#include "base/bytes.h"
#include "replication/store/engine.h"
#include "txn/context/ledger_questions.h"
#include "txn/index/index_head.h"

namespace paxledger {

// The rows of one collection of a search index (corrections.md rule 13). Documents are numbered as they come, and each has all its words.
// A full block gets postings: for each word, the documents that have it. A segment has the postings of 1, 8, 64 or 512 blocks in sorted pages.
// Errors: kDataLoss  a row is damaged or missing
// Format: docs/internals/formats.md#word-index

inline constexpr uint64_t kEraBlocks = BlocksOfTier(kSegmentTiers - 1);

absl::Status WordRowDamaged();

class WordKeys {
 public:
  WordKeys(const std::string& prefix, Collection collection)
      : prefix_(prefix + static_cast<char>(collection)) {}

  /// Of the pack that has the document.
  std::string Pack(uint64_t number) const;
  /// A page of the segment that has the block. Its key has its last word.
  std::string Page(size_t tier, uint64_t block, std::string_view word) const;
  std::string EndOfPages(size_t tier, uint64_t block) const {
    return Page(tier, block + BlocksOfTier(tier), "");
  }
  // The layout of format level 12.
  std::string SingleDocument(uint64_t number) const;
  std::string SetsOfEra(uint64_t block, std::string_view word) const;
  std::string Set(uint64_t block, std::string_view word) const;

 private:
  std::string prefix_;
};

/// The documents of one block that have a word.
void WriteMembers(ByteWriter& out, std::span<const uint16_t> members);
size_t BytesOfMembers(size_t count);

/// It points into its reader.
struct StoredDocument {
  std::string_view identity;  // the next three, encoded
  std::string_view id;
  uint64_t part = 0;
  LogTime at;
  LogTime
      newest;  // among it and all documents before it. One from before format level 13 has only its own time.
  std::string_view words;  // each with its length
};

class CollectionReader {
 public:
  using Sets = std::map<uint64_t, std::bitset<kBlockDocuments>>;  // by block
  struct Blocks {
    uint64_t first;
    uint64_t last;
  };

  /// Borrows `rows` and `head`.
  CollectionReader(EngineReader& rows, WordKeys keys, const CollectionHead& head)
      : rows_(rows), keys_(std::move(keys)), head_(head) {}

  /// It is valid until the next call. Neighbours in descending order are fastest.
  absl::StatusOr<StoredDocument> Document(uint64_t number);
  /// The first block of the segment that has `block`.
  uint64_t SegmentStart(uint64_t block) const;
  /// The documents with a word of the range, in some blocks of one segment. nullopt: that takes more than `sets_max` sets.
  absl::StatusOr<std::optional<Sets>> Find(Blocks blocks, const WordRange& range, size_t sets_max);
  size_t sets_read() const { return sets_read_; }

 private:
  size_t TierOf(uint64_t block) const;
  absl::StatusOr<std::string_view> PackedDocument(uint64_t number);
  absl::StatusOr<std::string_view> SingleDocument(uint64_t number);

  EngineReader& rows_;
  const WordKeys keys_;
  const CollectionHead& head_;
  uint64_t last_read_ = UINT64_MAX;
  std::string row_;                                    // that has it
  std::array<std::string_view, kPackDocuments> pack_;  // in `row_`
  std::unique_ptr<EngineCursor> singles_;              // at it; may be null
  size_t sets_read_ = 0;
};

}  // namespace paxledger
