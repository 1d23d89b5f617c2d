#include "replication/rollback_guard/start_inquiry.h"

#include <algorithm>

#include "base/planted.h"

namespace paxledger {

void StartInquiry::SetOthers(const Others& others) {
  if (question_.round > 0 && others == others_) return;
  others_ = others;
  Begin();
  Advance();
}

void StartInquiry::Begin() {
  ++question_.round;
  question_.tell = Bug("lineage.one_round");
  answered_.clear();
  highest_.clear();
  complete_ = false;
}

std::vector<ReplicaId> StartInquiry::Unanswered() const {
  std::set<ReplicaId> unanswered;
  for (const auto& [shard, members] : others_) unanswered.insert(members.begin(), members.end());
  for (ReplicaId replica : answered_) unanswered.erase(replica);
  return {unanswered.begin(), unanswered.end()};
}

bool StartInquiry::Take(ReplicaId from, const StartAnswer& answer) {
  const bool asked =
      answer.process == question_.process && answer.round == question_.round && answer.tell == question_.tell;
  if (!asked || complete_) return false;
  std::map<ShardId, LogIndex> told;
  for (const StartRecord& record : answer.records) told[record.shard] = record.highest;
  for (const auto& [shard, members] : others_) {
    const bool member = std::find(members.begin(), members.end(), from) != members.end();
    if (member && !told.contains(shard)) return false;  // it has not got its replica yet, or any more
  }
  if (question_.tell) {
    for (const auto& [shard, highest] : told) highest_[shard] = std::max(highest_[shard], highest);
  }
  answered_.insert(from);
  return Advance();
}

bool StartInquiry::Advance() {
  bool moved = false;
  while (!complete_ && (Unanswered().empty() || (Bug("lineage.one_answer_enough") && !answered_.empty()))) {
    moved = true;
    answered_.clear();
    complete_ = question_.tell;
    question_.tell = true;
  }
  return moved;
}

std::optional<LogIndex> StartInquiry::HighestOf(ShardId shard) const {
  auto highest = highest_.find(shard);
  return highest == highest_.end() ? std::nullopt : std::optional(highest->second);
}

std::map<ShardId, Forgotten> StartInquiry::Result() const {
  std::map<ShardId, Forgotten> result;
  for (const auto& [shard, members] : others_) {
    auto highest = highest_.find(shard);
    Forgotten& forgotten = result[shard];
    forgotten.asked = members;
    if (highest != highest_.end() && !Bug("lineage.no_floor")) forgotten.through = highest->second;
  }
  return result;
}

}  // namespace paxledger
