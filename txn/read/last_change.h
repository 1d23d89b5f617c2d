#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "txn/context/node_context.h"
#include "txn/read/trial_balance.h"
#include "txn/write/settler.h"

namespace paxledger {

/// Finds how late a snapshot of a spread ledger must be while one of its shards is ahead of the wall clock (transactions.md rules 11, 19).
/// Threads: the event loop, which it yields between pages of events.
class LastChangeReader {
 public:
  LastChangeReader(NodeContext& node, Settler& settler, TrialBalancer& accounts)
      : node_(node), settler_(settler), accounts_(accounts) {}

  /// Handles `wants_last_change` for a shard that is hosted here. The later of the returned time and `question.at` covers the ledger's
  /// accounts on the shard, and each transaction that has its home there and was acknowledged before the call.
  /// Errors: kUnavailable, kDeadlineExceeded; the next call continues with the events that were not read
  Task<absl::StatusOr<TrialBalance>> ReadHere(TrialBalanceQuestion question, Deadline deadline);

 private:
  /// The latest commit time of a ledger among a shard's events in [from, next).
  struct Scan {
    uint64_t generation = 0;
    QueuePosition from{};
    QueuePosition next{};
    LogTime latest{};
  };

  Task<absl::StatusOr<LogTime>> LastCommit(TrialBalanceQuestion question, Deadline deadline);
  /// Returns whether more events may follow.
  absl::StatusOr<bool> ReadPage(ShardId shard, std::string_view ledger, Scan* scan);

  NodeContext& node_;
  Settler& settler_;
  TrialBalancer& accounts_;
  // By shard and ledger. A shard can be ahead for days, and a read must not go through all events of those days again.
  std::map<std::pair<ShardId, std::string>, Scan> scans_;
};

}  // namespace paxledger
