#include "txn/context/ledger_lookup.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include "base/async/join.h"
#include "base/level.h"
#include "txn/shard/placement.h"

namespace paxledger {

Task<absl::StatusOr<std::vector<LineKey>>> LookUpInLedger(NodeContext& node, TransferIndex::Range range,
                                                          Deadline deadline) {
  LookupQuestion question{ShardId{}, std::move(range)};
  std::vector<LineKey> places;
  std::optional<ShardId> asked;
  if (IsTogetherName(question.range.ledger) && IsActive(Feature::kTenants, node.level())) {
    asked = question.shard = ShardOfRules(question.range.ledger, node.shards());
    absl::StatusOr<LookupAnswer> own = co_await AskShard(node, question.shard, question, deadline);
    if (!own.ok()) co_return own.status();
    places = std::move(own->places);
    if (own->is_local_ledger) co_return places;
  }
  std::vector<LookupAnswer> answers(node.shards());
  JoinAll all(node.tasks(), *node.ports().executor);
  for (ShardId shard; shard.value < node.shards(); ++shard.value) {
    question.shard = shard;
    if (shard != asked) all.Spawn(AskShard(node, shard, question, deadline, &answers[shard.value]));
  }
  const absl::Status failure = co_await all.Done();
  if (!failure.ok()) co_return failure;
  for (LookupAnswer& answer : answers) std::ranges::move(answer.places, std::back_inserter(places));
  co_return places;
}

}  // namespace paxledger
