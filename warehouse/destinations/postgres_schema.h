#pragma once

#include <map>
#include <set>
#include <string>

namespace paxledger::warehouse {

/// Returns a table or view and one of its columns in each row, for the first schema of the search path.
inline constexpr char kListColumnsSql[] =
    "SELECT relname, attname FROM pg_attribute JOIN pg_class c ON c.oid = attrelid JOIN pg_namespace n ON "
    "n.oid = relnamespace "
    "WHERE nspname = current_schema() AND attnum > 0 AND NOT attisdropped";
using ExistingColumns = std::map<std::string, std::set<std::string>>;

/// The statements that create an export in that schema, or bring one of an earlier release up to date. Empty if nothing is missing.
std::string PostgresMigrationSql(ExistingColumns existing);

}  // namespace paxledger::warehouse
