#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "absl/container/inlined_vector.h"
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
  struct Wanted {
    const LedgerKey* key = nullptr;
    absl::InlinedVector<size_t, 1> positions;  // empty: it was found in an entry
  };
  struct Job {
    std::vector<Wanted> wanted;
    size_t next = 0;  // none before it is left to read
    Deadline deadline;
    Visit visit;
  };
  /// A committed transaction whose body is in a known entry. Either its command there is known, or its try.
  struct Committed {
    size_t wanted = 0;
    Decision decision;
    std::optional<uint32_t> command;
    Digest digest{};
    uint32_t attempt = 0;
  };

  /// Visits those of `committed` whose bodies the entry has.
  Task<void> ReadEntry(ShardId shard, LogIndex index, std::vector<Committed> committed, Job* job);
  /// Visits unread keys one after another, until none is left.
  Task<absl::Status> ReadRest(Job* job);

  NodeContext& node_;
  TransactionReader& reader_;
};

}  // namespace paxledger
