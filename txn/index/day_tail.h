#pragma once

#include <cstddef>
#include <mutex>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/functional/function_ref.h"
#include "txn/index/day_rows.h"

namespace paxledger {

/// The lines of a day index that are not written yet. It only grows, and a reader ignores what was committed after its cut.
/// Threads: one adds lines while others read.
class DayTail {
 public:
  /// Some lines of one account and day, in the order of the journal.
  struct Piece {
    DaySum sum;
    LogTime earliest;
    size_t count = 0;
    std::string packed{};

    void AppendLines(std::vector<DayLine>* lines) const;
  };
  using Pieces = std::span<const Piece>;  // by day

  void Add(std::string_view account, Date date, const DayLine& line);
  size_t bytes() const;

  /// Calls `read` if the account has lines. It must not keep them.
  void Read(std::string_view account, absl::FunctionRef<void(Pieces)> read) const;
  /// The first `limit` accounts after `after` that have a line on one of those days.
  std::vector<std::string> Moved(Date from, Date through, std::string_view after, size_t limit) const;
  /// By account. It is valid until the next `Add`, so only the thread that adds may call it.
  std::vector<std::pair<std::string_view, Pieces>> Sorted() const;

 private:
  mutable std::mutex mutex_;
  absl::flat_hash_map<std::string, std::vector<Piece>> accounts_;
  size_t bytes_ = 0;
  ByteBuffer line_;
};

}  // namespace paxledger
