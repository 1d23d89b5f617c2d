#pragma once

#include <string>

namespace paxledger {

/// The version of this machine's time zone database, such as "2025b". Later versions sort higher. Empty: unknown.
/// It is read once, because the process also keeps each time zone as it first loaded it.
const std::string& TzdataVersion();

}  // namespace paxledger
