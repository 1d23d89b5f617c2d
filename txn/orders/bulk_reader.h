#pragma once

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
  using Reads = std::map<LedgerKey, absl::StatusOr<TransferRead>>;

  BulkReader(NodeContext& node, TransactionReader& reader) : node_(node), reader_(reader) {}

  /// One result for each key, as from TransactionReader::Read. The assets may be left out.
  Task<Reads> Read(std::vector<LedgerKey> keys, Deadline deadline);

 private:
  /// Fills in those of `records` whose bodies the entry has.
  void ReadEntry(ShardId shard, LogIndex index, const std::vector<TransactionRecord>& records, Reads* reads);
  Task<absl::Status> ReadOne(LedgerKey key, Deadline deadline, absl::StatusOr<TransferRead>* read);

  NodeContext& node_;
  TransactionReader& reader_;
};

}  // namespace paxledger
