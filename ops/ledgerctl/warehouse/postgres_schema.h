#pragma once

#include <cstdint>
#include <string>

namespace paxledger::warehouse {

enum class ExistingViews : uint8_t { kFail, kReplace };

/// The statements that create an export's tables in the first schema of the search path.
std::string PostgresTablesSql();
/// The statements that create its views there, or update those of an earlier release in place.
std::string PostgresViewsSql(ExistingViews existing);

/// Returns a row if the views need no update. It looks for their newest column.
inline constexpr char kFindCurrentViewsSql[] =
    "SELECT 1 FROM pg_attribute WHERE attrelid = to_regclass('posted_transfers') AND attname = 'net_amount'";

}  // namespace paxledger::warehouse
