#pragma once

#include <optional>

#include "ledger/account.h"
#include "txn/shard/state/shard_state.h"

namespace paxledger {

/// The spending windows of `account` as a vote at `at` finds them. From level 7 on they are the day and the month of the ledger's calendar
/// as it is now: a window that a change of calendar has cut across is counted again from the account's statement (corrections.md rule 12).
/// `CanCountWindows` must be true. A damaged row stops the process.
SpendingWindows CurrentWindows(ShardState& state, const CachedAccount& account, LogTime at);
/// False if that needs a sum over archived lines which the log has not recorded. The sum is then wanted (see LineSums).
bool CanCountWindows(ShardState& state, const CachedAccount& account, LogTime at);
/// The windows of an account that gets its first limits, counted from its statement. nullopt: as if `CanCountWindows` were false.
std::optional<SpendingWindows> CountFirstWindows(ShardState& state, const CachedAccount& account, LogTime at);
/// The same windows as `CurrentWindows` for a read, which may use the archive.
/// Errors: as StatementTable::Row
absl::StatusOr<SpendingWindows> ReadWindows(ShardState& state, const CachedAccount& account, LogTime at);
/// Errors: as StatementTable::Row
absl::StatusOr<LineSum> SumLines(ShardState& state, const LineRange& range);

/// The totals from which a window is counted. From level 10, the pending total of the spending side has every open hold in full, and not
/// the net of legs that are held as one (orders.md rule 8).
Totals TotalsForSpending(ShardState& state, const CachedAccount& account);

}  // namespace paxledger
