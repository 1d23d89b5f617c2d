#pragma once

#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "ops/ledgerctl/cli/command_table.h"

namespace paxledger {

/// The subcommands of `ledgerctl cluster` that are about settings and their rollout.
std::vector<Subcommand> SettingsSubcommands();

/// Checks --timeout and --step, so that a wrong one is not found after the change was sent.
/// Errors: kInvalidArgument
[[nodiscard]] absl::Status CheckClusterDurations(const Arguments& arguments);

/// The argument NAME of a subcommand such as `cordon [NAME]`, or else the value of --machine.
/// Errors: kInvalidArgument  both are given, or neither
[[nodiscard]] absl::StatusOr<std::string> NodeOrMachine(const Arguments& arguments);

}  // namespace paxledger
