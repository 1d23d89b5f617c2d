#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "txn/context/node_context.h"
#include "txn/context/node_messages.h"
#include "txn/context/read_requests.h"
#include "txn/read/reader.h"
#include "txn/shard/tables/statement_scan.h"

namespace paxledger {

using AssetSums = std::map<std::string, AssetBalances>;  // by asset
/// Of one account.
AssetBalances BalancesOf(const std::string& asset, const Totals& totals);
/// One account, or the sums of another shard.
void AddBalances(const AssetBalances& more, AssetSums* sums);

/// Sums the accounts of a ledger as they stood at one moment on all shards: a snapshot (transactions.md rule 11). Each shard's clock is
/// lifted to that moment and what was committed by then is finished; then the totals of each account are read as of it.
/// Threads: the node's strand, which it gives up between pages of accounts.
class TrialBalancer {
 public:
  TrialBalancer(NodeContext& node, Reader& reader) : node_(node), reader_(reader) {}

  /// See AccountingService::ReadTrialBalance.
  Task<absl::StatusOr<TrialBalance>> Read(std::string ledger, std::optional<LogTime> at, Deadline deadline);
  /// Of a shard that is hosted here.
  Task<absl::StatusOr<TrialBalance>> SumHere(TrialBalanceQuestion question, Deadline deadline);
  /// The posted totals that an account of such a shard had at a time that the shard has closed.
  Task<absl::StatusOr<Totals>> PostedAt(ShardId shard, LedgerKey account, LogTime at, Deadline deadline);

 private:
  using Sums = AssetSums;
  /// An account with lines that are later than the moment: its statement says how it stood.
  struct MovedSince {
    std::string asset;
    StatementScan scan;
  };
  /// Of accounts that were listed in this turn. Returns those that are not added yet.
  std::vector<MovedSince> AddUnmoved(ShardId shard, const std::vector<AccountRow>& rows, LogTime at,
                                     Sums* sums);
  Task<absl::Status> AddMoved(ShardId shard, std::vector<MovedSince> moved, Deadline deadline, Sums* sums);
  Task<absl::StatusOr<Totals>> LastTotals(ShardId shard, StatementScan& scan, Deadline deadline);

  NodeContext& node_;
  Reader& reader_;
};

}  // namespace paxledger
