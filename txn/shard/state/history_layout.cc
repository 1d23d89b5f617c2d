#include "txn/shard/state/history_layout.h"

#include <utility>

#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

constexpr char kLeafLevel = 0;

std::string RangePrefix(std::string_view key_of_shard, TableRow kind) {
  std::string prefix = TableRowKey(ShardId{ReadBigEndian32(key_of_shard)}, kind);
  if (kind == TableRow::kTile) prefix.push_back(kLeafLevel);
  return prefix;
}

}  // namespace

Conversion Conversion::After(ShardId shard, LogIndex base) {
  return {base, base == LogIndex{} ? std::string() : TableRowKey(shard, TableRow::kId)};
}

bool Conversion::has_ids() const { return !done() && KindOfRow(next) == TableRow::kId; }

EngineBatch::DeleteRange Conversion::range() const {
  const std::string prefix = RangePrefix(next, KindOfRow(next));
  return {Table::kTables, prefix, PrefixEnd(prefix)};
}

void Conversion::Advance(std::string key) {
  if (key.empty() && KindOfRow(next) != TableRow::kTile)
    key = RangePrefix(next, has_ids() ? TableRow::kEntry : TableRow::kTile);
  next = std::move(key);
}

void HistoryLayout::Write(ByteWriter& out) const {
  out.U64(ids.seed);
  out.Varint(ids.blocks);
  out.Varint(ids.next_run);
  out.U64(ids.runs_checksum);
  out.Varint(conversion.base.value);
  out.Bytes(conversion.next);
}

HistoryLayout HistoryLayout::Read(ByteReader& in) {
  HistoryLayout layout{{in.U64(), in.Varint(), in.Varint(), in.U64()},
                       {LogIndex{in.Varint()}, std::string(in.Bytes())}};
  if (!layout.conversion.done() && layout.conversion.next.size() < kRowPrefixBytes) in.Fail();
  return layout;
}

absl::StatusOr<std::optional<std::string>> ReadHistoryRow(EngineReader& engine, std::string_view key) {
  absl::StatusOr<std::optional<std::string>> row = engine.Get(Table::kHistory, key);
  if (!row.ok() || row->has_value()) return row;
  return engine.Get(Table::kTables, key);
}

}  // namespace paxledger
