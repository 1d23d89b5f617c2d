#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "base/async/task.h"
#include "txn/context/node_context.h"

namespace paxledger {

/// Fills the ClassTotals of the shards that are hosted here, in the background: after a start, and after a chart's patterns have changed.
/// Threads: the node's strand.
class ClassTotalsBuilder {
 public:
  explicit ClassTotalsBuilder(NodeContext& node) : node_(node) {}

  /// Whether the shard keeps the ledger's totals. For a ledger without a chart, this call starts that if the shard has many of its accounts
  /// (accounting.md rule 9).
  bool KeepIfWorthwhile(ShardId shard, const std::string& ledger);
  /// The totals by the chart that the shard has now; nullptr: they are not complete. Good for this turn of the strand.
  const ClassTotals::OfLedger* Current(ShardId shard, const std::string& ledger);
  /// Waits until `Current` has them.
  /// Errors: kFailedPrecondition  they are not complete in time, and the work goes on
  ///         kUnavailable, kDataLoss
  Task<absl::Status> Reach(ShardId shard, std::string ledger, Deadline deadline);
  /// Sets to work where totals are missing; to be called now and then.
  void Look(ShardId shard);
  void Stop() { stopped_ = true; }

 private:
  struct Work {
    std::set<std::string> without_chart;  // ledgers whose totals are kept all the same
    std::set<std::string> unchecked;      // ledgers whose totals may be missing
    uint64_t generation = 0;
    uint64_t rules_seen = 0;
    bool running = false;
    absl::Status failure;  // of the last run
    std::vector<std::weak_ptr<Wakeup>> waiting;
  };
  /// A ledger of the shard whose totals should be kept and are missing; nullptr: there is none.
  const std::string* NextLedger(ShardId shard);
  Task<void> Run(ShardId shard);
  Task<absl::Status> Build(ShardId shard, std::string ledger);

  NodeContext& node_;
  std::map<ShardId, Work> work_;
  bool stopped_ = false;
};

}  // namespace paxledger
