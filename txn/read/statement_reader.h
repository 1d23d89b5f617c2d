#pragma once

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "txn/context/node_context.h"
#include "txn/context/node_messages.h"
#include "txn/context/read_requests.h"
#include "txn/read/reader.h"

namespace paxledger {

enum class LineMetadata : char { kOmitted, kIncluded };

/// Statements of accounts, page by page; of shards that are not hosted here a host is asked.
/// Threads: the node's strand, which it gives up between a few lines.
class StatementReader {
 public:
  StatementReader(NodeContext& node, Reader& reader) : node_(node), reader_(reader) {}

  /// See HistoryService::ReadStatement. kInvalidArgument: `after` is too far in the future (rule 9).
  Task<absl::StatusOr<StatementPage>> Read(StatementRequest request, ReadMode mode, LogTime after,
                                           Deadline deadline);
  /// Appends the lines of an account of a shard that is hosted here to `page`, with what their bodies say.
  Task<absl::Status> ReadBodies(ShardId shard, const LedgerKey* account, std::vector<LedgerLine> lines,
                                StatementPage* page, Deadline deadline,
                                LineMetadata metadata = LineMetadata::kOmitted);
  /// See HistoryService::ReadHolds; the account's shard is hosted here.
  Task<absl::StatusOr<HoldsPage>> HoldsHere(HoldsRequest request, Deadline deadline);

 private:
  absl::StatusOr<HoldsPage> HoldsNow(const HoldsRequest& request, ShardId shard);
  /// Only the shard of a hold's debit account knows when it expires.
  Task<absl::Status> AddExpiries(ShardId shard, std::vector<OpenHold>* holds, Deadline deadline);
  /// `closed`: nothing will be posted to the account at this time or before.
  Task<absl::StatusOr<StatementPage>> ReadHere(ShardId shard, StatementRequest request, LogTime closed,
                                               Deadline deadline);

  NodeContext& node_;
  Reader& reader_;
};

}  // namespace paxledger
