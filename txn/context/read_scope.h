#pragma once

#include <cstdint>

#include "base/clock.h"
#include "base/strong_id.h"

namespace paxledger {

/// The deadline of a request, and which read barriers its reads may share (transactions.md rule 24). Any barrier that began after the
/// request did covers all that was acknowledged before the request. See NodeContext::NewScope and Reach.
struct ReadScope : Deadline {
  /// Each read has a barrier of its own.
  ReadScope(Deadline deadline) : Deadline(deadline) {}  // NOLINT(google-explicit-constructor)

  uint64_t first_barrier = UINT64_MAX;  // barriers are numbered as they begin on this node
  int64_t began_us = INT64_MAX;         // when the request arrived, if that was earlier
  /// What a barrier of the same request returned on another node. Index 0: there was none.
  ShardId known_shard{};
  LogIndex known_index{};

  bool is_shared() const { return first_barrier != UINT64_MAX; }
};

/// The latest read barrier of a shard that has returned.
struct PassedBarrier {
  uint64_t number = 0;
  int64_t began_us = 0;
  LogIndex index{};

  bool Serves(const ReadScope& scope) const {
    return number != 0 && (number >= scope.first_barrier || began_us > scope.began_us);
  }
};

}  // namespace paxledger
