#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "txn/index/index_view.h"
#include "txn/index/search/hit_order.h"
#include "txn/index/search/word_rows.h"

namespace paxledger {

// Reads a search index.
// Errors: kDataLoss  a row is damaged or missing

/// The documents from `numbers.first` to before `numbers.second`, each with only the words by which a search finds it.
absl::StatusOr<std::vector<std::string>> FindableDocuments(const IndexView& index, Collection collection,
                                                           std::pair<uint64_t, uint64_t> numbers);

/// Finds a page, a little at a time, within a budget that the size of the index does not change.
class WordSearch {
 public:
  /// Borrows both.
  WordSearch(const IndexView& index, const SearchQuestion& question);

  /// True: the answer is complete.
  absl::StatusOr<bool> Step();
  SearchAnswer& answer() { return answer_; }

 private:
  using Sets = CollectionReader::Sets;

  /// Narrows down the candidates of the current segment by one more range.
  absl::Status Narrow();
  absl::Status LookAtCandidates(Sets& candidates);
  absl::Status LookAtAll(uint64_t first);
  absl::Status LookAt(uint64_t number);
  absl::Status Finish();
  bool over() const;

  const SearchQuestion& question_;
  CollectionReader rows_;
  const uint64_t sealed_;  // documents that have postings
  SearchAnswer answer_;
  HitOrder order_;
  size_t looked_ = 0;  // at those
  size_t looked_open_ = 0;
  size_t segments_ = 0;  // that no earlier page has begun
  // Of the segment that is being searched.
  uint64_t segment_start_;  // its first document
  size_t narrowings_ = 0;
  std::bitset<64> used_ranges_;
  size_t candidate_count_ = 0;
  std::optional<Sets> candidates_;  // nullopt: all
};

}  // namespace paxledger
