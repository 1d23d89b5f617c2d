#include "txn/read/change_reader.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "base/async/join.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

void AddChanges(const HostChangesAnswer& answer, ChangesPage* page) {
  page->is_complete = page->is_complete && answer.is_complete;
  page->ledgers.insert(page->ledgers.end(), answer.ledgers.begin(), answer.ledgers.end());
  for (const DigestsQuestion::Point& next : answer.next) {
    if (next.shard.value < page->next.size()) page->next[next.shard.value] = next.index;
  }
}

/// Asks about shards that have one host. If that host is slow, another host of the first shard responds. It may lack some of the other
/// shards, which are then asked for again.
Task<absl::Status> AskHostForChanges(NodeContext* node, HostChangesQuestion question, Deadline deadline,
                                     ChangesPage* page) {
  while (!question.from.empty() && !deadline.Passed(node->now_us())) {
    question.shard = question.from.front().shard;
    const absl::StatusOr<HostChangesAnswer> answer =
        co_await AskShard(*node, question.shard, question, deadline);
    std::set<ShardId> done = {question.shard};
    if (answer.ok()) {
      AddChanges(*answer, page);
      for (const DigestsQuestion::Point& next : answer->next) done.insert(next.shard);
    }
    std::erase_if(question.from,
                  [&](const DigestsQuestion::Point& from) { return done.contains(from.shard); });
  }
  co_return absl::OkStatus();
}

/// Sends one question to each host, however many shards it has. A shard that does not respond keeps its position.
Task<ChangesPage> ReadChangedLedgers(NodeContext& node, std::vector<LogIndex> from, Deadline deadline) {
  HostChangesQuestion here;
  std::vector<ShardId> elsewhere;
  for (ShardId shard; shard.value < from.size(); ++shard.value) {
    if (node.Hosts(shard)) {
      here.from.push_back({shard, from[shard.value]});
    } else {
      elsewhere.push_back(shard);
    }
  }
  ChangesPage page{true, from};
  AddChanges(AppliedChangesOfHost(node, here), &page);
  JoinAll all(node.tasks(), *node.ports().executor);
  for (const auto& [host, shards] : node.remote().ByHost(elsewhere, 0)) {
    HostChangesQuestion question;
    for (const ShardId shard : shards) question.from.push_back({shard, from[shard.value]});
    all.Spawn(AskHostForChanges(&node, std::move(question), deadline, &page));
  }
  const absl::Status asked = co_await all.Done();
  asked.IgnoreError();
  co_return page;
}

}  // namespace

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

HostChangesAnswer AppliedChangesOfHost(NodeContext& node, const HostChangesQuestion& question) {
  HostChangesAnswer answer{.is_complete = true};
  for (const auto& [shard, from] : question.from) {
    if (shard.value >= node.shards() || !node.Hosts(shard)) continue;
    ChangesAnswer changes = AppliedChanges(node.machine(shard), {shard, "", from});
    answer.next.push_back({shard, changes.next});
    answer.is_complete = answer.is_complete && changes.is_complete;
    std::ranges::move(changes.ledgers, std::back_inserter(answer.ledgers));
  }
  // A spread ledger appears once for each of its shards.
  std::ranges::sort(answer.ledgers);
  answer.ledgers.erase(std::unique(answer.ledgers.begin(), answer.ledgers.end()), answer.ledgers.end());
  if (answer.ledgers.size() > limits::kChangesKeptMax) {
    answer.is_complete = false;
    answer.ledgers.clear();
  }
  return answer;
}

Task<absl::StatusOr<ChangesAnswer>> ReadChangesHere(NodeContext& node, ChangesQuestion question,
                                                    Deadline deadline) {
  if (!question.table.empty()) {
    const absl::Status reached = co_await node.Reach(question.shard, deadline);
    if (!reached.ok()) co_return reached;
  }
  if (!node.Hosts(question.shard))
    co_return absl::UnavailableError("the shard moved to another node meanwhile");
  co_return AppliedChanges(node.machine(question.shard), question);
}

Task<absl::StatusOr<ChangesPage>> ReadChanges(NodeContext& node, ChangesRequest request, Deadline deadline) {
  request.from.resize(request.table.empty() ? node.shards() : 1);  // system rows are in shard 0
  if (request.table.empty() && IsActive(Feature::kTenants, node.level())) {
    ChangesPage ledgers = co_await ReadChangedLedgers(node, std::move(request.from), deadline);
    co_return ledgers;
  }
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
