#pragma once

#include <cstdint>
#include <functional>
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

/// A transfer of a committed transaction.
struct Booked {
  const Transaction& transaction;
  const Transfer& transfer;
  Amount posted;  // 0 for a hold, a scheduled transfer or a void
  std::string_view asset;
  int64_t committed_at_us;
  Amount held;  // by a hold with `up_to`

  /// What it moved or held, even if its request left that open.
  Amount amount() const { return posted != 0 ? posted : held != 0 ? held : transfer.amount; }
};
/// Visits each once: shard by shard, in the order of the log. The replayer must be finished.
/// Errors: kDataLoss  a row is damaged
[[nodiscard]] absl::Status ForEachTransfer(Replayer& replayed, absl::FunctionRef<void(const Booked&)> take);

}  // namespace paxledger::backup
