#pragma once

#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "txn/context/node_context.h"
#include "txn/days/day_books.h"
#include "txn/write/rules_keeper.h"

namespace paxledger {

/// Sums over groups of a ledger's accounts: asks all its shards about one moment, and adds their parts (accounting.md rule 5).
/// Threads: the node's strand.
class BalancesReader {
 public:
  BalancesReader(NodeContext& node, RulesKeeper& rules, DayBooks& days)
      : node_(node), rules_(rules), days_(days) {}

  // See LedgerService.
  Task<absl::StatusOr<BalancesPage>> Read(BalancesRequest request, Deadline deadline);
  Task<absl::StatusOr<UnclearedPage>> ListUncleared(UnclearedRequest request, Deadline deadline);
  /// As DayBooks::ReadDays, but a trial balance comes from the sums by class if they are ready (accounting.md rule 10).
  Task<absl::StatusOr<DaysPage>> ReadDays(DaysRequest request, Deadline deadline);

 private:
  /// Chooses the moment, unless the request has one.
  Task<absl::StatusOr<std::vector<BalancesAnswer>>> AskShards(BalancesRequest request, Deadline deadline);

  NodeContext& node_;
  RulesKeeper& rules_;
  DayBooks& days_;
};

}  // namespace paxledger
