#pragma once

#include <bitset>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "replication/store/engine.h"
#include "txn/context/ledger_questions.h"
#include "txn/index/index_head.h"

/// What a shard finds by words (corrections.md rule 13). Documents are numbered as they come, and each row has all its words. A block that
/// is full gets one set for each word, which never changes; the sets of a word lie side by side for an era of blocks.
/// Errors: kDataLoss  a row is damaged or missing
/// Format:  docs/internals/formats.md#word-index
namespace paxledger {

inline constexpr uint64_t kBlockDocuments = 2048;
inline constexpr uint64_t kEraBlocks = 512;

/// The hit's number is given here.
void AddDocument(const std::string& prefix, Collection collection, const SearchHit& hit,
                 const std::vector<std::string>& words, IndexHead* head, EngineBatch* batch);
/// Gives the next block its sets; its documents are on the disk.
absl::Status SealBlock(Engine& engine, const std::string& prefix, Collection collection, IndexHead* head,
                       EngineBatch* batch);

/// The rows of the documents from `numbers.first` to before `numbers.second`, each with only the words by which a search finds it.
absl::StatusOr<std::vector<std::string>> FindableDocuments(EngineSnapshot& rows, const std::string& prefix,
                                                           const IndexHead& head, Collection collection,
                                                           std::pair<uint64_t, uint64_t> numbers);

/// Finds a page, a little at a time, within a budget that the size of the index does not change.
class WordSearch {
 public:
  /// Borrows `rows` and `question`.
  WordSearch(EngineSnapshot& rows, const std::string& prefix, const IndexHead& head,
             const SearchQuestion& question);

  /// True: the answer is whole.
  absl::StatusOr<bool> Step();
  SearchAnswer& answer() { return answer_; }

 private:
  using Sets = std::map<uint64_t, std::bitset<kBlockDocuments>>;  // by block

  /// Narrows down the candidates of the era that comes next, by one more range.
  absl::Status Narrow();
  /// nullopt: more than `rows_max`, so the range says too little to be worth them.
  absl::StatusOr<std::optional<Sets>> Load(uint64_t era, const WordRange& range, size_t rows_max);
  absl::Status LookAtCandidates(Sets& candidates);
  absl::Status LookAtAll(uint64_t first);
  absl::Status LookAt(uint64_t number, std::string_view document);
  absl::Status Finish();
  bool over() const;

  EngineSnapshot& rows_;
  const std::string prefix_;  // with the collection
  const SearchQuestion& question_;
  const uint64_t sealed_;  // documents
  SearchAnswer answer_;
  size_t looked_ = 0;  // at documents that have sets
  size_t looked_open_ = 0;
  size_t sets_read_ = 0;
  // Of the era that is being searched.
  std::optional<uint64_t> era_;
  size_t narrowings_ = 0;
  std::optional<Sets> candidates_;  // nullopt: all
};

}  // namespace paxledger
