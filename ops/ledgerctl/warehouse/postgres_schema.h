#pragma once

#include <string>

namespace paxledger::warehouse {

/// The statements that create an export's tables and views in the first schema of the search path.
std::string PostgresSchemaSql();

}  // namespace paxledger::warehouse
