#pragma once

#include <functional>
#include <map>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "txn/context/node_context.h"
#include "txn/write/transaction_reader.h"

namespace paxledger {

/// Reads many transactions by id. A committed one never changes, so a local replica can serve it without a read barrier, and each journal
/// entry is decoded once.
/// Threads: the node's strand.
class BulkReader {
 public:
  /// Gets the position of a key, and its result as from TransactionReader::Read. Equal keys share one result. The assets may be left out.
  using Visit = std::function<void(size_t, absl::StatusOr<TransferRead>&)>;

  BulkReader(NodeContext& node, TransactionReader& reader) : node_(node), reader_(reader) {}

  /// Visits each key once, in any order. It keeps only a few transactions in memory, since each can have a thousand legs.
  Task<void> ForEach(std::vector<LedgerKey> keys, Deadline deadline, Visit visit);

 private:
  struct Job {
    std::map<LedgerKey, std::vector<size_t>> unread;  // with their positions
    Deadline deadline;
    Visit visit;
  };

  /// Visits those of `records` whose bodies the entry has.
  Task<void> ReadEntry(ShardId shard, LogIndex index, std::vector<TransactionRecord> records, Job* job);
  /// Visits unread keys one after another, until none is left.
  Task<absl::Status> ReadRest(Job* job);
  Task<void> VisitAll(std::vector<size_t> positions, absl::StatusOr<TransferRead> read, Job* job);

  NodeContext& node_;
  TransactionReader& reader_;
};

}  // namespace paxledger
