#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "base/bytes.h"
#include "base/level.h"
#include "base/node_name.h"  // IsNodeName
#include "base/strong_id.h"
#include "cluster/setting_log.h"

namespace paxledger {

/// Where books were cut when they were taken over from a backup.
struct BooksCut {
  uint32_t generation = 0;        // that began there
  int64_t complete_until_us = 0;  // all that was confirmed until then was taken over
  std::vector<LogIndex> last;     // by shard: the last entry that was
  uint32_t tag = 0;  // random; ends the ids of later events. 0: restored by a release that reused event ids
  friend bool operator==(const BooksCut&, const BooksCut&) = default;
};

/// Which books a cluster has. They outlive it: a restore takes them over from a backup.
struct BooksId {
  std::string id;                // of the cluster in which they began
  uint32_t generation = 0;       // 0: never restored; each restore has a higher one
  std::vector<BooksCut> cuts{};  // of the restores that they went through, oldest first
  bool drill = false;            // a copy to look at: it takes no writes, and is not backed up
  friend bool operator==(const BooksId&, const BooksId&) = default;
};

enum class NodeState : uint8_t {
  kActive = 1,    // may hold replicas
  kDraining = 2,  // its replicas go elsewhere
  kGone = 3,      // for ever: its number is never used again
};

/// One node of the cluster. A node that lost its disk comes back under its name with a new number (docs/adr/0008).
struct NodeEntry {
  ReplicaId number;  // the id of its replicas
  std::string name;  // unique among those that are not gone; its certificate carries it
  std::string data_centre;
  std::string peer_address{};   // host:port; empty: where the creation document says, by name
  std::string https_address{};  // host:port; empty: not known
  NodeState state = NodeState::kActive;
  std::string request{};  // the command that gave out the number; empty: the creation document did
  std::string machine{};  // the label in its configuration; empty: it has a machine of its own
  friend bool operator==(const NodeEntry&, const NodeEntry&) = default;
};

/// True for one node, and for two nodes of one data centre with the same label.
bool ShareMachine(const NodeEntry& a, const NodeEntry& b);
/// At most 255 visible ASCII characters, so that a host name or an address fits. It may be empty.
bool IsMachineLabel(std::string_view label);

/// Whether the directory can hold automatic pins, queued moves and machine labels at this format level (ADR 0063).
constexpr bool HasAutomaticPlacement(uint32_t level) { return IsActive(Feature::kAutomaticPlacement, level); }

/// For each shard, the sorted numbers of its nodes: at most one in each data centre.
using Placement = std::vector<std::vector<ReplicaId>>;

/// A move that has not started. When it starts, `to` gets the shard's automatic pin in its data centre.
struct QueuedMove {
  ShardId shard;
  ReplicaId to;
  friend auto operator<=>(const QueuedMove&, const QueuedMove&) = default;
};

/// The wish that a shard's replica in the data centre of `node` be on that node.
struct Pin {
  ShardId shard;
  std::string node;  // by name, so that it outlives a replacement
  friend bool operator==(const Pin&, const Pin&) = default;
};

/// An operator's word that the disk of a node was the newest there was, where nobody was left who could say so (consensus.md rule 22). If it was
/// not true, payments are lost that were confirmed before it.
struct TrustedDisk {
  std::string node;
  ReplicaId number;
  uint64_t write = 0;  // the last one to the disk
  int64_t at_us = 0;   // by the node's clock
  friend bool operator==(const TrustedDisk&, const TrustedDisk&) = default;
};

/// Who is in the cluster, and which node is to hold what: what is wanted, not what is. Shard 0's log decides it (see
/// ClusterMachine); everybody keeps the newest version that he heard of.
struct Directory {
  uint64_t version = 0;  // grows by one with each change
  uint32_t next_number = 1;
  std::vector<NodeEntry> nodes;              // by number
  std::vector<Pin> pins;                     // by shard, then node
  uint32_t level = 1;                        // of formats, in force; never lowered (docs/formats.md#levels)
  std::vector<TrustedDisk> trusted_disks{};  // the latest words, in their order; from level 2 on
  SettingLog settings{};                     // from level 4 on, as are...
  std::vector<DrillRecord> drills{};         // ...the latest drills, oldest first
  Placement automatic_pins{};                // they rank below `pins`; empty: a hash places the replicas
  std::vector<QueuedMove> queued_moves{};    // sorted
  friend bool operator==(const Directory&, const Directory&) = default;

  /// nullptr: no such node, or one that is gone for so long that it is not named any more.
  const NodeEntry* Find(ReplicaId number) const;
  /// Of those that are not gone.
  const NodeEntry* FindName(std::string_view name) const;
  /// The number was given out, and its node will not come back.
  bool IsGone(ReplicaId number) const;
};

void WriteTrustedDisk(const TrustedDisk& disk, ByteWriter& out);
TrustedDisk ReadTrustedDisk(ByteReader& in);

/// Format:  docs/formats.md#directory
std::string EncodeDirectory(const Directory& directory);
/// Errors: kInvalidArgument  not the one encoding of a directory of a known version
absl::StatusOr<Directory> DecodeDirectory(std::string_view bytes);

/// What the log takes as an address. Every replica must judge a command alike, whatever its release, so this stays as it is; what
/// people and files say is read by `HostPort::Parse`, which knows better.
bool IsHostPort(std::string_view address);

std::string_view NodeStateName(NodeState state);

}  // namespace paxledger
