#include "cluster/directory_command.h"

#include <algorithm>
#include <set>
#include <utility>

#include "absl/status/status.h"
#include "base/bytes.h"
#include "base/level.h"
#include "base/limits.h"
#include "cluster/balance/placement_planner.h"
#include "cluster/limits.h"
#include "replication/core/limits.h"

namespace paxledger {
namespace {

constexpr uint8_t kVersion = 1;
enum class Kind : uint8_t {
  kAdd = 1,
  kReplace = 2,
  kSetState = 3,
  kSetAddresses = 4,
  kPin = 5,
  kUnpin = 6,
  kRaiseLevel = 7,
  kNoteTrustedDisk = 8,
  kChangeSetting = 9,
  kUndoChange = 10,
  kReleaseVerdict = 11,
  kNoteDrill = 12,
  kSetMachine = 13,
  kRebalance = 14,
  kStartMove = 15
};

/// Carries out one kind of change. What it changes it counts, so that what is so already leaves the version.
class Change {
 public:
  Change(const DirectoryCommand& command, uint32_t shards, Directory& directory)
      : command_(command), shards_(shards), directory_(directory) {}

  DirectoryOutcome operator()(const AddNode& add);
  DirectoryOutcome operator()(const ReplaceNode& replace);
  DirectoryOutcome operator()(const SetNodeState& set);
  DirectoryOutcome operator()(const SetNodeAddresses& set);
  DirectoryOutcome operator()(const PinShard& pin);
  DirectoryOutcome operator()(const UnpinShard& unpin);
  DirectoryOutcome operator()(const RaiseLevel& raise);
  DirectoryOutcome operator()(const NoteTrustedDisk& note);
  DirectoryOutcome operator()(const DrillRecord& drill);
  DirectoryOutcome operator()(const SetNodeMachine& set);
  DirectoryOutcome operator()(const Rebalance& rebalance);
  DirectoryOutcome operator()(const StartMove& start);
  /// The commands of setting_log.h.
  template <class Command>
  DirectoryOutcome operator()(const Command& command) {
    return OutcomeOf(Apply(command, directory_.version + 1, directory_.settings));
  }

  ReplicaId number() const { return number_; }
  bool changed() const { return changed_; }

 private:
  NodeEntry* Find(std::string_view name) {
    return const_cast<NodeEntry*>(std::as_const(directory_).FindName(name));
  }
  /// The number that this very command gave out before.
  bool FoundOwnNumber() {
    for (const NodeEntry& node : directory_.nodes) {
      if (node.request != command_.request) continue;
      number_ = node.number;
      return true;
    }
    return false;
  }
  DirectoryOutcome OutcomeOf(SettingOutcome outcome);
  bool HasRoom(std::string_view data_centre) const;
  /// Calls `change`, which changes the active nodes of a data centre, and plans that data centre again.
  void ChangeNodesOf(const std::string& data_centre, const auto& change) {
    if (!HasAutomaticPlacement(directory_.level)) return change();
    PinCurrentPlacement(shards_, directory_);
    change();
    PlanByCount(data_centre, shards_, directory_);
  }
  void GiveNumber(NodeEntry node);
  void MakeGone(NodeEntry& node);
  bool IsLastOfDataCentre(const NodeEntry& node) const;
  static bool IsAddress(std::string_view address) {
    return address.empty() || (address.size() <= 255 && IsHostPort(address));
  }
  void Set(std::string* field, const std::string& value) {
    if (value.empty() || *field == value) return;
    *field = value;
    changed_ = true;
  }

