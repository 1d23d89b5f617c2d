#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/digest.h"
#include "base/strong_id.h"
#include "ledger/account.h"
#include "ledger/transfer.h"
#include "txn/shard/annotation_record.h"
#include "txn/shard/state/shard_values.h"
#include "warehouse/windows/window.h"

/// What was read from a shard's journal and waits for its window, and how it becomes rows.
namespace paxledger::warehouse {

/// Stays in memory for each account of the shard.
struct AccountState {
  // The posted totals of the statement lines that are exported. Known from the first line that is read.
  Amount debits = 0;
  Amount credits = 0;
  const std::string* asset = nullptr;
  Side normal_side = Side::kCredit;
  bool has_totals = false;
};

/// What one shard did for one transfer.
struct BookedTransfer {
  // Null unless the account is on this shard and in the exported ledger.
  AccountState* debit = nullptr;
  AccountState* credit = nullptr;
  const std::string* asset = nullptr;
  Amount amount = 0;
  bool posted = false;
  std::array<bool, 2> deferred{};  // by Side; see Posting
  bool has_row = false;            // this shard writes its row in `transfers`
  std::optional<uint64_t> leaf;    // in this shard's Merkle tree
};

/// A committed transaction that touches the exported ledger.
struct Booking {
  LogIndex entry;    // that applied it
  LogIndex body_at;  // that has its body
  LogTime at;
  VotePosition vote;  // see LineKey
  Digest digest;
  Transaction transaction;
  std::vector<BookedTransfer> transfers;
  /// By id, for each refund whose payment has no row in the export: its `original`, as JSON.
  std::map<std::string, std::string> originals{};
};

struct AccountChange {
  LogIndex entry;
  LogIndex body_at;
  LogTime at;
  std::string id;
  const AccountState* account = nullptr;
  uint64_t version = 1;
  AccountSettings settings;
};

struct AnnotationChange {
  LogIndex entry;
  LogTime at;
  AnnotationRecord record;
};

/// Adds its transfers and statement lines to `window`, and advances the running totals of its accounts.
void WriteBooking(const Booking& booking, ShardId shard, Window* window);
void WriteAccountChange(const AccountChange& change, Window* window);
void WriteAnnotationChange(const AnnotationChange& change, Window* window);

/// The hash of the Merkle leaf of transfer `number`.
Digest LeafHashOf(const Transaction& transaction, uint32_t number, const BookedTransfer& booked, LogTime at,
                  const Digest& digest);

}  // namespace paxledger::warehouse
