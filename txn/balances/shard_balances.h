#pragma once

#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "txn/balances/class_totals_builder.h"
#include "txn/context/node_context.h"
#include "txn/index/day_index.h"
#include "txn/index/indexer.h"
#include "txn/read/reader.h"
#include "txn/read/trial_balance.h"
#include "txn/shard/audit_pages.h"

namespace paxledger {

/// The part of one shard, which is hosted here, in sums over groups of accounts (accounting.md rules 4 to 7).
/// Errors:  as AccountingService::ReadBalances
/// Threads: the node's strand.
class ShardBalances {
 public:
  struct Parts {
    Reader& reader;
    TrialBalancer& trial_balancer;
    Indexer& indexer;
    ClassTotalsBuilder& totals;
  };
  ShardBalances(NodeContext& node, Parts parts) : node_(node), parts_(parts) {}

  Task<absl::StatusOr<BalancesAnswer>> SumHere(BalancesQuestion question, Deadline deadline);
  Task<absl::StatusOr<UnclearedAnswer>> UnclearedHere(UnclearedQuestion question, Deadline deadline);
  /// The sums of one ledger's classes, as an auditor reads them.
  Task<absl::StatusOr<AuditPage>> AuditPageHere(AuditPageRequest request, Deadline deadline);

 private:
  /// One question, once its moment is closed.
  struct Reading {
    ShardId shard;
    BalancesRequest request;
    Deadline deadline;
    LedgerRules rules;
    LaterChanges later;
    LogIndex applied;  // when `later` was taken
    BalancesAnswer answer;
  };

  // The coroutines of these two read the shard's state in the turn in which `later` was taken.
  Task<absl::Status> SumClasses(Reading* reading);
  Task<absl::Status> ScanAccounts(Reading* reading);  // account_scan.cc

  /// Replaces the posted totals of `sums` with those of the days that are asked for.
  Task<absl::Status> ReadClassDays(Reading* reading, GroupSums* sums);
  Task<absl::Status> TakeOffLaterLines(Reading* reading, const IndexView* view, GroupSums* sums);
  /// Gives accounts of the state that `later` is of their totals at the time that is asked for. `days`: for a day.
  Task<absl::Status> TurnBack(Reading* reading, DayReader* days, std::vector<AccountRow>* rows);
  Task<absl::StatusOr<ClassDaysDigest>> DigestClassDays(ShardId shard, std::string ledger, Deadline deadline);

  NodeContext& node_;
  Parts parts_;
};

}  // namespace paxledger
