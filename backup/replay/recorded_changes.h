#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/statusor.h"
#include "backup/replay/recorded_change.h"
#include "backup/replay/replayer.h"
#include "ledger/rules.h"

namespace paxledger::backup {

/// Visits the changes of all ledgers that a restore to `after_us` leaves out. Those of one series come in their order. A control comes once, as
/// the difference between its state at that time and its last one. Without a time, it comes once for each state that it has had.
/// Accounts that the chart opened on their first credit have no opening.
/// Errors: kDataLoss  a row is damaged
[[nodiscard]] absl::Status ForEachChange(Replayer& replayed, std::optional<int64_t> after_us,
                                         absl::FunctionRef<void(RecordedChange)> take);

/// The changes of one ledger from its beginning, in memory that grows neither with its history nor with that of other ledgers. So there are
/// none of accounts, annotations have no `before`, and only the controls come that are in force at the end. API keys come for all ledgers.
[[nodiscard]] absl::Status ForEachChangeToCopy(Replayer& replayed, const std::string& ledger,
                                               absl::FunctionRef<void(RecordedChange)> take);

/// Those of `ForEachChange` that are wanted, in the order of time.
[[nodiscard]] absl::StatusOr<std::vector<RecordedChange>> ChangesOf(
    Replayer& replayed, std::optional<int64_t> after_us,
    absl::FunctionRef<bool(const RecordedChange&)> is_wanted);

// The fields of the requests that give these settings, as JSON.
std::string LedgerSettingsJson(const LedgerRules& rules);
std::string AccountSettingsJson(const AccountSettings& settings);

}  // namespace paxledger::backup
