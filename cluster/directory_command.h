#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "absl/status/statusor.h"
#include "base/strong_id.h"
#include "cluster/directory.h"

namespace paxledger {

/// A new node, under the next number.
struct AddNode {
  std::string name;
  std::string data_centre;
  std::string peer_address;
  std::string https_address{};
  friend bool operator==(const AddNode&, const AddNode&) = default;
};
/// A node that lost its disk: the same name, the next number; the old number is gone.
struct ReplaceNode {
  std::string name;
  std::string peer_address{};   // empty: as before
  std::string https_address{};  // empty: as before
  friend bool operator==(const ReplaceNode&, const ReplaceNode&) = default;
};
/// Whether a data centre may be left without an active node, and so without replicas.
enum class LastOfDataCentre : uint8_t { kRefuse = 0, kAllow = 1 };
/// active to draining and back; draining to gone.
struct SetNodeState {
  std::string name;
  NodeState state = NodeState::kActive;
  LastOfDataCentre last = LastOfDataCentre::kRefuse;
  friend bool operator==(const SetNodeState&, const SetNodeState&) = default;
};
struct SetNodeAddresses {
  std::string name;
  std::string peer_address{};   // empty: as before
  std::string https_address{};  // empty: as before
  friend bool operator==(const SetNodeAddresses&, const SetNodeAddresses&) = default;
};
/// Takes the place of another pin of the shard in the node's data centre.
struct PinShard {
  ShardId shard;
  std::string node;
  friend bool operator==(const PinShard&, const PinShard&) = default;
};
struct UnpinShard {
  ShardId shard;
  std::string node;  // empty: in all data centres
  friend bool operator==(const UnpinShard&, const UnpinShard&) = default;
};

/// From here on nodes store and say what only releases know that know `level`. It never goes back. Who sends it has seen that all do, or
/// will when they come back (NodeCluster).
struct RaiseLevel {
  uint32_t level = 0;
  std::vector<std::string> without{};  // nodes that were away, and need the newer release to come back
  friend bool operator==(const RaiseLevel&, const RaiseLevel&) = default;
};

/// A node says what it was told by an operator, once it is heard. Not before level 2.
struct NoteTrustedDisk {
  TrustedDisk disk;
  friend bool operator==(const NoteTrustedDisk&, const NoteTrustedDisk&) = default;
};

/// A node announces the machine label of its configuration.
struct SetNodeMachine {
  std::string name;
  std::string machine;
  friend bool operator==(const SetNodeMachine&, const SetNodeMachine&) = default;
};
/// Queues a move of each shard to the named node: see `QueueMoves`.
struct Rebalance {
  std::vector<Pin> moves;
  friend bool operator==(const Rebalance&, const Rebalance&) = default;
};
/// The owner of shard 0 starts a queued move.
struct StartMove {
  QueuedMove move;
  friend bool operator==(const StartMove&, const StartMove&) = default;
};

/// A wish to change the directory: a command of machine 2 in shard 0's log.
struct DirectoryCommand {
  std::string request;      // names the wish, however often it is written: 1..64 bytes
  uint64_t if_version = 0;  // the version that it is made for; 0: any
  std::variant<AddNode, ReplaceNode, SetNodeState, SetNodeAddresses, PinShard, UnpinShard, RaiseLevel,
               NoteTrustedDisk, SettingChange, UndoChange, ReleaseVerdict, DrillRecord, SetNodeMachine,
               Rebalance, StartMove>
      change;
  friend bool operator==(const DirectoryCommand&, const DirectoryCommand&) = default;
};

/// What became of a command. Numbers are stored.
enum class DirectoryOutcome : uint8_t {
  kDone = 1,             // or it was so already
  kVersionMismatch = 2,  // of `if_version`
  kUnknownNode = 3,
  kNameTaken = 4,         // by a node with other fields
  kMalformedField = 5,    // a name or an address
  kLastOfDataCentre = 6,  // the data centre would have no active node
  kWrongState = 7,        // only a draining node can be gone
  kFull = 8,              // too many nodes, data centres or values, or no number left
  kUnknownShard = 9,
  kAnotherRelease = 10,  // is under way
  kChangedSince = 11,    // what was to be undone
  kUnknownChange = 12,
  kLevelTooLow = 13,
  kNotActive = 14,  // the target of a move is draining
};
inline constexpr DirectoryOutcome kLastDirectoryOutcome = DirectoryOutcome::kNotActive;

/// It may be proposed only from Feature::kSettings on: a replica that cannot decode it would skip it.
bool NeedsLevelOfSettings(const DirectoryCommand& command);
/// Whether every release that supports this format level can decode the command.
bool IsKnownAtLevel(const DirectoryCommand& command, uint32_t level);

struct DirectoryResult {
  DirectoryOutcome outcome = DirectoryOutcome::kDone;
  ReplicaId number;      // of the node that the command names, as it is after it; 0: none
  uint64_t version = 0;  // of the directory after it
  friend bool operator==(const DirectoryResult&, const DirectoryResult&) = default;
};

/// Carries `command` out on `directory`, of a cluster of `shards` shards; a refused one changes nothing. A function of its
/// arguments. The same add or replace again (by `request`) gives out no second number.
DirectoryResult ApplyDirectoryCommand(const DirectoryCommand& command, uint32_t shards, Directory& directory);

/// Format:  docs/formats.md#directory-commands
std::string EncodeDirectoryCommand(const DirectoryCommand& command);
/// Errors: kInvalidArgument  not the one encoding of a command of a known version
absl::StatusOr<DirectoryCommand> DecodeDirectoryCommand(std::string_view bytes);

/// For a sentence: "the version is another one".
std::string_view DirectoryOutcomeText(DirectoryOutcome outcome);

}  // namespace paxledger
