#pragma once

#include <string_view>

#include "cluster/setting_log.h"

/// Words that nodes and ledgerctl share: aliases of settings, and the marks of changes that no operator asked for directly.
namespace paxledger {

inline constexpr std::string_view kCordonOfNode = "node.cordon";

/// The name under which the setting `name` is stored, replicated and listed. An alias is only for input: older releases do not know it.
constexpr std::string_view StoredSettingName(std::string_view name) {
  return name == kCordonOfNode ? kRestOfNode : name;
}

/// The author of verdicts, and of what follows from them.
inline constexpr std::string_view kTheCluster = "the cluster";
/// How the reason of a change begins that undoes another.
inline constexpr std::string_view kUndoes = "undoes version ";

}  // namespace paxledger
