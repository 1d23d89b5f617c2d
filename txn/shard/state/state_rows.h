#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "base/bulk/byte_buffer.h"
#include "base/strong_id.h"

namespace paxledger {

/// Kinds of row that a shard keeps in kState, all of them as of its last checkpoint. A key is the shard (32
/// bits big-endian), the kind, and what the kind says.
/// Format:  docs/formats.md#shard-state
enum class StateRow : uint8_t {
  kHead = 1,      // nothing more: one row
  kAccount = 2,   // ledger key
  kTry = 3,       // sequence, 64 bits big-endian
  kHold = 4,      // ledger key of a transfer whose amount is held
  kFollowUp = 5,  // ledger key of a transfer: a hold that is resolved, or what was reversed
  kTree = 6,      // nothing more: one row, the tiles of the tree of transfers that are not full
  kRules = 7,     // ledger
  kPlanDue = 8,   // time of its next try, 64 bits big-endian, and the ledger key of a plan
  // Of no checkpoint: they say themselves how far they have come (txn/index/indexer.h).
  kIndexHead = 9,  // kind of index, ledger
  kIndex = 10,     // the same, a zero byte, and what the kind says
  // Of the checkpoint again.
  kPlanByAccount = 11,  // ledger key of an account, a zero byte, and the ledger key of an open plan
  kIdRun = 12,          // number of a run of the id store, 64 bits big-endian
  kSegment = 13,        // last entry of an archived segment, 64 bits big-endian
  kLineSums = 14,       // nothing more: one row
  // Of no checkpoint.
  kPruned = 15,  // nothing more: one row
  // Of the checkpoint.
  kFirstEntry = 16,    // ledger
  kHoldCount = 17,     // nothing more: one row, which also says that the next three kinds are stored
  kHoldIndex = 18,     // see HoldIndex
  kHoldDue = 19,       // see DueQueue
  kPlanByDay = 20,     // likewise
  kEventEntries = 21,  // ledger, a zero byte, and the last entry that the row lists
  // Of no checkpoint.
  kLineLinks = 22,  // the last entry that the row covers, 64 bits big-endian
  kHeldTotal = 23,  // see HeldTotals
  // Of the checkpoint.
  kSettlement = 24,  // see SettlementTable
};

/// Kinds of row that a shard keeps in kTables or kHistory: shard, this byte, and what the kind says.
/// Format:  docs/formats.md#shard-state, #statement-rows
enum class TableRow : uint8_t {
  kId = 1,             // ledger key: the index of finished ids
  kEntry = 2,          // log index, 64 bits big-endian: what the entry posted
  kStatementCell = 3,  // account and closed time, a cell of a 2-D table
  kLookup = 4,         // ledger, code or reference, commit time, transaction, number of the transfer
  kTile = 5,           // level and number of a full tile of the tree of transfers
  kIdBlock = 6,        // number of a block of the id store
  kIdPage = 7,         // number of a run, and of its page
  kIdFilter = 8,       // number of a run
  kAccountBlock = 9,   // number of a block of the account log
};

/// Queues that a shard keeps in kQueues: shard, this byte, and the rows of the queue.
enum class QueueRow : uint8_t { kOutbox = 1, kOutboxTimes = 2 };

inline constexpr size_t kRowPrefixBytes = 5;

std::string StateRowKey(ShardId shard, StateRow kind, std::string_view rest);
std::string TableRowKey(ShardId shard, TableRow kind);
/// The same, followed by `number` in 64 bits, big-endian.
std::string NumberedRowKey(ShardId shard, TableRow kind, uint64_t number);
inline TableRow KindOfRow(std::string_view key) { return static_cast<TableRow>(key[kRowPrefixBytes - 1]); }
/// Builds a ledger key in `buffer`, in place of its content.
std::string_view LedgerKeyIn(ByteBuffer* buffer, std::string_view ledger, std::string_view id);
/// The first key after all that begin with `prefix`.
std::string PrefixEnd(std::string_view prefix);

/// A row of this replica's own disk cannot be read or has a shape that was never written. The state machine
/// has no way to go on: guessing would make this replica differ from its peers, so the process stops and the
/// operator repairs.
[[noreturn]] void StopOnDamage(const absl::Status& status);

}  // namespace paxledger
