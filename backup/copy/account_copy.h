#pragma once

#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "backup/copy/copy_writer.h"
#include "backup/copy/source_ledger.h"

/// The accounts of a copy that has all its transactions. Errors: those of `AnswerStatus`.
namespace paxledger::backup {

/// The accounts that the copy has in place of another ledger, in one asset.
struct StandIn {
  std::string account;
  std::string asset;
  Totals totals;
};

struct AccountComparison {
  std::vector<std::string> differences;  // the first of them, and then their number
  std::vector<StandIn> stand_ins;
};

/// Compares the posted and pending totals of every account.
[[nodiscard]] absl::StatusOr<AccountComparison> CompareAccounts(Client& client, const std::string& copy,
                                                                SourceLedger& source,
                                                                const ShowProgress& show_progress);

/// Gives each account the limits, state, metadata and personal data that it has in the source.
[[nodiscard]] absl::Status ApplyAccountSettings(Client& client, const std::string& copy, SourceLedger& source,
                                                CopyWriter& writer, const ShowProgress& show_progress,
                                                ResendTally* tally);

}  // namespace paxledger::backup
