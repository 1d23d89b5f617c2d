#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "replication/store/engine.h"
#include "txn/shard/archive/archive_command.h"

namespace paxledger {

/// The most recently added sums, by their range.
class RecentLineSums {
 public:
  /// Enough for both windows of every account in the largest transaction.
  static constexpr size_t kKept = 4096;

  /// Null: it is not known.
  const LineSum* Find(const LineRange& range) const;
  /// False: it was known already.
  bool Add(const LineSum& sum);
  /// Oldest first.
  std::string Encode() const;

 private:
  std::map<LineRange, LineSum> sums_;
  std::deque<LineRange> order_;
};

/// Sums over archived statement lines. A change of calendar makes a vote count a spending window again, but applying an entry never reads the
/// archive. So the vote is Blocked until a node has read the lines and has put their sum into the log (ADR 0045).
/// Owns:    one row in kState. Borrows the digest.
/// Threads: the event loop.
/// Format:  docs/internals/archive.md#rows-on-a-node
class LineSums {
 public:
  LineSums(ShardId shard, MultisetDigest& digest) : shard_(shard), digest_(digest) {}

  /// Applies a command.
  void Record(std::span<const LineSum> sums);
  /// A sum that the log has recorded. If there is none, the range becomes wanted.
  const LineSum* Require(const LineRange& range);
  /// Ranges that votes have needed, up to kLineSumsPerCommandMax. They are forgotten until a vote needs them again.
  std::vector<LineRange> TakeWanted();
  bool has_wanted() const { return !wanted_.empty(); }
  /// How often `Require` has found no sum.
  uint64_t misses() const { return misses_; }
  /// What this replica has summed itself. Only reads may use it.
  RecentLineSums& computed() { return computed_; }
  /// A sum that waits for a row of the archive. It continues from `rest`, because the cache may be too small for all of its rows.
  struct Unfinished {
    LineSum sum;
    LineRange rest;
  };
  /// Takes it out; one that has not begun if there is none.
  Unfinished TakeUnfinished(const LineRange& range);
  void KeepUnfinished(const Unfinished& unfinished);

  void AppendRows(EngineBatch* batch);
  /// Errors: kDataLoss  the row is damaged
  [[nodiscard]] absl::Status Recover(Engine& engine);
  /// Adds the row to a state digest.
  static void AddRow(std::string_view value, MultisetDigest* digest);

 private:
  ShardId shard_;
  MultisetDigest& digest_;
  RecentLineSums recorded_;
  std::string row_;  // `recorded_`, encoded
  bool changed_ = false;
  std::set<LineRange> wanted_;
  uint64_t misses_ = 0;
  RecentLineSums computed_;
  std::map<LineRange, Unfinished> unfinished_;
};

}  // namespace paxledger
