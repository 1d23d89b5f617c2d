#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "txn/context/node_context.h"
#include "txn/days/day_books.h"
#include "txn/write/account_opener.h"
#include "txn/write/rules_keeper.h"

namespace paxledger {

/// Closes periods: a gate in every shard, then the report, then its entry (corrections.md rules 8 and 9). Each step gives the same whoever
/// takes it and however often, so anybody can end what another began. A closing outlives the request that asked for it,
/// and the node that began it.
/// Threads: the node's strand.
class PeriodCloser {
 public:
  PeriodCloser(NodeContext& node, RulesKeeper& rules, DayBooks& days, AccountOpener& opener)
      : node_(node), rules_(rules), days_(days), opener_(opener) {}

  /// See AccountingService::ClosePeriod.
  Task<absl::StatusOr<CloseResult>> Close(CloseRequest request, Deadline deadline);
  /// Takes over the closings that stay without an end, of ledgers whose rules this hosted shard gives out. To be called again and again.
  void Look(ShardId shard);
  void Stop() { stopped_ = true; }

 private:
  struct Closing {
    std::optional<absl::StatusOr<CloseResult>> result;
    std::vector<std::weak_ptr<Wakeup>> waiting;
  };

  /// The newest of a ledger.
  struct Gate {
    Date through;
    int64_t since_us = 0;  // it was first seen, or last taken over
    bool has_period = false;
  };

  Task<void> TakeOver(CloseRequest request);
  /// What is answered without doing anything; nullopt: there is work to do. Of `rules` as they were read before.
  Task<absl::StatusOr<std::optional<CloseResult>>> Known(CloseRequest request, Deadline deadline);
  Task<void> Run(CloseRequest request, std::shared_ptr<Closing> closing);
  /// Sets the gate, or ends the closing that is under way, be it an earlier one.
  Task<absl::Status> Advance(CloseRequest request);
  Task<absl::Status> Complete(ClosedPeriod period, LedgerRules rules);
  bool EndsSoon(const CloseResult& result);
  Deadline Soon();

  NodeContext& node_;
  RulesKeeper& rules_;
  DayBooks& days_;
  AccountOpener& opener_;
  std::map<std::pair<std::string, Date>, std::shared_ptr<Closing>> closings_;
  std::map<std::string, Gate> gates_;
  std::map<ShardId, std::string> looked_until_;  // a ledger
  size_t taking_over_ = 0;
  bool stopped_ = false;
};

}  // namespace paxledger
