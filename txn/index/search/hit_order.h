#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "txn/context/ledger_questions.h"

namespace paxledger {

/// Puts one shard's search hits in the order of their times, newest first. Documents are numbered when they finish, so a transaction that
/// finished late must wait until the scan has passed all newer ones. The next page finds the waiting hits again by its `SearchWindow`.
class HitOrder {
 public:
  /// Borrows `answer`, to which it adds up to `question.limit` hits.
  HitOrder(const SearchQuestion& question, uint64_t documents, SearchAnswer& answer);

  /// All documents from this one on have been scanned.
  uint64_t scanned() const { return scanned_; }
  /// The scan repeats that of an earlier page, and must not stop.
  bool is_repeating() const { return scanned_ > scanned_before_; }
  bool is_full() const { return answer_.hits.size() >= limit_; }

  /// The documents from `number` to `scanned()` do not match.
  void SkipTo(uint64_t number) { scanned_ = number; }
  /// Takes the next document, with a hit if it matches. Neither it nor one before it is later than `newest`.
  void Take(LogTime newest, std::optional<SearchHit> hit);
  /// Sets where the next page begins. No document before `scanned()` is later than `newest`.
  void Finish(LogTime newest);

 private:
  using Key = std::pair<LogTime, uint64_t>;

  void Release(LogTime newest);
  SearchWindow Window() const;

  SearchAnswer& answer_;
  const size_t limit_;
  uint64_t scanned_;
  uint64_t scanned_before_;
  size_t repeated_ = 0;
  Key released_;  // the last hit that overtook the waiting ones
  std::map<Key, SearchHit> waiting_;
  std::set<uint64_t> waiting_numbers_;
};

}  // namespace paxledger
