#pragma once

#include <cstdint>
#include <memory>

#include "absl/status/status.h"
#include "base/async/task.h"
#include "txn/context/node_context.h"
#include "txn/index/index_view.h"
#include "txn/index/pass/index_set.h"
#include "txn/index/pass/index_step.h"

namespace paxledger {

/// Drives the worker for the indexes of one shard, as long as the shard's state is not replaced.
/// Errors:  kUnavailable  the state was replaced, or nobody had an entry; kDataLoss
/// Threads: the event loop. Only one of its tasks may run at a time.
class IndexBuilder {
 public:
  IndexBuilder(NodeContext& node, ShardId shard);

  /// The shard still has the state that the indexes belong to.
  bool is_valid() const;
  IndexSet& indexes() { return *indexes_; }
  IndexView ViewOf(const LedgerIndex& index) const;

  /// Adds the next entries to the tails of the pass, at most up to `until`. Returns the position that it has reached.
  Task<absl::StatusOr<JournalPosition>> Step(IndexPass* pass, LogIndex until);
  /// Writes all tails and positions in one batch.
  Task<absl::Status> WriteRun();
  /// Deletes some rows of an obsolete index.
  Task<absl::Status> DeleteSome(IndexName name);

 private:
  absl::Status CheckValid() const;
  Task<void> Offload(absl::AnyInvocable<void()> work);
  Task<absl::Status> Write(EngineBatch batch, size_t bytes);
  /// Lets other work run after every few calls.
  Task<absl::Status> Pause();
  Task<absl::Status> FetchEntry(LogIndex index, JournalSlice::Entry* entry);
  Task<absl::Status> FillSlice(JournalSlice* slice, LogIndex until);
  Task<absl::Status> GiveInput(IndexStep* step);
  Task<absl::Status> GiveAssets(IndexStep* step, IndexChange* change);
  void DiscardDamaged(const IndexName& name);

  NodeContext& node_;
  const ShardId shard_;
  const uint64_t generation_;
  const std::shared_ptr<IndexSet> indexes_;
  /// While a run is being written, reads must not see both it and the tails.
  std::shared_ptr<EngineReader> rows_before_run_;
};

}  // namespace paxledger
