#pragma once

#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "base/text/arguments.h"
#include "ops/ledgerctl/cli/connection.h"

/// What belongs to a person, of accounts and of transfers.
namespace paxledger {

/// Of --subject and --personal.
/// Errors: kInvalidArgument
[[nodiscard]] absl::Status CheckPersonal(const Arguments& arguments);
/// `collection`: "accounts" or "transfers".
ExitCode PrintPersonal(std::string_view command, const Arguments& arguments, Client& client,
                       std::string_view collection, const std::string& id);

}  // namespace paxledger
