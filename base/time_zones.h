#pragma once

#include <optional>
#include <string>

#include "absl/time/time.h"

namespace paxledger {

/// The version of this machine's time zone database, such as "2025b". Later versions sort higher. Empty: unknown.
/// It is read once, because the process also keeps each time zone as it first loaded it.
const std::string& TzdataVersion();

/// Loads a zone of that database. An old name, such as US/Eastern, needs no file of its own if `tzdata.zi`
/// lists it as a link: Debian 13 has those files only in the package tzdata-legacy.
/// The caller must have checked that `name` cannot lead out of the database's folder.
std::optional<absl::TimeZone> LoadInstalledZone(const std::string& name);

}  // namespace paxledger
