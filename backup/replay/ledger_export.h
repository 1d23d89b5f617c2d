#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "audit/export/names.h"
#include "backup/replay/replayed_ledgers.h"

// One ledger of books that were built from a backup, for other programs (docs/guides/exports.md). Errors: as of ForEachTransfer.
namespace paxledger::backup {

struct LedgerPart {
  Replayer& replayed;
  std::string ledger;                 // only for `ExportCsv`, empty: all
  std::string account;                // only this one; empty: all
  std::vector<AccountLine> accounts;  // those
  int64_t at_us = 0;                  // nothing in the books is later
};
using WritePiece = absl::FunctionRef<void(std::string_view)>;

[[nodiscard]] absl::Status ExportJournal(const LedgerPart& part, audit::JournalFormat format,
                                         WritePiece write);
/// Of `part.account`, in the order of time; its lines are in memory meanwhile.
/// Errors: kInvalidArgument  the format cannot hold the account
[[nodiscard]] absl::Status ExportCamt053(const LedgerPart& part, WritePiece write);
/// A row for each transfer, holds too; the first column is its transaction's id. With `after_us` above 0: only of the ledger's own transactions that were
/// committed later, since ids are a ledger's own. A row for each later RecordedChange follows those. For all ledgers, a last column has the ledger.
[[nodiscard]] absl::Status ExportCsv(const LedgerPart& part, int64_t after_us, WritePiece write);

}  // namespace paxledger::backup
