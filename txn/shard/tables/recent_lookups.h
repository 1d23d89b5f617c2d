#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/container/inlined_vector.h"
#include "absl/functional/function_ref.h"
#include "base/strong_id.h"

namespace paxledger {

/// The rows of the transfer index that no checkpoint has written yet. Adding a row only appends it. Rows are sorted when they are read or written.
/// A key is a *word* (a code, reference or account), then the commit time, then more. No word is a prefix of another.
/// Threads: one. After the last `Add`, another thread may call `ForEachSorted` at the same time.
class RecentLookups {
 public:
  /// `expected`: about how many rows will be added.
  explicit RecentLookups(size_t expected = 0);

  /// The first `word_size` bytes of `key` are its word. Adding a key again has no effect on what is read.
  void Add(std::string_view key, size_t word_size, LogTime committed_at, LogIndex made_by);
  /// The number of calls of `Add`.
  size_t size() const { return keys_.size(); }

  /// The first `limit` keys of `word` that are not below `begin`, in order. None of them was committed before `from`.
  std::vector<std::string_view> Find(std::string_view word, std::string_view begin, LogTime from,
                                     size_t limit);
  void ForEachSorted(absl::FunctionRef<void(std::string_view key, LogIndex made_by)> visit) const;

 private:
  struct TimedRow {
    LogTime committed_at;
    size_t row;
  };
  struct WordRows {
    absl::InlinedVector<TimedRow, 1> rows;
    size_t settled = 0;  // sorting by time would not move the first so many
  };

  std::deque<std::string> blocks_;  // hold the keys; they never grow past their capacity
  std::vector<std::string_view> keys_;
  std::vector<LogIndex> made_by_;
  absl::flat_hash_map<size_t, WordRows> words_;  // by hash, so words may share an entry
};

}  // namespace paxledger
