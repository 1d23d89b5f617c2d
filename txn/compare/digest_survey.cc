#include "txn/compare/digest_survey.h"

#include <algorithm>

#include "base/async/join.h"
#include "txn/compare/digest_verdict.h"

namespace paxledger {

Task<std::vector<ShardComparison>> DigestSurvey::Run(Deadline deadline) {
  // First how far each is, then what all of them have reached.
  std::vector<LogIndex> common(node_.shards());
  Said reached = co_await Ask(common, deadline);
  for (const auto& [of, said] : reached) {
    LogIndex& index = common[of.first.value];
    if (said.applied > LogIndex{} && (index == LogIndex{} || said.applied < index)) index = said.applied;
  }
  Said said = co_await Ask(common, deadline);
  std::vector<ShardComparison> comparisons;
  for (uint32_t i = 0; i < node_.shards(); ++i) comparisons.push_back(Compare(ShardId{i}, common[i], said));
  co_return comparisons;
}

Task<DigestSurvey::Said> DigestSurvey::Ask(std::vector<LogIndex> indexes, Deadline deadline) {
  std::map<ReplicaId, DigestsQuestion> questions;
  for (uint32_t i = 0; i < node_.shards(); ++i) {
    for (ReplicaId member : node_.replica().MembersOf(ShardId{i}).members)
      questions[member].points.push_back({ShardId{i}, indexes[i]});
  }
  Said said;
  JoinAll all(node_.tasks(), *node_.ports().executor);
  for (auto& [member, question] : questions) {
    if (member == node_.options().self) {
      Hear(member, question, here_.Say(question), &said);
    } else if (node_.ports().transport->IsUp(member)) {
      all.Spawn(AskOne(member, std::move(question), deadline, &said));
    }
  }
  absl::Status failure = co_await all.Done();
  (void)failure;  // who did not answer is not among those who said something
  co_return said;
}

void DigestSurvey::Hear(ReplicaId member, const DigestsQuestion& question, const DigestsAnswer& answer,
                        Said* said) {
  for (size_t i = 0; i < std::min(question.points.size(), answer.said.size()); ++i)
    said->insert_or_assign({question.points[i].shard, member}, answer.said[i]);
}

Task<absl::Status> DigestSurvey::AskOne(ReplicaId member, DigestsQuestion question, Deadline deadline,
                                        Said* said) {
  absl::StatusOr<DigestsAnswer> answer = co_await node_.remote().AskAt(member, question, deadline);
  if (answer.ok()) Hear(member, question, *answer, said);
  co_return answer.status();
}

ShardComparison DigestSurvey::Compare(ShardId shard, LogIndex at, const Said& said) const {
  ShardComparison comparison;
  std::vector<SaidDigests> compared;
  const std::vector<ReplicaId> members = node_.replica().MembersOf(shard).members;
  for (ReplicaId member : members) {
    ReplicaComparison& replica = comparison.replicas.emplace_back();
    replica.replica = member;
    const auto found = said.find({shard, member});
    if (found == said.end()) continue;
    replica.applied = found->second.applied;
    replica.clock = found->second.clock;
    if (!found->second.at.has_value() || found->second.at->index != at) continue;
    replica.compared_at = at;
    compared.push_back({member, *found->second.at, found->second.copied});
  }
  if (compared.empty()) return comparison;
  const DigestVerdict verdict = JudgeDigests(members.size(), compared.front().replica, compared);
  comparison.agreement = verdict.agreement;
  comparison.at = at;
  for (ReplicaComparison& replica : comparison.replicas)
    replica.agrees = std::find(verdict.odd.begin(), verdict.odd.end(), replica.replica) == verdict.odd.end();
  return comparison;
}

}  // namespace paxledger
