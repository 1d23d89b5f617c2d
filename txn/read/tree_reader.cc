#include "txn/read/tree_reader.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "txn/context/node_messages.h"

namespace paxledger {
namespace {

constexpr size_t kLinesPerTurn = 256;  // of the strand

absl::Status MovedAway() { return absl::UnavailableError("the shard moved to another node meanwhile"); }

/// Completes `read`, which has its leaf if the request names a transfer.
absl::StatusOr<TreeRead> Prove(ShardMachine& machine, const TreeRequest& request, TreeRead read) {
  const bool of_transfer = !request.debit_account.id.empty();
  const merkle::Subtrees subtrees = [&machine](uint32_t level, uint64_t number) {
    return machine.Subtree(level, number);
  };
  read.tree.size = machine.tree_size();
  read.index = machine.applied();
  read.at = machine.clock();
  absl::StatusOr<Digest> root = merkle::Root(subtrees, read.tree.size);
  if (!root.ok()) return root.status();
  read.tree.root = *root;
  if (!of_transfer && request.from == 0) return read;
  const uint64_t to = request.to == 0 ? read.tree.size : request.to;
  if (!of_transfer && (request.from > to || to > read.tree.size))
    return absl::OutOfRangeError(absl::StrCat("the tree has ", read.tree.size, " transfers"));
  absl::StatusOr<merkle::Path> path = of_transfer ? merkle::InclusionPath(subtrees, read.leaf, read.tree.size)
                                                  : merkle::ConsistencyPath(subtrees, request.from, to);
  if (!path.ok()) return path.status();
  read.path = *std::move(path);
  return read;
}

}  // namespace

Task<absl::StatusOr<TreeRead>> TreeReader::ReadHere(TreeRequest request, Deadline deadline) {
  TreeRead read;
  const bool of_transfer = !request.debit_account.id.empty();
  if (of_transfer) {
    absl::StatusOr<uint64_t> leaf = co_await FindLeaf(request, deadline);
    if (!leaf.ok()) co_return leaf.status();
    read.leaf = *leaf;
  } else if (request.from > 0) {
    // A head that another data centre signed may be newer than what is applied here.
    const absl::Status reached = co_await node_.Reach(request.shard, deadline);
    if (!reached.ok()) co_return reached;
  }
  if (!node_.Hosts(request.shard)) co_return MovedAway();
  const auto prove = [&] { return Prove(node_.machine(request.shard), request, read); };
  absl::StatusOr<TreeRead> proven = co_await node_.history().Read(request.shard, deadline, prove);
  co_return proven;
}

Task<absl::StatusOr<uint64_t>> TreeReader::FindLeaf(TreeRequest request, Deadline deadline) {
  const LineKey& wanted = request.transfer;
  absl::StatusOr<LogTime> closed =
      co_await reader_.CloseAccount(request.debit_account, wanted.committed_at, deadline);
  if (!closed.ok()) co_return closed.status();
  if (!node_.Hosts(request.shard)) co_return MovedAway();
  // All lines of that time, since the request does not say where its shard voted.
  std::optional<StatementScan> scan =
      node_.machine(request.shard)
          .ScanStatement(request.debit_account, {wanted.committed_at, wanted.committed_at,
                                                 LineOrder::kNewestFirst, std::nullopt, UINT32_MAX});
  if (!scan.has_value()) co_return absl::NotFoundError("no such account");
  for (;;) {
    absl::StatusOr<StatementScan::Progress> progress =
        co_await node_.history().StepStatement(request.shard, &*scan, kLinesPerTurn, deadline);
    if (!progress.ok()) co_return progress.status();
    if (*progress == StatementScan::Progress::kDone) break;
    if (deadline.Passed(node_.now_us()))
      co_return absl::DeadlineExceededError("the transfer was not found in time");
    co_await LetOthersRun(*node_.ports().executor);
    if (!node_.Hosts(request.shard)) co_return MovedAway();
  }
  const auto line = std::ranges::find_if(scan->lines(), [&wanted](const LedgerLine& one) {
    return one.key.transaction == wanted.transaction && one.key.transfer == wanted.transfer &&
           one.side == Side::kDebit;
  });
  if (line == scan->lines().end())
    co_return absl::UnavailableError("this replica has not finished applying the transfer yet");
  const auto find = [&] { return node_.machine(request.shard).LeafOf(*line); };
  absl::StatusOr<uint64_t> leaf = co_await node_.history().Read(request.shard, deadline, find);
  co_return leaf;
}

}  // namespace paxledger
