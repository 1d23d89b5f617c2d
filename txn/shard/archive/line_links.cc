#include "txn/shard/archive/line_links.h"

#include <string>
#include <utility>

#include "base/level.h"
#include "txn/shard/state/entry_row.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {

namespace {

std::string LinksKey(ShardId shard, uint64_t last) {
  std::string key = StateRowKey(shard, StateRow::kLineLinks, {});
  AppendBigEndian64(&key, last);
  return key;
}

/// Of index 0 if the row does not say.
PostingPlace PreviousLine(std::string_view row, PostingPlace place) {
  for (ByteReader in(row); in.ok() && in.remaining() > 0;) {
    const HistoryRow entry{in.Varint(), in.Bytes()};
    if (entry.number != place.index.value) continue;
    ByteReader links(entry.value);
    PostingPlace previous;
    for (uint32_t slot = 0; slot <= place.slot && links.ok(); ++slot)
      previous = {LogIndex{entry.number - links.Varint()}, static_cast<uint32_t>(links.Varint())};
    if (links.ok() && previous.index <= place.index) return previous;
  }
  return {};
}

}  // namespace

EngineBatch MakeLineLinks(ShardId shard, std::span<const HistoryRow> entry_rows, LogIndex through) {
  constexpr size_t kRowBytes = 2048;
  EngineBatch batch;
  batch.Need(LevelOf(Feature::kTenants));
  std::string value;
  for (const HistoryRow& stored : entry_rows) {
    const absl::StatusOr<EntryRow> row = DecodeEntryRow(LogIndex{stored.number}, stored.value);
    if (!row.ok() || row->postings.empty()) continue;
    std::string links;
    ByteWriter out(&links);
    for (const Posting& posting : row->postings) {
      out.Varint(stored.number - posting.previous.index.value);
      out.Varint(posting.previous.slot);
    }
    AppendHistoryRow(&value, {stored.number, links});
    if (value.size() >= kRowBytes && stored.number < through.value)
      batch.Add(EngineBatch::Put{Table::kState, LinksKey(shard, stored.number), std::exchange(value, {})});
  }
  batch.Add(EngineBatch::Put{Table::kState, LinksKey(shard, through.value), std::move(value)});
  return batch;
}

bool HasLineLinks(EngineReader& engine, ShardId shard, LogIndex through) {
  return engine.Get(Table::kState, LinksKey(shard, through.value)).value_or(std::nullopt).has_value();
}

std::vector<LogIndex> FollowLineLinks(EngineReader& engine, ShardId shard, PostingPlace place, size_t lines) {
  std::vector<LogIndex> entries;
  std::unique_ptr<EngineCursor> row;
  for (; lines > 0 && place.index != LogIndex{}; --lines) {
    if (row == nullptr || entries.back() != place.index) {
      entries.push_back(place.index);
      row = engine.Scan(Table::kState, LinksKey(shard, place.index.value), LinksKey(shard, UINT64_MAX));
    }
    place = row->valid() ? PreviousLine(row->value(), place) : PostingPlace{};
  }
  return entries;
}

}  // namespace paxledger
