#pragma once

#include <cstdint>
#include <set>
#include <vector>

#include "absl/status/statusor.h"
#include "cluster/directory.h"

namespace paxledger {

/// A change of a setting as an operator asks for it.
struct SettingWish {
  SettingKey key;
  std::string value{};  // empty: none of its own
  Authorship by{};
  bool at_once = false;
  uint64_t step_s = 240;
  std::vector<uint64_t> shares{};  // percent of accounts; empty: 1, 10 and 50
};

/// Holds the request against what this release knows of the setting, and plans its steps: by shares of accounts for a setting of requests, else
/// one data centre after the other, or the one place that it is limited to.
/// Errors: kInvalidArgument, kFailedPrecondition  the text says what to do instead
absl::StatusOr<SettingChange> PlanChange(const SettingWish& request, const Directory& directory);

/// The node that gets `program` next: a whole data centre comes before the next one, so that each shard keeps a majority of old replicas to
/// compare the first new one with. Within it, a whole machine comes before the next one. nullptr: all have it.
const NodeEntry* NextToUpgrade(std::string_view program, const Directory& directory);

/// nullptr: no node rests.
const NodeEntry* RestingNode(const Directory& directory);
/// `RestingNode`, and the other cordoned nodes of its machine.
std::set<ReplicaId> CordonedNodes(const Directory& directory);
/// Those of the directory. If concurrent requests cordoned several machines, only one counts: else no node might be ready.
std::vector<SettingValue> ValuesInForce(const Directory& directory);

/// Errors: kFailedPrecondition  the old value would cordon a second machine
absl::Status CheckUndo(uint64_t version, const Directory& directory);

}  // namespace paxledger
