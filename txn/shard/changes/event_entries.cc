#include "txn/shard/changes/event_entries.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/bytes.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {

EventEntries::EventEntries(ShardId shard, Engine& engine)
    : prefix_(StateRowKey(shard, StateRow::kEventEntries, {})), engine_(engine) {}

void EventEntries::Start(LogIndex applied) {
  if (!is_started()) first_ = Next(applied);
}

void EventEntries::Note(const std::string& ledger, LogIndex index) {
  if (!is_started()) return;
  std::vector<LogIndex>& entries = recent_[ledger];
  if (entries.empty() || entries.back() != index) entries.push_back(index);
}

std::string EventEntries::RowKey(const std::string& ledger, LogIndex last) const {
  std::string key = prefix_ + ledger + '\0';
  AppendBigEndian64(&key, last.value);
  return key;
}

std::optional<LogIndex> EventEntries::Find(const std::string& ledger, LogIndex from) const {
  if (!is_started() || from < first_) return from;
  const std::unique_ptr<EngineCursor> row =
      engine_.Scan(Table::kState, RowKey(ledger, from), RowKey(ledger, LogIndex{UINT64_MAX}));
  if (!row->exhausted()) {
    ByteReader in(row->valid() ? row->value() : "");
    LogIndex entry;
    while (entry < from && in.ok()) entry.value += in.Varint();
    return in.ok() ? entry : from;  // a damaged row skips nothing
  }
  for (const ByLedger* unwritten : {&writing_, &recent_}) {
    const auto entries = unwritten->find(ledger);
    if (entries != unwritten->end() && entries->second.back() >= from)
      return *std::ranges::lower_bound(entries->second, from);
  }
  return std::nullopt;
}

void EventEntries::AppendRows(EngineBatch* batch) {
  constexpr size_t kRowBytes = 512;
  std::string value;
  if (is_started() && !std::exchange(is_first_written_, true)) {
    ByteWriter(&value).Varint(first_.value);
    batch->Add(EngineBatch::Put{Table::kState, prefix_, std::exchange(value, {})});
  }
  writing_ = std::exchange(recent_, {});
  for (const auto& [ledger, entries] : writing_) {
    for (size_t i = 0; i < entries.size(); ++i) {
      ByteWriter(&value).Varint(entries[i].value - (value.empty() ? 0 : entries[i - 1].value));
      if (value.size() >= kRowBytes || i + 1 == entries.size())
        batch->Add(EngineBatch::Put{Table::kState, RowKey(ledger, entries[i]), std::exchange(value, {})});
    }
  }
}

absl::Status EventEntries::Recover() {
  const absl::StatusOr<std::optional<std::string>> read = engine_.Get(Table::kState, prefix_);
  if (!read.ok()) return read.status();
  const std::optional<std::string>& row = *read;
  if (!row.has_value()) return absl::OkStatus();
  ByteReader in(*row);
  first_ = LogIndex{in.Varint()};
  is_first_written_ = true;
  return in.AtEnd() ? absl::OkStatus()
                    : absl::DataLossError("the first entry of the index of events is damaged");
}

}  // namespace paxledger
