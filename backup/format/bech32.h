#pragma once

#include <string>
#include <string_view>

#include "absl/status/statusor.h"

namespace paxledger::backup {

/// Bytes as people can copy them: a prefix that says of what kind they are, letters and digits that are hard to mistake for each other, and a
/// checksum. BIP 173, without its bound of 90 characters.
std::string Bech32(std::string_view prefix, std::string_view bytes);

/// The bytes behind `prefix`; all letters small, or all capital.
/// Errors: kInvalidArgument  another prefix, a character that cannot be there, or a typing error
[[nodiscard]] absl::StatusOr<std::string> ReadBech32(std::string_view prefix, std::string_view text);

}  // namespace paxledger::backup