  const DirectoryCommand& command_;
  uint32_t shards_;
  Directory& directory_;
  ReplicaId number_;
  bool changed_ = false;
};

bool Change::HasRoom(std::string_view data_centre) const {
  if (directory_.next_number > UINT16_MAX) return false;
  size_t nodes = 0;
  std::set<std::string_view> data_centres{data_centre};
  for (const NodeEntry& node : directory_.nodes) {
    if (node.state == NodeState::kGone) continue;
    ++nodes;
    data_centres.insert(node.data_centre);
  }
  return nodes < limits::kNodesMax && data_centres.size() <= limits::kReplicasMax;
}

void Change::GiveNumber(NodeEntry node) {
  node.number = number_ = ReplicaId{static_cast<uint16_t>(directory_.next_number++)};
  node.request = command_.request;
  directory_.nodes.push_back(std::move(node));
  changed_ = true;
}

void Change::MakeGone(NodeEntry& node) {
  node.state = NodeState::kGone;
  changed_ = true;
  auto is_gone = [](const NodeEntry& each) { return each.state == NodeState::kGone; };
  auto gone = std::count_if(directory_.nodes.begin(), directory_.nodes.end(), is_gone);
  if (gone <= static_cast<std::ptrdiff_t>(limits::kNodesGoneKept)) return;
  directory_.nodes.erase(std::find_if(directory_.nodes.begin(), directory_.nodes.end(), is_gone));
}

bool Change::IsLastOfDataCentre(const NodeEntry& node) const {
  return std::none_of(directory_.nodes.begin(), directory_.nodes.end(), [&](const NodeEntry& other) {
    return other.number != node.number && other.state == NodeState::kActive &&
           other.data_centre == node.data_centre;
  });
}

DirectoryOutcome Change::operator()(const AddNode& add) {
  if (FoundOwnNumber()) return DirectoryOutcome::kDone;
  if (!IsNodeName(add.name) || !IsNodeName(add.data_centre) || add.peer_address.empty() ||
      !IsAddress(add.peer_address) || !IsAddress(add.https_address)) {
    return DirectoryOutcome::kMalformedField;
  }
  if (const NodeEntry* there = Find(add.name)) {
    number_ = there->number;
    bool same = there->data_centre == add.data_centre && there->peer_address == add.peer_address;
    return same ? DirectoryOutcome::kDone : DirectoryOutcome::kNameTaken;
  }
  if (!HasRoom(add.data_centre)) return DirectoryOutcome::kFull;
  ChangeNodesOf(add.data_centre, [&] {
    GiveNumber(NodeEntry{.number = {},  // given below
                         .name = add.name,
                         .data_centre = add.data_centre,
                         .peer_address = add.peer_address,
                         .https_address = add.https_address});
  });
  return DirectoryOutcome::kDone;
}

DirectoryOutcome Change::operator()(const ReplaceNode& replace) {
  if (FoundOwnNumber()) return DirectoryOutcome::kDone;
  if (!IsAddress(replace.peer_address) || !IsAddress(replace.https_address)) {
    return DirectoryOutcome::kMalformedField;
  }
  NodeEntry* old = Find(replace.name);
  if (old == nullptr) return DirectoryOutcome::kUnknownNode;
  if (directory_.next_number > UINT16_MAX) return DirectoryOutcome::kFull;
  NodeEntry fresh = *old;
  Set(&fresh.peer_address, replace.peer_address);
  Set(&fresh.https_address, replace.https_address);
  const ReplicaId old_number = old->number;
  MakeGone(*old);
  GiveNumber(std::move(fresh));
  RenumberPlacement(old_number, number_, directory_);
  return DirectoryOutcome::kDone;
}

DirectoryOutcome Change::operator()(const SetNodeState& set) {
  NodeEntry* node = Find(set.name);
  if (node == nullptr) return DirectoryOutcome::kUnknownNode;
  number_ = node->number;
  if (node->state == set.state) return DirectoryOutcome::kDone;
  if (set.state == NodeState::kGone) {
    if (node->state != NodeState::kDraining) return DirectoryOutcome::kWrongState;
    std::erase_if(directory_.pins, [&](const Pin& pin) { return pin.node == set.name; });
    MakeGone(*node);
    return DirectoryOutcome::kDone;
  }
  if (set.state == NodeState::kDraining) {
    auto others =
        std::count_if(directory_.nodes.begin(), directory_.nodes.end(), [&](const NodeEntry& other) {
          return other.number != node->number && other.state == NodeState::kActive;
        });
    if (others == 0 || (set.last == LastOfDataCentre::kRefuse && IsLastOfDataCentre(*node))) {
      return DirectoryOutcome::kLastOfDataCentre;
    }
  }
  ChangeNodesOf(node->data_centre, [&] { node->state = set.state; });
  changed_ = true;
  return DirectoryOutcome::kDone;
}

DirectoryOutcome Change::operator()(const SetNodeAddresses& set) {
  if (!IsAddress(set.peer_address) || !IsAddress(set.https_address)) return DirectoryOutcome::kMalformedField;
  NodeEntry* node = Find(set.name);
  if (node == nullptr) return DirectoryOutcome::kUnknownNode;
  number_ = node->number;
  Set(&node->peer_address, set.peer_address);
  Set(&node->https_address, set.https_address);
  return DirectoryOutcome::kDone;
}

DirectoryOutcome Change::operator()(const PinShard& pin) {
  if (pin.shard.value >= shards_) return DirectoryOutcome::kUnknownShard;
  const NodeEntry* node = Find(pin.node);
  if (node == nullptr) return DirectoryOutcome::kUnknownNode;
  number_ = node->number;
  std::vector<Pin> before = directory_.pins;
  std::erase_if(directory_.pins, [&](const Pin& other) {
    if (other.shard != pin.shard) return false;
    return Find(other.node)->data_centre == node->data_centre;
  });
  Pin wanted{pin.shard, pin.node};
  auto at = std::find_if(directory_.pins.begin(), directory_.pins.end(), [&](const Pin& other) {
    return std::pair(other.shard, other.node) > std::pair(wanted.shard, wanted.node);
  });
  directory_.pins.insert(at, std::move(wanted));
  changed_ = directory_.pins != before;
  return DirectoryOutcome::kDone;
}

DirectoryOutcome Change::operator()(const UnpinShard& unpin) {
  if (unpin.shard.value >= shards_) return DirectoryOutcome::kUnknownShard;
  const auto is_removed = [&](const Pin& pin) {
    return pin.shard == unpin.shard && (unpin.node.empty() || pin.node == unpin.node);
  };
  std::vector<std::string> data_centres;
  for (const Pin& pin : directory_.pins) {
    if (is_removed(pin)) data_centres.push_back(Find(pin.node)->data_centre);
  }
  changed_ = std::erase_if(directory_.pins, is_removed) > 0;
  if (directory_.automatic_pins.empty()) return DirectoryOutcome::kDone;
  for (const std::string& data_centre : data_centres) PlanByCount(data_centre, shards_, directory_);
  return DirectoryOutcome::kDone;
}

DirectoryOutcome Change::operator()(const RaiseLevel& raise) {
  changed_ = raise.level > directory_.level;
  directory_.level = std::max(directory_.level, raise.level);
  return DirectoryOutcome::kDone;
}

DirectoryOutcome Change::operator()(const NoteTrustedDisk& note) {
  if (!IsNodeName(note.disk.node)) return DirectoryOutcome::kMalformedField;
  number_ = note.disk.number;
  std::vector<TrustedDisk>& disks = directory_.trusted_disks;
  if (std::find(disks.begin(), disks.end(), note.disk) != disks.end()) return DirectoryOutcome::kDone;
  if (disks.size() == limits::kTrustedDisksKept) disks.erase(disks.begin());
  disks.push_back(note.disk);
  changed_ = true;
  return DirectoryOutcome::kDone;
}

DirectoryOutcome Change::operator()(const DrillRecord& drill) {
  if (directory_.drills.size() == limits::kDrillsKept) directory_.drills.erase(directory_.drills.begin());
  directory_.drills.push_back(drill);
  changed_ = true;
  return DirectoryOutcome::kDone;
}

DirectoryOutcome Change::operator()(const SetNodeMachine& set) {
  if (!IsMachineLabel(set.machine)) return DirectoryOutcome::kMalformedField;
  NodeEntry* node = Find(set.name);
  if (node == nullptr) return DirectoryOutcome::kUnknownNode;
  number_ = node->number;
  changed_ = std::exchange(node->machine, set.machine) != set.machine;
  return DirectoryOutcome::kDone;
}

DirectoryOutcome Change::operator()(const Rebalance& rebalance) {
  std::vector<QueuedMove> moves;
  for (const Pin& move : rebalance.moves) {
    if (move.shard.value >= shards_) return DirectoryOutcome::kUnknownShard;
    const NodeEntry* node = Find(move.node);
    if (node == nullptr) return DirectoryOutcome::kUnknownNode;
    if (node->state != NodeState::kActive) return DirectoryOutcome::kNotActive;
    moves.push_back({move.shard, node->number});
  }
  changed_ = QueueMoves(moves, shards_, directory_);
  return DirectoryOutcome::kDone;
}

DirectoryOutcome Change::operator()(const StartMove& start) {
  changed_ = StartQueuedMove(start.move, directory_);
  return DirectoryOutcome::kDone;
}

DirectoryOutcome Change::OutcomeOf(SettingOutcome outcome) {
  changed_ = outcome == SettingOutcome::kChanged;
  switch (outcome) {
    case SettingOutcome::kChanged:
    case SettingOutcome::kAsBefore:
      break;
    case SettingOutcome::kAnotherUnderWay:
      return DirectoryOutcome::kAnotherRelease;
    case SettingOutcome::kChangedSince:
      return DirectoryOutcome::kChangedSince;
    case SettingOutcome::kUnknownChange:
      return DirectoryOutcome::kUnknownChange;
    case SettingOutcome::kFull:
      return DirectoryOutcome::kFull;
  }
  return DirectoryOutcome::kDone;
}

struct Writer {
  ByteWriter& out;
  void operator()(const AddNode& add) const {
    Begin(Kind::kAdd);
    for (const std::string* field : {&add.name, &add.data_centre, &add.peer_address, &add.https_address}) {
      out.Bytes(*field);
    }
  }
  void operator()(const ReplaceNode& replace) const {
    Begin(Kind::kReplace);
    for (const std::string* field : {&replace.name, &replace.peer_address, &replace.https_address}) {
      out.Bytes(*field);
    }
  }
  void operator()(const SetNodeState& set) const {
    Begin(Kind::kSetState);
    out.Bytes(set.name);
    out.U8(static_cast<uint8_t>(set.state));
    out.U8(static_cast<uint8_t>(set.last));
  }
  void operator()(const SetNodeAddresses& set) const {
    Begin(Kind::kSetAddresses);
    for (const std::string* field : {&set.name, &set.peer_address, &set.https_address}) out.Bytes(*field);
  }
  void operator()(const PinShard& pin) const {
    Begin(Kind::kPin);
    out.Varint(pin.shard.value);
    out.Bytes(pin.node);
  }
  void operator()(const UnpinShard& unpin) const {
    Begin(Kind::kUnpin);
    out.Varint(unpin.shard.value);
    out.Bytes(unpin.node);
  }
  void operator()(const RaiseLevel& raise) const {
    Begin(Kind::kRaiseLevel);
    out.Varint(raise.level);
    out.Varint(raise.without.size());
    for (const std::string& node : raise.without) out.Bytes(node);
  }
  void operator()(const NoteTrustedDisk& note) const {
    Begin(Kind::kNoteTrustedDisk);
    WriteTrustedDisk(note.disk, out);
  }
  void operator()(const SettingChange& change) const { Whole(Kind::kChangeSetting, change); }
  void operator()(const UndoChange& undo) const { Whole(Kind::kUndoChange, undo); }
  void operator()(const ReleaseVerdict& verdict) const { Whole(Kind::kReleaseVerdict, verdict); }
  void operator()(const DrillRecord& drill) const { Whole(Kind::kNoteDrill, drill); }
  void operator()(const SetNodeMachine& set) const {
    Begin(Kind::kSetMachine);
    out.Bytes(set.name);
    out.Bytes(set.machine);
  }
  void operator()(const Rebalance& rebalance) const {
    Begin(Kind::kRebalance);
    out.Varint(rebalance.moves.size());
    for (const Pin& move : rebalance.moves) {
      out.Varint(move.shard.value);
      out.Bytes(move.node);
    }
  }
  void operator()(const StartMove& start) const {
    Begin(Kind::kStartMove);
    out.Varint(start.move.shard.value);
    out.U16(start.move.to.value);
  }
  void Whole(Kind kind, const auto& record) const {
    Begin(kind);
    WriteRecord(record, out);
  }
  void Begin(Kind kind) const { out.U8(static_cast<uint8_t>(kind)); }
};

std::string ReadText(ByteReader& in) { return std::string(in.Bytes()); }

ShardId ReadShard(ByteReader& in) {
  uint64_t shard = in.Varint();
  if (shard > UINT32_MAX) in.Fail();
  return ShardId{static_cast<uint32_t>(shard)};
}

SetNodeState ReadSetState(ByteReader& in) {
  SetNodeState set{.name = ReadText(in)};
  uint8_t state = in.U8();
  uint8_t last = in.U8();
  if (state < 1 || state > 3 || last > 1) in.Fail();
  set.state = static_cast<NodeState>(state);
  set.last = static_cast<LastOfDataCentre>(last);
  return set;
}

RaiseLevel ReadRaiseLevel(ByteReader& in) {
  RaiseLevel raise;
  const uint64_t level = in.Varint();
  const uint64_t without = in.Varint();
  if (level == 0 || level > UINT32_MAX || without > limits::kNodesMax) in.Fail();
  raise.level = static_cast<uint32_t>(level);
  for (uint64_t i = 0; i < without && in.ok(); ++i) raise.without.push_back(ReadText(in));
  return raise;
}

Rebalance ReadRebalance(ByteReader& in) {
  Rebalance rebalance;
  const uint64_t moves = in.Varint();
  if (moves > limits::kShardsMax * limits::kReplicasMax) in.Fail();
  for (uint64_t i = 0; i < moves && in.ok(); ++i) rebalance.moves.push_back({ReadShard(in), ReadText(in)});
  return rebalance;
}

}  // namespace

bool NeedsLevelOfSettings(const DirectoryCommand& command) {
  return std::holds_alternative<SettingChange>(command.change) ||
         std::holds_alternative<UndoChange>(command.change) ||
         std::holds_alternative<ReleaseVerdict>(command.change) ||
         std::holds_alternative<DrillRecord>(command.change);
}

bool IsKnownAtLevel(const DirectoryCommand& command, uint32_t level) {
  if (NeedsLevelOfSettings(command)) return IsActive(Feature::kSettings, level);
  const bool is_placement = std::holds_alternative<SetNodeMachine>(command.change) ||
                            std::holds_alternative<Rebalance>(command.change) ||
                            std::holds_alternative<StartMove>(command.change);
  return !is_placement || HasAutomaticPlacement(level);
}

DirectoryResult ApplyDirectoryCommand(const DirectoryCommand& command, uint32_t shards,
                                      Directory& directory) {
  if (command.if_version != 0 && command.if_version != directory.version) {
    return {DirectoryOutcome::kVersionMismatch, ReplicaId{}, directory.version};
  }
  if (!IsKnownAtLevel(command, directory.level))
    return {DirectoryOutcome::kLevelTooLow, ReplicaId{}, directory.version};
  Change change(command, shards, directory);
  DirectoryOutcome outcome = std::visit(change, command.change);
  if (change.changed()) ++directory.version;
  return {outcome, change.number(), directory.version};
}

std::string EncodeDirectoryCommand(const DirectoryCommand& command) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kVersion);
  out.Bytes(command.request);
  out.Varint(command.if_version);
  std::visit(Writer{out}, command.change);
  return bytes;
}

