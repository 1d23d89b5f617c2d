#pragma once

#include <cstdint>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "base/strong_id.h"
#include "ledger/encoding.h"
#include "txn/context/node_context.h"
#include "txn/shard/journal/command_lookup.h"

namespace paxledger {

/// The bodies of transactions out of a shard's journal, by the place where a row says that they are. Keeps the last entry, since
/// neighbours often stand in one.
/// Threads: the node's strand.
class BodyReader {
 public:
  BodyReader(NodeContext& node, ShardId shard);
  BodyReader(const BodyReader&) = delete;
  BodyReader& operator=(const BodyReader&) = delete;

  /// Points into this; good until the next call.
  /// Errors: kUnavailable  the journal that far back is not here
  ///         kDataLoss     it does not hold what the row says
  absl::StatusOr<const TransactionView*> Read(LogIndex index, uint32_t command);
  /// After an error of `Read`: gets the entry from a peer where it cannot be read here, so that the next `Read` of it finds it.
  /// Errors: kUnavailable  nobody had it in time
  Task<absl::Status> Fetch(LogIndex index, Deadline deadline);

 private:
  NodeContext& node_;
  ShardId shard_;
  CommandLookup lookup_;
};

}  // namespace paxledger
