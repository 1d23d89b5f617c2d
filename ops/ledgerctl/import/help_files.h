#pragma once

#include <string_view>

/// Help that several commands share: about the files that they read.
namespace paxledger {

/// Describes an option of a mapping (files/cells/mapping.h) as a flag. It is empty for an unknown name.
std::string_view ReadingFlagHelp(std::string_view name);

}  // namespace paxledger
