#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "txn/index/row_overlay.h"
#include "txn/index/search/word_rows.h"

namespace paxledger {

/// Adds documents to one collection of a search index, and builds their segments.
/// Errors: kDataLoss  a stored row is damaged or missing
class CollectionWriter {
 public:
  /// Borrows `rows` and `head`, and changes them.
  CollectionWriter(OverlaidRows& rows, WordKeys keys, CollectionHead& head)
      : rows_(rows), keys_(std::move(keys)), head_(head) {}

  /// `words` ascend, and each is there once.
  void Add(std::string_view id, uint64_t part, LogTime at, std::span<const std::string_view> words);
  /// Call it once, after the last document. A large merge goes on with later writers.
  [[nodiscard]] absl::Status Finish();

 private:
  void PutPack();
  absl::Status SealBlock();
  /// The tier of the next segment to merge; 0: there is none.
  size_t NextMerge() const;
  /// Takes the bytes that it writes off `*budget`.
  absl::Status Merge(size_t* budget);

  OverlaidRows& rows_;
  const WordKeys keys_;
  CollectionHead& head_;
  EngineBatch batch_;
  ByteBuffer document_;
  ByteBuffer pack_;  // that is not full
  size_t bytes_added_ = 0;
  absl::Status status_;
};

}  // namespace paxledger
