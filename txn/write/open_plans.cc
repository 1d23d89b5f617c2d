#include "txn/write/open_plans.h"

#include <vector>

#include "base/async/join.h"

namespace paxledger {

Task<absl::StatusOr<std::optional<LedgerKey>>> FindOpenPlan(NodeContext& node, LedgerKey account,
                                                            Deadline deadline) {
  LookupQuestion question;
  question.range = {account.ledger, LookupKind::kOpenPlans, account.id, {}, 1};
  std::vector<LookupAnswer> answers(node.shards());
  JoinAll all(node.tasks(), *node.ports().executor);
  for (ShardId& shard = question.shard; shard.value < node.shards(); ++shard.value)
    all.Spawn(AskShard(node, shard, question, deadline, &answers[shard.value]));
  const absl::Status failure = co_await all.Done();
  if (!failure.ok()) co_return failure;
  for (const LookupAnswer& answer : answers) {
    if (answer.places.empty()) continue;
    const LineKey& plan = answer.places.front();
    co_return LedgerKey{plan.ledger.empty() ? account.ledger : plan.ledger, plan.transaction};
  }
  co_return std::nullopt;
}

}  // namespace paxledger
