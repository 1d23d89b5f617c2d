#pragma once

#include <string_view>

/// What tells the changes in a history of settings apart that no operator asked for by themselves.
namespace paxledger {

/// The author of verdicts, and of what follows from them.
inline constexpr std::string_view kTheCluster = "the cluster";
/// How the reason of a change begins that undoes another.
inline constexpr std::string_view kUndoes = "undoes version ";

}  // namespace paxledger
