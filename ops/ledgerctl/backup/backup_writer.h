#pragma once

#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "backup/format/age.h"

// What the commands share that write to a backup.
namespace paxledger {

/// A name that no writer had. Later ones sort behind earlier ones.
std::string NameWriter();
/// Of --recipient: keys, or a file of them.
/// Errors: kInvalidArgument  there is none, or one is wrong
[[nodiscard]] absl::StatusOr<std::vector<backup::Recipient>> ReadRecipients(const std::string& text);

}  // namespace paxledger
