#include "replication/core/envelope.h"

#include "base/bytes.h"
#include "base/level.h"
#include "replication/core/limits.h"

namespace paxledger {
namespace {
constexpr uint8_t kVersion = 1;
constexpr uint8_t kNoChange = 0;
constexpr uint8_t kReplicaChange = 1;

void WriteChange(ByteWriter& writer, const MembershipChange& change) {
  writer.U8(change.none() ? kNoChange : kReplicaChange);
  if (change.none()) return;
  writer.U64(change.since.value);
  writer.U16(change.remove.value);
  writer.U16(change.add.value);
}

MembershipChange ReadChange(ByteReader& reader) {
  MembershipChange change;
  uint8_t kind = reader.U8();
  if (kind == kNoChange) return change;
  if (kind != kReplicaChange) reader.Fail();
  change.since = LogIndex{reader.U64()};
  change.remove = ReplicaId{reader.U16()};
  change.add = ReplicaId{reader.U16()};
  if (change.none()) reader.Fail();  // one value has one encoding
  return change;
}

// A level above 1 stands in a first command that does nothing, so that every release can read the envelope.
uint32_t LevelIn(MachineId machine, std::string_view bytes) {
  if (machine != MachineId::kNoop || bytes.empty()) return 1;
  ByteReader reader(bytes);
  const uint64_t level = reader.Varint();
  return reader.AtEnd() && level > 1 && level <= UINT32_MAX ? static_cast<uint32_t>(level) : 1;
}

bool HasAttachment(std::string_view bytes) { return !SplitAttachment(bytes).attachment.empty(); }

void ReadLevelAndWindow(ByteReader reader, EnvelopeHead* head) {
  const uint64_t commands = reader.Varint();
  if (commands == 0 || static_cast<MachineId>(reader.U8()) != MachineId::kNoop) return;
  head->level = LevelIn(MachineId::kNoop, reader.Bytes());
  if (commands == 1 || !IsActive(Feature::kPipeline, head->level)) return;
  if (static_cast<MachineId>(reader.U8()) != MachineId::kNoop) return;
  ByteReader second(reader.Bytes());
  const uint8_t window = second.U8();
  if (second.AtEnd() && window > 1 && window <= limits::kWindowMax) head->window = window;
}

}  // namespace

std::string WithAttachment(std::string_view command, std::string_view attachment) {
  return EncodeCommand(MachineId::kAttachment, attachment) + EncodeCommand(MachineId::kTxn, command);
}

AttachedCommand SplitAttachment(std::string_view bytes) {
  ByteReader reader(bytes);
  if (static_cast<MachineId>(reader.U8()) != MachineId::kAttachment) return {{}, bytes};
  const std::string_view attachment = reader.Bytes();
  if (static_cast<MachineId>(reader.U8()) != MachineId::kTxn) reader.Fail();
  const std::string_view command = reader.Bytes();
  if (!reader.AtEnd() || attachment.empty()) return {{}, bytes};
  return {attachment, command};
}

std::string EncodeCommand(MachineId machine, std::string_view bytes) {
  if (machine == MachineId::kTxn && HasAttachment(bytes)) return std::string(bytes);
  std::string out(1 + ByteCursor::BytesMax(bytes), '\0');
  ByteCursor cursor(out.data());
  cursor.U8(static_cast<uint8_t>(machine));
  cursor.Bytes(bytes);
  out.resize(static_cast<size_t>(cursor.at() - out.data()));
  return out;
}

std::string EncodeEnvelope(Owner owner, int64_t stamp_us, const std::vector<std::string_view>& commands,
                           const MembershipChange& change, uint32_t level) {
  return EncodeEnvelope(EnvelopeHead{owner, stamp_us, change, level}, commands);
}

std::string EncodeEnvelope(const EnvelopeHead& head, const std::vector<std::string_view>& commands) {
  std::string mark;
  size_t count = 0;
  for (const uint32_t number : {head.level, head.window}) {
    if (number <= 1) break;
    std::string bytes;
    ByteWriter(&bytes).Varint(number);
    mark += EncodeCommand(MachineId::kNoop, bytes);
    ++count;
  }
  size_t size = 48;
  for (std::string_view command : commands) {
    size += command.size();
    count += HasAttachment(command) ? 2U : 1U;
  }
  std::string out;
  out.reserve(size);
  ByteWriter writer(&out);
  writer.U8(kVersion);
  writer.U16(head.owner.replica.value);
  writer.U64(head.owner.incarnation.value);
  writer.I64(head.stamp_us);
  WriteChange(writer, head.change);
  writer.Varint(count);
  writer.Raw(mark);
  for (std::string_view command : commands) writer.Raw(command);
  return out;
}

EnvelopeHead PeekEnvelope(std::string_view value) {
  ByteReader reader(value);
  if (reader.U8() != kVersion) return {};
  EnvelopeHead head;
  head.owner.replica = ReplicaId{reader.U16()};
  head.owner.incarnation = Incarnation{reader.U64()};
  head.stamp_us = reader.I64();
  head.change = ReadChange(reader);
  if (!reader.ok()) return {};
  ReadLevelAndWindow(reader, &head);
  return head;
}

absl::StatusOr<Envelope> DecodeEnvelope(std::string_view value) {
  ByteReader reader(value);
  if (reader.U8() != kVersion) return absl::InvalidArgumentError("log value of an unknown version");
  Envelope entry;
  entry.owner.replica = ReplicaId{reader.U16()};
  entry.owner.incarnation = Incarnation{reader.U64()};
  entry.stamp_us = reader.I64();
  entry.change = ReadChange(reader);
  uint64_t count = reader.Varint();
  // Each command takes two bytes at least, so a forged count cannot make us reserve more than the value's own size.
  if (!reader.ok() || count > reader.remaining()) return absl::InvalidArgumentError("log value is cut short");
  entry.commands.reserve(count);
  size_t previous = 0;  // where the command before this one begins
  for (uint64_t i = 0; i < count; ++i) {
    const size_t begin = value.size() - reader.remaining();
    Command command;
    command.machine = static_cast<MachineId>(reader.U8());
    command.bytes = reader.Bytes();
    if (i > 0 && entry.commands.back().machine == MachineId::kAttachment) {
      const std::string_view both = value.substr(previous, value.size() - reader.remaining() - previous);
      if (HasAttachment(both)) command.bytes = both;
    }
    entry.commands.push_back(command);
    previous = begin;
  }
  if (!reader.AtEnd()) return absl::InvalidArgumentError("log value is malformed");
  if (!entry.commands.empty())
    entry.level = LevelIn(entry.commands.front().machine, entry.commands.front().bytes);
  return entry;
}

}  // namespace paxledger
