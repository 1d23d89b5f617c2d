#pragma once

#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "warehouse/destinations/destination.h"
#include "warehouse/destinations/postgres_connection.h"
#include "warehouse/windows/schema.h"

namespace paxledger::warehouse {

std::string ColumnList(const TableSchema& table);

/// Adds rows within a transaction. A payer's text must not stop the export, and no amount may be left out. So a row that an index or a
/// constraint rejects is stored without that text, which goes to `rejected_rows`.
/// Errors: kFailedPrecondition  a row is rejected even so, and is named; those of the connection
[[nodiscard]] absl::Status CopyRows(PostgresConnection& database, const TableSchema& table,
                                    std::string_view rows, const Warn& warn);

}  // namespace paxledger::warehouse
