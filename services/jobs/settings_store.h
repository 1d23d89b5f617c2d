#pragma once

#include <cstdint>
#include <string>

#include "absl/status/statusor.h"
#include "services/system_tables/system_rows.h"

namespace paxledger {

/// The reconciliation settings of one account.
struct StoredSettings {
  uint64_t version = 0;     // 0: none were ever set
  std::string json = "{}";  // canonical
  std::string changed_by{};
  int64_t changed_at_us = 0;
};

/// Errors:  those of `SystemRows`; kDataLoss if a row cannot be decoded.
/// Format:  docs/internals/formats.md#records
/// Threads: that of the rows.
Task<absl::StatusOr<StoredSettings>> ReadStoredSettings(SystemRows& rows, LedgerKey account,
                                                        Deadline deadline);
/// Writes them as the version after `settings.version`. False: the account has another version.
Task<absl::StatusOr<bool>> WriteStoredSettings(SystemRows& rows, LedgerKey account, StoredSettings settings,
                                               Deadline deadline);

}  // namespace paxledger
