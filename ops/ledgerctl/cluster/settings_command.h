#pragma once

#include <vector>

#include "ops/ledgerctl/cli/command_table.h"

namespace paxledger {

/// The subcommands of `ledgerctl cluster` that are about settings and their rollout.
std::vector<Subcommand> SettingsSubcommands();

/// Checks --timeout and --step, so that a wrong one is not found after the change was sent.
/// Errors: kInvalidArgument
[[nodiscard]] absl::Status CheckClusterDurations(const Arguments& arguments);

}  // namespace paxledger