absl::StatusOr<DirectoryCommand> DecodeDirectoryCommand(std::string_view bytes) {
  ByteReader in(bytes);
  DirectoryCommand command;
  if (in.U8() != kVersion) return absl::InvalidArgumentError("not a directory command of a known version");
  command.request = ReadText(in);
  if (command.request.empty() || command.request.size() > limits::kIdBytesMax) in.Fail();
  command.if_version = in.Varint();
  uint8_t kind = in.U8();
  if (kind < 1 || kind > 15) return absl::InvalidArgumentError("not a directory command of a known kind");
  switch (static_cast<Kind>(kind)) {
    case Kind::kAdd:  // braces are read from the left
      command.change = AddNode{ReadText(in), ReadText(in), ReadText(in), ReadText(in)};
      break;
    case Kind::kReplace:
      command.change = ReplaceNode{ReadText(in), ReadText(in), ReadText(in)};
      break;
    case Kind::kSetState:
      command.change = ReadSetState(in);
      break;
    case Kind::kSetAddresses: {
      SetNodeAddresses set;
      for (std::string* field : {&set.name, &set.peer_address, &set.https_address}) *field = ReadText(in);
      command.change = std::move(set);
      break;
    }
    case Kind::kPin: {
      ShardId shard = ReadShard(in);
      command.change = PinShard{shard, ReadText(in)};
      break;
    }
    case Kind::kUnpin: {
      ShardId shard = ReadShard(in);
      command.change = UnpinShard{shard, ReadText(in)};
      break;
    }
    case Kind::kRaiseLevel:
      command.change = ReadRaiseLevel(in);
      break;
    case Kind::kNoteTrustedDisk:
      command.change = NoteTrustedDisk{ReadTrustedDisk(in)};
      break;
    case Kind::kChangeSetting:
      command.change = ReadRecord<SettingChange>(in);
      break;
    case Kind::kUndoChange:
      command.change = ReadRecord<UndoChange>(in);
      break;
    case Kind::kReleaseVerdict:
      command.change = ReadRecord<ReleaseVerdict>(in);
      break;
    case Kind::kNoteDrill:
      command.change = ReadRecord<DrillRecord>(in);
      break;
    case Kind::kSetMachine:
      command.change = SetNodeMachine{ReadText(in), ReadText(in)};
      break;
    case Kind::kRebalance:
      command.change = ReadRebalance(in);
      break;
    case Kind::kStartMove:
      command.change = StartMove{{ReadShard(in), ReplicaId{in.U16()}}};
      break;
  }
  if (!in.AtEnd()) return absl::InvalidArgumentError("malformed directory command");
  return command;
}

