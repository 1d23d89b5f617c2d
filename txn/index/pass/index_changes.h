#pragma once

#include <array>
#include <deque>
#include <memory>
#include <span>
#include <string_view>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "txn/index/business_day_cache.h"
#include "txn/index/class_days.h"
#include "txn/index/pass/index_set.h"
#include "txn/index/search/word_writer.h"

namespace paxledger {

/// What one step adds to one index.
struct IndexChange {
  struct AccountLine {
    DayLine line;
    std::string_view account;
    Date date;
  };

  IndexChange(LedgerIndex& changed, std::shared_ptr<EngineReader> stored);
  CollectionWriter& WriterOf(Collection collection);
  /// Turns the lines and documents into a new tail. Errors: kDataLoss  a stored row of the index is damaged
  [[nodiscard]] absl::Status Finish();

  LedgerIndex& index;  // the worker only reads it
  IndexHead head;
  OverlaidRows rows;
  std::shared_ptr<DayTail> day_tail;
  BusinessDayCache days;
  std::vector<AccountLine> day_lines;
  std::vector<ClassLine> class_lines;
  bool lacks_assets = false;  // in `class_lines`
  std::array<std::unique_ptr<CollectionWriter>, kCollections> writers;
  absl::Status status;  // of `Finish`
};

/// The changes of the indexes of one pass. An index that gets nothing has none.
class IndexChanges {
 public:
  IndexChanges(const IndexPass& pass, std::shared_ptr<EngineReader> stored)
      : pass_(pass), stored_(std::move(stored)) {}

  /// `ledger` must outlive this object.
  std::span<LedgerIndex* const> IndexesOf(std::string_view ledger);
  IndexChange& Of(LedgerIndex& index);
  std::deque<IndexChange>& all() { return changes_; }

 private:
  const IndexPass& pass_;
  std::shared_ptr<EngineReader> stored_;
  std::string_view last_ledger_;
  std::span<LedgerIndex* const> last_indexes_;
  std::deque<IndexChange> changes_;
  absl::flat_hash_map<const LedgerIndex*, IndexChange*> by_index_;
};

}  // namespace paxledger
