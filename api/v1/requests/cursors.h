#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/strong_id.h"
#include "replication/store/fifo_queue.h"
#include "txn/context/read_requests.h"

namespace paxledger {

/// Where lists go on. Opaque to clients, of URL-safe characters; a checksum tells a mangled one, and a cursor of one list is none of
/// another. What a cursor says is no secret and gives no right: a made-up one leads to other places of what its key may read.

/// Of a statement; it keeps the filters.
struct StatementCursor {
  LedgerKey account;
  LogTime from;
  LogTime until;
  LineOrder order = LineOrder::kOldestFirst;
  LineKey after;
  std::string settlement{};  // whose lines are listed; empty: all lines
};
std::string EncodeStatementCursor(const StatementCursor& cursor);
std::optional<StatementCursor> DecodeStatementCursor(std::string_view text);

/// Of a list of transfers; it keeps the filters, which stand in the request.
std::string EncodeTransfersCursor(const TransferListRequest& request);
/// `limit` is not part of it.
std::optional<TransferListRequest> DecodeTransfersCursor(std::string_view text);

/// Of a list that keeps its query: see api/v1/common/kept_query.h.
std::string SealKeptCursor(std::string_view bytes);
std::optional<std::string> UnsealKeptCursor(std::string_view text);

/// Of the events of a ledger: a position for each shard.
struct EventsCursor {
  std::string ledger;
  std::vector<QueuePosition> positions;
  uint32_t era = 0;           // of the books in which those are: see EraOf
  bool cross_ledger = false;  // see EventFilter: a feed that began before level 7 goes on as it was
};
/// By this a cursor is known again after the books were taken over by another cluster; 0: of the cluster in which they began.
uint32_t EraOf(std::string_view cluster_id, std::string_view books);
std::string EncodeEventsCursor(const EventsCursor& cursor);
std::optional<EventsCursor> DecodeEventsCursor(std::string_view text);

}  // namespace paxledger
