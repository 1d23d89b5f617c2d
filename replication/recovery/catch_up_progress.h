#pragma once

#include <cstdint>

#include "base/strong_id.h"

namespace paxledger {

/// Follows a replica that fetches the entries it has missed. It logs the progress, and notices if the replica does not get closer.
/// Threads: the event loop.
class CatchUpProgress {
 public:
  /// Entries have arrived, and `behind` more are known to be missing. Progress is evaluated every `patience_us`.
  void OnFetched(ShardId shard, uint64_t behind, int64_t now_us, int64_t patience_us);
  /// The replica has all entries that it knows of.
  void OnLevel(ShardId shard, int64_t now_us);
  /// New entries have been chosen at least as fast as the replica fetched old ones.
  bool losing_ground() const { return losing_ground_; }

 private:
  bool active_ = false;
  bool losing_ground_ = false;
  int64_t began_us_ = 0;
  int64_t fetched_us_ = 0;
  int64_t logged_us_ = 0;
  int64_t compared_us_ = 0;
  uint64_t behind_then_ = 0;  // at `compared_us_`
};

}  // namespace paxledger
