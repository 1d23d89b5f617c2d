#include "services/ledgers/shard_choice.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "services/runtime/gather.h"
#include "txn/shard/ledger_entry.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

constexpr int64_t kTransferCountsUsMax = 1'000'000;
/// Without it, the few entries of the access journal would decide on an idle cluster.
constexpr uint64_t kTransfersPerLedgerMin = 1000;

/// In the order of `shards`. All zero if a shard cannot tell, because that shard would otherwise look idle.
Task<std::vector<ShardLoad>> CountTransfers(NodeClient& node, std::vector<ShardId> shards,
                                            Deadline deadline) {
  const Deadline soon{std::min(deadline.monotonic_us, node.clock().MonotonicMicros() + kTransferCountsUsMax)};
  std::vector<ShardLoad> loads(shards.size());
  const auto read = [&](size_t shard, auto done) {
    TreeRequest request;
    request.shard = shards[shard];
    node.service().ReadTree(std::move(request), soon, std::move(done));
  };
  const auto trees = co_await Gather<absl::StatusOr<TreeRead>>(node.queue(), loads.size(), read);
  if (!trees.ok() || !std::ranges::all_of(*trees, [](const auto& tree) { return tree.ok(); }))
    co_return loads;
  for (size_t shard = 0; shard < loads.size(); ++shard) loads[shard].transfers = (*trees)[shard]->tree.size;
  co_return loads;
}

}  // namespace

ShardId LeastLoadedShard(std::span<const ShardLoad> loads, ShardId preferred) {
  ShardLoad total;
  for (const ShardLoad& load : loads) {
    total.ledgers += load.ledgers;
    total.transfers += load.transfers;
  }
  const uint64_t per_ledger =
      std::max(kTransfersPerLedgerMin, total.transfers / std::max<uint64_t>(total.ledgers, 1));
  const auto weight = [&](size_t shard) {
    return loads[shard].transfers + loads[shard].ledgers * per_ledger;
  };
  size_t best = preferred.value;
  for (size_t step = 1; step < loads.size(); ++step) {
    const size_t shard = (preferred.value + step) % loads.size();
    if (weight(shard) < weight(best)) best = shard;
  }
  return ShardId{static_cast<uint32_t>(best)};
}

Task<absl::StatusOr<ShardId>> ShardChooser::Choose(std::string ledger, Deadline deadline) {
  constexpr size_t kLedgersCountedMax = 256;
  const uint32_t shards = node_.service().shards();
  absl::StatusOr<AccountPage> entries = AccountPage{{}, true};
  if (!has_many_ledgers_)
    entries = co_await node_.Ask(&AccountService::ListAccounts, std::string(kBookOfLedgers), "", "",
                                 kLedgersCountedMax, ReadMode::kStrong, deadline);
  if (!entries.ok()) co_return entries.status();
  has_many_ledgers_ = entries->has_more;
  const ShardId hashed = HashedShardOfLedger(ledger, shards);
  if (entries->has_more) {
    // Counting all ledgers would slow down every creation. The lesser of two candidates still keeps so many ledgers level.
    const ShardId other = HashedShardOfLedger(ledger + "!", shards);
    const std::vector<ShardId> candidates = {hashed, other};
    const std::vector<ShardLoad> two = co_await CountTransfers(node_, candidates, deadline);
    co_return two[1].transfers < two[0].transfers ? other : hashed;
  }
  std::vector<ShardId> all;
  for (uint32_t shard = 0; shard < shards; ++shard) all.push_back(ShardId{shard});
  std::vector<ShardLoad> loads = co_await CountTransfers(node_, std::move(all), deadline);
  if (node_.service().main_placement() == LedgerPlacement::kTogether)
    ++loads[HashedShardOfLedger(kMainLedger, shards).value].ledgers;
  for (const AccountRow& entry : entries->accounts) {
    if (const std::optional<ShardId> shard = ShardOfLedger(entry.key.id, entry.account.spec, shards))
      ++loads[shard->value].ledgers;
  }
  co_return LeastLoadedShard(loads, hashed);
}

}  // namespace paxledger
