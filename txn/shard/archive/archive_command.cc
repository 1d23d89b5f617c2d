#include "txn/shard/archive/archive_command.h"

#include <utility>

#include "ledger/encoding.h"
#include "txn/shard/command_view.h"

namespace paxledger {
namespace {

constexpr uint8_t kArchiveCommandVersion = 1;
constexpr uint8_t kSegmentKind = 1;
constexpr uint8_t kLineSumsKind = 2;
constexpr size_t kClusterIdBytesMax = 255;

void WriteSegment(ByteWriter& out, const SegmentRecord& segment) {
  out.Bytes(segment.cluster_id);
  out.U16(segment.writer.value);
  out.Varint(segment.after.value);
  out.Varint(segment.through.value);
  out.Raw(segment.chain.view());
  out.Varint(static_cast<uint64_t>(segment.until.value));
  out.Varint(segment.transfers);
  out.Varint(segment.events_from.value);
  out.Varint(segment.bytes);
  out.Varint(segment.index_bytes);
  out.Raw(segment.name.view());
  out.Raw(segment.replaces.view());
}

SegmentRecord ReadSegment(ByteReader& in) {
  SegmentRecord segment;
  segment.cluster_id = in.Bytes();
  segment.writer = ReplicaId{in.U16()};
  segment.after = LogIndex{in.Varint()};
  segment.through = LogIndex{in.Varint()};
  segment.chain = Digest::FromRaw(in.Raw(sizeof(Digest)));
  segment.until = LogTime{ReadTime(in)};
  segment.transfers = in.Varint();
  segment.events_from = LogIndex{in.Varint()};
  segment.bytes = in.Varint();
  segment.index_bytes = in.Varint();
  segment.name = Digest::FromRaw(in.Raw(sizeof(Digest)));
  segment.replaces = Digest::FromRaw(in.Raw(sizeof(Digest)));
  if (segment.cluster_id.size() > kClusterIdBytesMax || segment.after >= segment.through ||
      segment.index_bytes > segment.bytes || segment.bytes > kSegmentBytesMax)
    in.Fail();
  return segment;
}

std::vector<LineSum> ReadLineSums(ByteReader& in) {
  const uint64_t count = in.Varint();
  if (count > kLineSumsPerCommandMax) in.Fail();
  std::vector<LineSum> sums;
  while (in.ok() && sums.size() < count) sums.push_back(ReadLineSum(in));
  return sums;
}

}  // namespace

void WriteLineSum(ByteWriter& out, const LineSum& sum) {
  out.Varint(sum.range.entry.value);
  out.U32(sum.range.slot);
  out.I64(sum.range.since.value);
  WriteAmount(out, sum.debits);
  WriteAmount(out, sum.credits);
}

LineSum ReadLineSum(ByteReader& in) {
  return {{LogIndex{in.Varint()}, in.U32(), LogTime{in.I64()}}, ReadAmount(in), ReadAmount(in)};
}

std::string EncodeArchiveCommand(const ArchiveCommand& command) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kArchiveCommandVersion);
  if (const auto* segment = std::get_if<SegmentRecord>(&command)) {
    out.U8(kSegmentKind);
    WriteSegment(out, *segment);
    return bytes;
  }
  const auto& sums = std::get<std::vector<LineSum>>(command);
  out.U8(kLineSumsKind);
  out.Varint(sums.size());
  for (const LineSum& sum : sums) WriteLineSum(out, sum);
  return bytes;
}

std::optional<ArchiveCommand> DecodeArchiveCommand(std::string_view bytes) {
  ByteReader in(bytes);
  if (in.U8() != kArchiveCommandVersion) return std::nullopt;
  const uint8_t kind = in.U8();
  if (kind != kSegmentKind && kind != kLineSumsKind) return std::nullopt;
  ArchiveCommand command =
      kind == kSegmentKind ? ArchiveCommand(ReadSegment(in)) : ArchiveCommand(ReadLineSums(in));
  if (!in.AtEnd()) return std::nullopt;
  return command;
}

std::optional<SegmentRecord> DecodeSegmentRecord(std::string_view bytes) {
  std::optional<ArchiveCommand> command = DecodeArchiveCommand(bytes);
  if (!command.has_value() || !std::holds_alternative<SegmentRecord>(*command)) return std::nullopt;
  return std::get<SegmentRecord>(*std::move(command));
}

}  // namespace paxledger
