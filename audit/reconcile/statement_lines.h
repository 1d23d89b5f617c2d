#pragma once

#include <string_view>

#include "absl/status/statusor.h"
#include "audit/reconcile/external_statement.h"
#include "audit/reconcile/worksheet.h"
#include "files/cells/mapping.h"
#include "files/formats/spool.h"

namespace paxledger::audit {

/// A worksheet with the other party's side, its period and its balances. A fee is a line of its own. Without lines or a period of its own, the
/// period is empty.
/// Errors: those of files::Inspect; kFailedPrecondition  a row cannot be read, or there is more than limits::kReconciliation* allow
[[nodiscard]] absl::StatusOr<Worksheet> ReadStatementLines(const files::Spool& bytes, files::Mapping mapping,
                                                           std::string_view asset, Perspective perspective);

/// See RegisteredLine::import_key.
uint64_t ImportKeyOf(int64_t day, std::string_view text, std::string_view counterparty);

/// What it leaves at its default is found from the file.
files::Mapping MappingOf(const StatementFormat& format);

}  // namespace paxledger::audit
