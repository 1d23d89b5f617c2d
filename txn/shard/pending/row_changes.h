#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/check.h"
#include "replication/store/engine.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {

/// The changes to rows of kState that are not on disk yet.
template <class Change, class Map = std::map<std::string, Change, std::less<>>>
struct RowChanges {
  Map recent;   // since the last checkpoint began
  Map writing;  // by the checkpoint in progress
  typename Map::const_iterator next_row{};
  size_t rows_left = 0;

  static std::string_view KeyAt(typename Map::const_iterator at) {
    return {at->first.data(), at->first.size()};
  }

  /// A checkpoint begins. Its changes stay in memory until `RowsWritten`.
  void BeginRows() {
    Check(writing.empty(), "one checkpoint at a time");
    std::swap(writing, recent);
    next_row = writing.begin();
    rows_left = writing.size();
  }
  /// Calls `add(key, change)` for the checkpoint's next changes, and takes each off `budget`. If some budget is left, all were added.
  template <class Add>
  void AddRows(size_t* budget, Add add) {
    for (; rows_left > 0 && *budget > 0; --rows_left, --*budget, ++next_row)
      add(next_row->first, next_row->second);
  }
  void RowsWritten(Engine& engine) {
    constexpr size_t kFreedPerTurn = 1000;
    Check(rows_left == 0, "a checkpoint has all its rows");
    // Freed in the queue of the next checkpoint, so they cannot pile up. `Offload` can wait for as long as compactions are behind.
    if (writing.size() > kFreedPerTurn) {
      engine.IngestPacked(
          Table::kState, [freed = std::exchange(writing, {})] { return PackedPieces(); },
          [](const absl::Status&) {});
    }
    writing = {};
  }

  /// Calls `visit(key, change, value)` for each key from `begin` and below `end`, in order, until it returns false. It gets the key's newest
  /// change, or else null and the value of the row `prefix + key`. A read error stops the process.
  template <class Visit>
  void Merge(Engine& engine, const std::string& prefix, std::string_view begin, std::string_view end,
             Visit visit) const {
    if (begin >= end) return;
    const std::unique_ptr<EngineCursor> row =
        engine.Scan(Table::kState, prefix + std::string(begin), prefix + std::string(end));
    const typename Map::key_type first(begin.data(), begin.size());
    auto newer = recent.lower_bound(first);
    auto older = writing.lower_bound(first);
    for (;;) {
      if (!row->valid() && !row->status().ok()) StopOnDamage(row->status());
      const std::string_view stored = row->valid() ? row->key().substr(prefix.size()) : end;
      std::string_view key = stored;
      if (older != writing.end() && KeyAt(older) < key) key = KeyAt(older);
      if (newer != recent.end() && KeyAt(newer) < key) key = KeyAt(newer);
      if (key == end) return;
      const Change* change = nullptr;
      if (older != writing.end() && KeyAt(older) == key) change = &(older++)->second;
      if (newer != recent.end() && KeyAt(newer) == key) change = &(newer++)->second;
      if (!visit(key, change, change == nullptr ? row->value() : std::string_view())) return;
      if (key == stored) row->Next();
    }
  }
};

}  // namespace paxledger
