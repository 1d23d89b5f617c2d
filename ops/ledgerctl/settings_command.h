#pragma once

#include <optional>

#include "ops/ledgerctl/connection.h"

namespace paxledger {

/// The commands of `ledgerctl cluster` that are about settings and releases. nullopt: the words name none of them.
std::optional<ExitCode> RunSettingsCommand(const Arguments& arguments);

}  // namespace paxledger
