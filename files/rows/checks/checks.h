#pragma once

#include <cstdint>

#include "absl/status/status.h"
#include "files/rows/checks/census.h"
#include "files/rows/file.h"

/// Checks that no money in a table is dropped in silence. Each fails with kInvalidArgument, and names the option that decides.
/// Why they ask in some cases only: docs/internals/adr/0038-provider-profiles.md
namespace paxledger::files {

/// Whether a running balance confirms the direction of the rows.
enum class Signs : uint8_t { kUnproven, kProven };

/// Asks about a column of numbers that is neither booked, nor explained by the others, nor excluded. Adopts a column that
/// turns out to be the running balance.
[[nodiscard]] absl::Status CheckUnusedColumns(const ColumnCensus& census, File* file, Signs* signs);

/// Asks about an unused column that may give the direction, the status, the unit or the time zone of the rows.
[[nodiscard]] absl::Status CheckQualifierColumns(const ColumnCensus& census, const File& file, Signs signs);

/// Asks about a row that its status would skip although it has a fee or a net amount, or changes the balance.
/// With `by-balance`, it records instead which kinds of rows change the balance.
[[nodiscard]] absl::Status CheckSkippedRows(const ColumnCensus& census, File* file);

/// Asks if the amount is the running balance of an unused column.
[[nodiscard]] absl::Status CheckAmountIsNoBalance(const File& file);

/// Fills in `file->item_rows` and `file->unconfirmed`. It does not fail.
[[nodiscard]] absl::Status FindUnbookedRows(File* file);

/// Fills in `file->summary_rows`.
/// Errors: kFailedPrecondition  the file lists balances, and is too long to find them all
[[nodiscard]] absl::Status FindSummaryRows(File* file);

}  // namespace paxledger::files
