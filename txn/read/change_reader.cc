#include "txn/read/change_reader.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/async/join.h"
#include "txn/shard/placement.h"

namespace paxledger {

ChangesAnswer AppliedChanges(ShardMachine& machine, const ChangesQuestion& question) {
  std::optional<std::vector<std::string>> names = machine.changes().Since(question.table, question.from);
  // The last call may have gone to a replica that is ahead of this one.
  ChangesAnswer answer{names.has_value(), std::max(question.from, Next(machine.applied()))};
  if (!names.has_value()) return answer;
  for (std::string& name : *names) {
    if (question.table.empty()) {
      if (!name.starts_with('!')) answer.ledgers.emplace_back(ClientsName(name));
      continue;
    }
    LedgerKey key{std::string(kBookOfAccess), std::move(name)};
    if (const Account* row = machine.FindAccount(key)) answer.rows.push_back({std::move(key), *row});
  }
  return answer;
}

Task<absl::StatusOr<ChangesAnswer>> ReadChangesHere(NodeContext& node, ChangesQuestion question,
                                                    Deadline deadline) {
  if (!question.table.empty()) {
    const absl::StatusOr<LogIndex> barrier = co_await node.replica().ReadBarrier(question.shard, deadline);
    if (!barrier.ok()) co_return barrier.status();
  }
  if (!node.Hosts(question.shard))
    co_return absl::UnavailableError("the shard moved to another node meanwhile");
  co_return AppliedChanges(node.machine(question.shard), question);
}

Task<absl::StatusOr<ChangesPage>> ReadChanges(NodeContext& node, ChangesRequest request, Deadline deadline) {
  request.from.resize(request.table.empty() ? node.shards() : 1);  // system rows are in shard 0
  std::vector<ChangesAnswer> answers(request.from.size());
  JoinAll all(node.tasks(), *node.ports().executor);
  for (ShardId shard; shard.value < answers.size(); ++shard.value) {
    if (!node.Hosts(shard) && !IsActive(Feature::kTenants, node.level())) continue;
    // A shard that does not respond keeps its position.
    answers[shard.value] = {true, request.from[shard.value]};
    all.Spawn(AskShard(node, shard, ChangesQuestion{shard, request.table, request.from[shard.value]},
                       deadline, &answers[shard.value]));
  }
  absl::Status failure = co_await all.Done();
  if (!failure.ok() && !request.table.empty()) co_return failure;
  ChangesPage page{
      std::ranges::all_of(answers, &ChangesAnswer::is_complete), {}, {}, std::move(answers.front().rows)};
  for (ChangesAnswer& answer : answers) {
    page.next.push_back(answer.next);
    std::ranges::move(answer.ledgers, std::back_inserter(page.ledgers));
  }
  co_return page;
}

}  // namespace paxledger
