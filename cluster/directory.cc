#include "cluster/directory.h"

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

#include "absl/status/status.h"
#include "absl/strings/ascii.h"
#include "base/bytes.h"
#include "base/level.h"
#include "base/limits.h"
#include "cluster/limits.h"
#include "replication/core/limits.h"

namespace paxledger {
namespace {

constexpr uint8_t kVersion = 1;
constexpr uint8_t kVersionWithLevel = 2;
constexpr uint8_t kVersionWithPlacement = 3;
constexpr size_t kAddressBytesMax = 255;
constexpr size_t kPinsMax = limits::kShardsMax * limits::kReplicasMax;

bool IsAddressOrNone(std::string_view address) {
  return address.empty() || (address.size() <= kAddressBytesMax && IsHostPort(address));
}

bool NeedsPlacementVersion(const Directory& directory) {
  return !directory.automatic_pins.empty() || !directory.queued_moves.empty() ||
         std::ranges::any_of(directory.nodes, [](const NodeEntry& node) { return !node.machine.empty(); });
}

void WritePlacement(const Directory& directory, ByteWriter& out) {
  for (const NodeEntry& node : directory.nodes) out.Bytes(node.machine);
  out.Varint(directory.automatic_pins.size());
  for (const std::vector<ReplicaId>& nodes : directory.automatic_pins) {
    out.Varint(nodes.size());
    for (const ReplicaId node : nodes) out.Varint(node.value);
  }
  out.Varint(directory.queued_moves.size());
  for (const QueuedMove& move : directory.queued_moves) {
    out.Varint(move.shard.value);
    out.Varint(move.to.value);
  }
}

void ReadPlacement(ByteReader& in, Directory& directory) {
  const auto read_up_to = [&in](uint64_t most) -> uint64_t {
    const uint64_t number = in.Varint();
    if (number > most) in.Fail();
    return in.ok() ? number : 0;
  };
  const auto read_node = [&] {
    const ReplicaId node{static_cast<uint16_t>(read_up_to(directory.next_number - 1))};
    if (node == ReplicaId{}) in.Fail();
    return node;
  };
  for (NodeEntry& node : directory.nodes) {
    node.machine = in.Bytes();
    if (!IsMachineLabel(node.machine)) in.Fail();
  }
  directory.automatic_pins.resize(read_up_to(limits::kShardsMax));
  for (std::vector<ReplicaId>& nodes : directory.automatic_pins) {
    nodes.resize(read_up_to(limits::kReplicasMax));
    std::ranges::generate(nodes, read_node);
    if (std::ranges::adjacent_find(nodes, std::greater_equal()) != nodes.end()) in.Fail();
  }
  std::vector<QueuedMove>& moves = directory.queued_moves;
  moves.resize(read_up_to(kPinsMax));
  for (QueuedMove& move : moves) {
    move.shard = ShardId{static_cast<uint32_t>(read_up_to(limits::kShardsMax))};
    move.to = read_node();
    if (move.shard.value >= directory.automatic_pins.size()) in.Fail();
  }
  if (std::ranges::adjacent_find(moves, std::greater_equal()) != moves.end()) in.Fail();
  if (!HasAutomaticPlacement(directory.level) || !NeedsPlacementVersion(directory)) in.Fail();
}

/// Whether `directory` is one that commands can make.
bool IsSound(const Directory& directory) {
  std::set<std::string_view> names;
  for (size_t i = 0; i < directory.nodes.size(); ++i) {
    const NodeEntry& node = directory.nodes[i];
    if (node.number == ReplicaId{} || node.number.value >= directory.next_number) return false;
    if (i > 0 && !(directory.nodes[i - 1].number < node.number)) return false;
    if (!IsNodeName(node.name) || !IsNodeName(node.data_centre)) return false;
    if (!IsAddressOrNone(node.peer_address) || !IsAddressOrNone(node.https_address)) return false;
    if (node.request.size() > limits::kIdBytesMax) return false;
    if (node.state != NodeState::kGone && !names.insert(node.name).second) return false;
  }
  for (const TrustedDisk& disk : directory.trusted_disks) {
    if (!IsNodeName(disk.node)) return false;
  }
  for (size_t i = 0; i < directory.pins.size(); ++i) {
    const Pin& pin = directory.pins[i];
    if (pin.shard.value >= limits::kShardsMax || !names.contains(pin.node)) return false;
    if (i == 0) continue;
    const Pin& before = directory.pins[i - 1];
    if (std::pair(before.shard, before.node) >= std::pair(pin.shard, pin.node)) return false;
  }
  return true;
}

}  // namespace

bool ShareMachine(const NodeEntry& a, const NodeEntry& b) {
  return a.name == b.name || (!a.machine.empty() && a.machine == b.machine && a.data_centre == b.data_centre);
}

bool IsMachineLabel(std::string_view label) {
  return label.size() <= kAddressBytesMax && std::ranges::all_of(label, [](char c) {
           return absl::ascii_isgraph(static_cast<unsigned char>(c));
         });
}

const NodeEntry* Directory::Find(ReplicaId number) const {
  auto at = std::lower_bound(nodes.begin(), nodes.end(), number,
                             [](const NodeEntry& node, ReplicaId wanted) { return node.number < wanted; });
  return at != nodes.end() && at->number == number ? &*at : nullptr;
}

const NodeEntry* Directory::FindName(std::string_view name) const {
  for (const NodeEntry& node : nodes) {
    if (node.state != NodeState::kGone && node.name == name) return &node;
  }
  return nullptr;
}

bool Directory::IsGone(ReplicaId number) const {
  if (number == ReplicaId{} || number.value >= next_number) return false;
  const NodeEntry* node = Find(number);
  return node == nullptr || node->state == NodeState::kGone;
}

void WriteTrustedDisk(const TrustedDisk& disk, ByteWriter& out) {
  out.Bytes(disk.node);
  out.U16(disk.number.value);
  out.Varint(disk.write);
  out.I64(disk.at_us);
}

TrustedDisk ReadTrustedDisk(ByteReader& in) {
  TrustedDisk disk;
  disk.node = in.Bytes();
  disk.number = ReplicaId{in.U16()};
  disk.write = in.Varint();
  disk.at_us = in.I64();
  return disk;
}

std::string EncodeDirectory(const Directory& directory) {
  std::string bytes;
  ByteWriter out(&bytes);
  const bool placed = NeedsPlacementVersion(directory);
  out.U8(placed ? kVersionWithPlacement : directory.level > 1 ? kVersionWithLevel : kVersion);
  out.Varint(directory.version);
  out.Varint(directory.next_number);
  out.Varint(directory.nodes.size());
  for (const NodeEntry& node : directory.nodes) {
    out.U16(node.number.value);
    out.U8(static_cast<uint8_t>(node.state));
    out.Bytes(node.name);
    out.Bytes(node.data_centre);
    out.Bytes(node.peer_address);
    out.Bytes(node.https_address);
    out.Bytes(node.request);
  }
  out.Varint(directory.pins.size());
  for (const Pin& pin : directory.pins) {
    out.Varint(pin.shard.value);
    out.Bytes(pin.node);
  }
  if (directory.level == 1) return bytes;
  out.Varint(directory.level);
  out.Varint(directory.trusted_disks.size());
  for (const TrustedDisk& disk : directory.trusted_disks) WriteTrustedDisk(disk, out);
  if (placed) WritePlacement(directory, out);
  if (directory.settings == SettingLog{} && directory.drills.empty()) return bytes;
  WriteRecord(directory.settings, out);
  out.Varint(directory.drills.size());
  for (const DrillRecord& drill : directory.drills) WriteRecord(drill, out);
  return bytes;
}

absl::StatusOr<Directory> DecodeDirectory(std::string_view bytes) {
  ByteReader in(bytes);
  Directory directory;
  const uint8_t version = in.U8();
  if (version < kVersion || version > kVersionWithPlacement)
    return absl::InvalidArgumentError("not a directory of a known version");
  directory.version = in.Varint();
  uint64_t next_number = in.Varint();
  uint64_t nodes = in.Varint();
  if (next_number == 0 || next_number > uint64_t{UINT16_MAX} + 1 ||
      nodes > limits::kNodesMax + limits::kNodesGoneKept) {
    in.Fail();
  }
  directory.next_number = static_cast<uint32_t>(next_number);
  for (uint64_t i = 0; i < nodes && in.ok(); ++i) {
    NodeEntry node;
    node.number = ReplicaId{in.U16()};
    uint8_t state = in.U8();
    if (state < 1 || state > 3) {
      in.Fail();
      break;
    }
    node.state = static_cast<NodeState>(state);
    node.name = in.Bytes();
    node.data_centre = in.Bytes();
    node.peer_address = in.Bytes();
    node.https_address = in.Bytes();
    node.request = in.Bytes();
    directory.nodes.push_back(std::move(node));
  }
  uint64_t pins = in.Varint();
  if (pins > kPinsMax) in.Fail();
  for (uint64_t i = 0; i < pins && in.ok(); ++i) {
    uint64_t shard = in.Varint();
    if (shard >= limits::kShardsMax) in.Fail();
    directory.pins.push_back(Pin{ShardId{static_cast<uint32_t>(shard)}, std::string(in.Bytes())});
  }
  if (version >= kVersionWithLevel) {
    const uint64_t level = in.Varint();
    if (level < 2 || level > UINT32_MAX) in.Fail();  // one directory has one encoding
    directory.level = static_cast<uint32_t>(level);
    const uint64_t disks = in.Varint();
    if (disks > limits::kTrustedDisksKept) in.Fail();
    for (uint64_t i = 0; i < disks && in.ok(); ++i) directory.trusted_disks.push_back(ReadTrustedDisk(in));
  }
  if (version == kVersionWithPlacement) ReadPlacement(in, directory);
  if (IsActive(Feature::kSettings, directory.level) && in.remaining() > 0) {
    directory.settings = ReadRecord<SettingLog>(in);
    const uint64_t drills = in.Varint();
    if (drills > limits::kDrillsKept || (drills == 0 && directory.settings == SettingLog{})) in.Fail();
    for (uint64_t i = 0; i < drills && in.ok(); ++i) directory.drills.push_back(ReadRecord<DrillRecord>(in));
  }
  if (!in.AtEnd() || !IsSound(directory)) return absl::InvalidArgumentError("malformed directory");
  return directory;
}

bool IsHostPort(std::string_view address) {
  size_t colon = address.rfind(':');
  if (colon == std::string_view::npos || colon == 0) return false;
  for (char c : address.substr(0, colon)) {
    if (!absl::ascii_isgraph(static_cast<unsigned char>(c))) return false;
  }
  std::string_view port = address.substr(colon + 1);
  if (port.empty() || port.size() > 5) return false;
  uint32_t number = 0;
  for (char c : port) {
    if (!absl::ascii_isdigit(static_cast<unsigned char>(c))) return false;
    number = number * 10 + static_cast<uint32_t>(c - '0');
  }
  return number > 0 && number <= 65535;
}

std::string_view NodeStateName(NodeState state) {
  switch (state) {
    case NodeState::kActive:
      return "active";
    case NodeState::kDraining:
      return "draining";
    case NodeState::kGone:
      return "gone";
  }
  return "";
}

}  // namespace paxledger
