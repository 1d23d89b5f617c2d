#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "base/strong_id.h"
#include "replication/core/forgotten.h"
#include "replication/core/message.h"

namespace paxledger {

/// What a replica asks when its disk may have gone back in time: first all others forget what they heard of it and of promises, and only when
/// all have do they say how far their records reach (consensus.md rule 23). Pure.
class StartInquiry {
 public:
  /// By shard of which the replica is a member: the other members.
  using Others = std::map<ShardId, std::vector<ReplicaId>>;

  /// `last`: the last write to the disk before `process`.
  explicit StartInquiry(Incarnation process, const DiskWrite& last = {}) {
    question_.process = process;
    question_.last = last;
  }

  /// Whom to ask, as far as is known now; where that has changed all are asked anew.
  void SetOthers(const Others& others);
  /// For those who have not answered it.
  const StartQuestion& question() const { return question_; }
  std::vector<ReplicaId> Unanswered() const;
  /// True: there is another question now, or none is left.
  bool Take(ReplicaId from, const StartAnswer& answer);

  bool complete() const { return complete_; }
  /// What was told of the shard, asked for or not; nullopt: nothing.
  std::optional<LogIndex> HighestOf(ShardId shard) const;
  /// Of each shard that it asked about.
  std::map<ShardId, Forgotten> Result() const;

 private:
  void Begin();
  bool Advance();

  Others others_;
  StartQuestion question_;
  std::set<ReplicaId> answered_;  // the question of now
  std::map<ShardId, LogIndex> highest_;
  bool complete_ = false;
};

}  // namespace paxledger
