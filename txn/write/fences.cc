#include "txn/write/fences.h"

#include <algorithm>

#include "txn/shard/placement.h"

namespace paxledger {

Task<absl::Status> ApplyFence(NodeContext& node, FenceCommand command, Deadline deadline) {
  const ShardId shard = ShardOfAccount(command.account.ledger, command.account.id, node.shards());
  VoteBoard::AccountWatch watch(node.board(), node.wakes(), command.account);
  const absl::Status submitted = node.Submit(shard, EncodeTxnCommand(command), Urgency::kNow, 0);
  if (!submitted.ok()) co_return submitted;
  const int64_t until_us = std::min(deadline.monotonic_us, node.now_us() + node.PatienceMicros());
  const uint64_t losses = node.peer_losses();
  while (std::ranges::find(watch.fenced(), command.at) == watch.fenced().end()) {
    if (node.now_us() >= until_us || node.peer_losses() != losses)
      co_return absl::UnavailableError("the account's payments could not be paused in time");
    const bool applied = co_await watch.wakeup().Wait(until_us);
    (void)applied;
  }
  co_return absl::OkStatus();
}

}  // namespace paxledger
