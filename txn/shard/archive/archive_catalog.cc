#include "txn/shard/archive/archive_catalog.h"

#include <algorithm>
#include <utility>

#include "base/bytes.h"
#include "base/check.h"
#include "base/level.h"
#include "base/mark.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

constexpr uint8_t kSegmentElement = 6;

std::string EncodeSegmentRow(const ArchiveCatalog::Segment& segment) {
  std::string row;
  ByteWriter out(&row);
  out.Varint(segment.recorded_at.value);
  out.Raw(EncodeArchiveCommand(SegmentRecord(segment)));
  return row;
}

Digest SegmentElement(const MultisetDigest& digest, std::string_view row) {
  return digest.Element(static_cast<char>(kSegmentElement) + std::string(row));
}

std::string EncodePrunedRow(LogIndex through) {
  std::string row;
  ByteWriter out(&row);
  out.U64(through.value);
  out.U64(Checksum64(row));
  return row;
}

absl::Status DamagedCatalog() { return absl::DataLossError("the list of archived segments is damaged"); }

}  // namespace

void ArchiveCatalog::Record(const SegmentRecord& segment, LogIndex index) {
  const size_t position = segments_.size() - SegmentsAfter(segment.after).size();
  if (position == segments_.size()) {
    const bool continues = segment.after == archived_through() && segment.through < index &&
                           segment.transfers >= EndingAt(segment.after).transfers;
    if (!continues || !segment.replaces.none()) return;
    segments_.emplace_back();
  } else {
    const Segment& old = segments_[position];
    const bool same_history = segment.after == old.after && segment.through == old.through &&
                              segment.chain == old.chain && segment.transfers == old.transfers;
    if (!same_history || segment.replaces != old.name) return;
    Mark("archive.segment_replaced");
    digest_.Remove(SegmentElement(digest_, EncodeSegmentRow(old)));
    bytes_ -= old.bytes;
  }
  segments_[position] = {segment, index};
  digest_.Add(SegmentElement(digest_, EncodeSegmentRow(segments_[position])));
  bytes_ += segment.bytes;
  changed_.insert(position);
  if (segment.through <= pruned_through_) events_from_ = std::max(events_from_, segment.events_from);
}

std::span<const ArchiveCatalog::Segment> ArchiveCatalog::SegmentsAfter(LogIndex index) const {
  return {std::ranges::upper_bound(segments_, index, {}, &Segment::through), segments_.end()};
}

SegmentRecord ArchiveCatalog::EndingAt(LogIndex through) const {
  const auto found = std::ranges::lower_bound(segments_, through, {}, &Segment::through);
  return found != segments_.end() && found->through == through ? SegmentRecord(*found) : SegmentRecord{};
}

void ArchiveCatalog::SetPruned(LogIndex through) {
  for (const Segment& segment : SegmentsAfter(pruned_through_)) {
    if (segment.through > through) break;
    events_from_ = std::max(events_from_, segment.events_from);
    pruned_tiles_ = segment.transfers >> kLeafTileBits;
  }
  pruned_through_ = through;
}

void ArchiveCatalog::Prune(LogIndex through, EngineBatch* batch) {
  Check(through >= pruned_through_ && EndingAt(through).through == through,
        "whole segments are pruned, in order");
  SetPruned(through);
  batch->Need(LevelOf(Feature::kArchive));
  batch->Add(
      EngineBatch::Put{Table::kState, StateRowKey(shard_, StateRow::kPruned, {}), EncodePrunedRow(through)});
}

absl::StatusOr<std::shared_ptr<const HistoryBlock>> ArchiveCatalog::BlockOf(const Segment& segment,
                                                                            Series series,
                                                                            uint64_t from) const {
  if (source_ == nullptr) return ArchiveUnavailable("this program does not read the archive");
  return source_->Find(shard_, segment, series, from);
}

absl::StatusOr<std::optional<std::string>> ArchiveCatalog::Find(Series series, uint64_t number) const {
  const auto segment = std::ranges::partition_point(segments_, [&](const Segment& one) {
    return series == Series::kLeafTiles ? one.transfers >> kLeafTileBits <= number
                                        : one.through.value < number;
  });
  if (segment == segments_.end())
    return ArchiveUnavailable("this node has not applied the segment's record yet");
  const absl::StatusOr<std::shared_ptr<const HistoryBlock>> block = BlockOf(*segment, series, number);
  if (!block.ok()) return block.status();
  if (*block == nullptr) return std::optional<std::string>();
  const auto row = (*block)->From(number);
  if (row == (*block)->rows.end() || row->number != number) return std::optional<std::string>();
  return std::optional<std::string>(row->value);
}

absl::StatusOr<std::shared_ptr<const HistoryBlock>> ArchiveCatalog::Seek(Series series, LogIndex from) const {
  for (const Segment& segment : SegmentsAfter(LogIndex{std::max<uint64_t>(from.value, 1) - 1})) {
    if (segment.through > pruned_through_) break;
    absl::StatusOr<std::shared_ptr<const HistoryBlock>> block = BlockOf(segment, series, from.value);
    if (!block.ok() || *block != nullptr) return block;
  }
  return std::shared_ptr<const HistoryBlock>();
}

void ArchiveCatalog::AppendRows(EngineBatch* batch) {
  for (const size_t position : std::exchange(changed_, {})) {
    std::string key = StateRowKey(shard_, StateRow::kSegment, {});
    AppendBigEndian64(&key, segments_[position].through.value);
    batch->Need(LevelOf(Feature::kArchive));
    batch->Add(EngineBatch::Put{Table::kState, std::move(key), EncodeSegmentRow(segments_[position])});
  }
}

absl::Status ArchiveCatalog::Recover(Engine& engine) {
  const std::string begin = StateRowKey(shard_, StateRow::kSegment, {});
  const std::unique_ptr<EngineCursor> rows = engine.Scan(Table::kState, begin, PrefixEnd(begin));
  for (; rows->valid(); rows->Next()) {
    ByteReader in(rows->value());
    const LogIndex recorded_at{in.Varint()};
    const std::optional<SegmentRecord> segment = DecodeSegmentRecord(in.Raw(in.remaining()));
    if (!segment.has_value() || segment->after != archived_through()) return DamagedCatalog();
    segments_.push_back({*segment, recorded_at});
    bytes_ += segment->bytes;
  }
  if (!rows->status().ok() || segments_.empty()) return rows->status();
  const absl::StatusOr<std::optional<std::string>> pruned =
      engine.Get(Table::kState, StateRowKey(shard_, StateRow::kPruned, {}));
  if (!pruned.ok() || !pruned->has_value()) return pruned.status();
  const LogIndex through{ByteReader(**pruned).U64()};
  if (**pruned != EncodePrunedRow(through) || EndingAt(through).through != through) return DamagedCatalog();
  SetPruned(through);
  return absl::OkStatus();
}

void ArchiveCatalog::AddRow(std::string_view value, MultisetDigest* digest) {
  digest->Add(SegmentElement(*digest, value));
}

}  // namespace paxledger
