#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "absl/container/inlined_vector.h"
#include "base/strong_id.h"

namespace paxledger {

/// What a gateway saw of one transaction, and when: the stuff of a trace. Nothing is decided by it, and it is neither stored nor sent.
/// Units:   microseconds of the node's monotonic clock.
struct TryTimes {
  static constexpr size_t kStepsMax = 64;  // later ones are left out
  enum class Kind : uint8_t {
    kTry,      // an attempt begins
    kVote,     // the first word of `shard` on it
    kBlocked,  // it was aborted, and waits for those in its way
  };
  struct Step {
    int64_t at_us = 0;
    uint32_t attempt = 0;
    ShardId shard{};
    Kind kind = Kind::kTry;
    uint8_t vote = 0;  // a VoteKind
    friend bool operator==(const Step&, const Step&) = default;
  };

  int64_t began_us = 0;  // the strand took it up; 0: nothing was noted
  int64_t answered_us = 0;
  ShardId home{};
  absl::InlinedVector<Step, 4> steps{};
  std::string blocker{};  // the id of the first transaction that stood in its way
  friend bool operator==(const TryTimes&, const TryTimes&) = default;
};

}  // namespace paxledger
