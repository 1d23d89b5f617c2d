#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "base/async/task.h"
#include "txn/context/node_context.h"
#include "txn/index/business_day_cache.h"
#include "txn/index/class_days.h"
#include "txn/shard/state/entry_row.h"
#include "txn/write/body_reader.h"

namespace paxledger {

/// A line that an entry posted, with the transfer that it belongs to. It points into its reader.
struct PostedLine {
  PostingPlace place;
  const Posting& posting;
  const PostedTransaction& transaction;
  const TransferView& transfer;
  std::string_view ledger;  // of the account
  std::string_view account;
};

/// Reads the lines of a shard's entries from their rows and the journal.
/// Errors:  kUnavailable  the shard's rows are replaced or gone, or nobody had an entry; kDataLoss
/// Threads: the node's strand, which it gives up again and again.
class PostedLines {
 public:
  PostedLines(NodeContext& node, ShardId shard)
      : node_(node), shard_(shard), generation_(node.machine(shard).generation()), bodies_(node, shard) {}

  /// Calls `take` for each line of the entry, in order. Returns how many there were.
  Task<absl::StatusOr<size_t>> Read(LogIndex index, const std::function<void(const PostedLine&)>& take);
  /// Good until the next call.
  ClassLine ForClasses(BusinessDayCache& days, const PostedLine& line);

 private:
  bool IsSameState() const;
  Task<absl::Status> Fetch(LogIndex index);

  NodeContext& node_;
  const ShardId shard_;
  const uint64_t generation_;
  BodyReader bodies_;
  size_t lines_ = 0;  // since the strand was last given up
  LedgerKey account_;
  std::string asset_;  // of the transfer that is being read; empty: not known yet
};

}  // namespace paxledger
