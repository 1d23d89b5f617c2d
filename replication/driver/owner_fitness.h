#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "base/strong_id.h"
#include "replication/core/message.h"

namespace paxledger {

/// The share of the last second in which this process did not run its event loop. Pure: time is an input, in microseconds.
class StallMeter {
 public:
  /// The event loop has come round after `elapsed_us`, which was `stall_us` too late.
  void Add(int64_t elapsed_us, int64_t stall_us);
  /// The highest share of the last ten seconds, so that a node that is slow in bursts does not look fit between them.
  uint32_t percent() const { return static_cast<uint32_t>(100 * peak_); }

 private:
  double share_ = 0;
  double peak_ = 0;
  int64_t peak_age_us_ = 0;
};

/// Compares the members of a shard as owners, by the conditions that they report (ADR 0076). A member is unfit if it stalls far more than
/// another, or has more broken links. Only differences count, so nothing moves when all nodes are busy or a node is down.
/// Pure: time is an input, in microseconds.
class OwnerFitness {
 public:
  /// The gap between kFit and kUnfit keeps a shard from moving back and forth.
  enum class Grade : uint8_t { kFit, kBetween, kUnfit };
  /// The links of a node that returns come back one by one. That must not make the first peer look better than the others.
  static constexpr int64_t kOutageKeptUs = 4'000'000;

  /// Also for this node itself.
  void Note(ReplicaId node, const NodeCondition& condition, int64_t now_us);
  /// The node is not reached from here, so what it said about its links is outdated.
  void ForgetLinks(ReplicaId node);
  /// Its next process may be of an older release.
  void Forget(ReplicaId node);

  /// By its last report, `reporter` does not reach `peer`.
  bool Misses(ReplicaId reporter, ReplicaId peer) const;
  /// Some node says that it does not reach this one now, and that node is not missed by even more nodes itself.
  bool IsReportedLost(ReplicaId node) const;
  /// If true, every member of every shard is fit.
  bool AreAllFit() const { return troubled_.empty(); }
  /// `up` are those of the `members` that could own the shard. A link counts against `node` if it has been broken since `broken_before_us`.
  /// All are fit while one of them has not reported, because an older release would hand shards back.
  Grade Of(ReplicaId node, const std::vector<ReplicaId>& members, const std::vector<ReplicaId>& up,
           int64_t broken_before_us) const;

 private:
  struct Outage {
    int64_t from_us = 0;
    int64_t until_us = INT64_MAX;
  };
  struct Report {
    uint32_t stalled_percent = 0;
    std::map<ReplicaId, Outage> outages;  // the last one of each link
  };

  /// How many links between `node` and other members have an outage that fits, as either end reports it.
  template <class Fits>
  size_t CountLinks(ReplicaId node, const std::vector<ReplicaId>& members, Fits fits) const;

  std::map<ReplicaId, Report> reports_;
  std::set<ReplicaId> troubled_;  // whose report could make a member less than fit
};

}  // namespace paxledger
