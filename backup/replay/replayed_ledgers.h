#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "backup/replay/recovery_point.h"
#include "backup/replay/replayer.h"
#include "backup/replay/source.h"
#include "ledger/account.h"
#include "ledger/transfer.h"

namespace paxledger::backup {

/// Replays all shards up to `cut`, decides the transactions in flight, and calls `read`.
/// Errors: those of Replayer and of `read`
[[nodiscard]] absl::Status ReadReplayed(const BackupSource& source, const BackupListing& listing,
                                        const Cut& cut, const Workspace& workspace,
                                        absl::FunctionRef<absl::Status(Replayer&)> read);

// These name ledgers as clients do, and leave out what a sandbox had before it was last emptied.

/// 0: the ledger is not a sandbox.
uint64_t GenerationOfSandbox(Replayer& replayed, std::string_view ledger);

/// Whether a name in the journal is that of a sandbox before it was last emptied.
bool IsEmptied(Replayer& replayed, std::string_view stored_ledger);

struct AccountLine {
  std::string id;
  Account account;
};
/// Those on the hosted shards, by id.
std::vector<AccountLine> AccountsOf(Replayer& replayed, std::string_view ledger);
/// Visits the accounts of all ledgers on the hosted shards, until `take` returns false. The rows have the stored names of their ledgers.
void ForEachAccount(Replayer& replayed, absl::FunctionRef<bool(const AccountRow&)> take);

/// It has the form of the ids that the cluster gives to its attempts to pay a scheduled transfer.
inline bool IsIdOfScheduledPayment(std::string_view id) {
  return id.starts_with("plan:") && id.find('.') < id.find('@') && id.find('@') != std::string_view::npos;
}
/// No client can name such a ledger.
inline bool IsSystemLedger(std::string_view ledger) { return ledger.empty() || ledger.starts_with('!'); }

/// A transfer of a committed transaction.
struct Booked {
  const Transaction& transaction;
  const Transfer& transfer;
  Amount posted;  // 0 for a hold, a scheduled transfer or a void
  std::string asset;
  int64_t committed_at_us;
  Amount held;                     // by a hold with `up_to`
  std::string_view stored_ledger;  // of the transaction
  ShardId shard;                   // of the debit account

  size_t position() const { return static_cast<size_t>(&transfer - transaction.transfers.data()); }
  /// What it moved or held, even if its request left that open.
  Amount amount() const { return posted != 0 ? posted : held != 0 ? held : transfer.amount; }
};
/// Visits each once: shard by shard, in the order of the log. The replayer must be finished.
/// Errors: kDataLoss  a row is damaged
[[nodiscard]] absl::Status ForEachTransfer(Replayer& replayed, absl::FunctionRef<void(const Booked&)> take);
/// The same, but the transfers of one transaction that debit accounts of one shard come together.
[[nodiscard]] absl::Status ForEachPart(Replayer& replayed,
                                       absl::FunctionRef<void(std::span<const Booked>)> take);

/// The body of a committed transaction, or nullopt. `key` has the stored name of the ledger.
/// Errors: kDataLoss  a row is damaged
[[nodiscard]] absl::StatusOr<std::optional<Transaction>> FindCommitted(Replayer& replayed,
                                                                       const LedgerKey& key);

}  // namespace paxledger::backup
