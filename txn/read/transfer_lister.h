#pragma once

#include <memory>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "txn/context/node_context.h"
#include "txn/context/node_messages.h"
#include "txn/context/read_requests.h"
#include "txn/context/write_requests.h"
#include "txn/read/statement_reader.h"
#include "txn/write/follow_ups.h"
#include "txn/write/settler.h"

namespace paxledger {

/// Of a committed transfer, as lists are filtered by it: one that nobody followed up is posted, and so is one that was refunded.
FollowUpStatus ListedStatus(const TransferRead& read, size_t transfer);

/// The transaction of each key, shared where keys repeat. It ends early at limits::kListPageBytesMax.
Task<absl::StatusOr<std::vector<std::shared_ptr<TransferRead>>>> ReadListed(FollowUps& reader,
                                                                            std::vector<LedgerKey> keys,
                                                                            Deadline deadline);

/// Lists transfers by account, code, reference or status: the narrowest of these says where to look, and what is found is read and
/// held against all of them.
/// Threads: the node's strand.
class TransferLister {
 public:
  TransferLister(NodeContext& node, Settler& settler, FollowUps& follow_ups, StatementReader& statements)
      : node_(node), settler_(settler), follow_ups_(follow_ups), statements_(statements) {}

  /// See HistoryService::ListTransfers.
  Task<absl::StatusOr<TransferPage>> List(TransferListRequest request, Deadline deadline);
  /// What a shard that is hosted here knows.
  Task<absl::StatusOr<LookupAnswer>> FindHere(LookupQuestion question, ReadScope scope);

 private:
  struct Found {
    std::vector<LineKey> places;  // of an open hold the id stands as the transaction
    bool has_more = false;
    /// Sorts the places, and keeps one page of them.
    void KeepFirst(size_t limit);
  };
  Task<absl::StatusOr<Found>> FindOnShards(TransferListRequest request, Deadline deadline);
  Task<absl::StatusOr<Found>> FindOnAccount(TransferListRequest request, Deadline deadline);

  NodeContext& node_;
  Settler& settler_;
  FollowUps& follow_ups_;
  StatementReader& statements_;
};

}  // namespace paxledger