std::string_view DirectoryOutcomeText(DirectoryOutcome outcome) {
  switch (outcome) {
    case DirectoryOutcome::kDone:
      return "done";
    case DirectoryOutcome::kVersionMismatch:
      return "the cluster's membership or settings have changed since the version that you specified";
    case DirectoryOutcome::kUnknownNode:
      return "no node has this name";
    case DirectoryOutcome::kNameTaken:
      return "a node with this name already exists, with a different data centre or peer address";
    case DirectoryOutcome::kMalformedField:
      return "a name or an address is malformed";
    case DirectoryOutcome::kLastOfDataCentre:
      return "it is the last active node of its data centre, which would be left without replicas";
    case DirectoryOutcome::kWrongState:
      return "the node must be drained first";
    case DirectoryOutcome::kFull:
      return "the cluster has reached its limit of nodes, data centres or setting values";
    case DirectoryOutcome::kUnknownShard:
      return "no such shard";
    case DirectoryOutcome::kAnotherRelease:
      return "another rollout is in progress: wait for it to finish, or roll it back";
    case DirectoryOutcome::kChangedSince:
      return "the setting was changed again after that version: set the value that you want instead";
    case DirectoryOutcome::kUnknownChange:
      return "none of the last 100 changes has this version";
    case DirectoryOutcome::kLevelTooLow:
      return "settings and drill records need format level 4: finish the upgrade first";
    case DirectoryOutcome::kNotActive:
      return "a shard cannot move to a node that is draining. Nothing was changed. Plan the rebalance again";
  }
  return "";
}

}  // namespace paxledger
