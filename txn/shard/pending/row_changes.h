#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "replication/store/engine.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {

/// The changes to rows of kState that are not on disk yet.
template <class Change>
struct RowChanges {
  std::map<std::string, Change, std::less<>> recent;   // since the last checkpoint began
  std::map<std::string, Change, std::less<>> writing;  // by the checkpoint in progress

  /// Calls `visit(key, change, value)` for each key from `begin` and below `end`, in order, until it returns false. It gets the key's newest
  /// change, or else null and the value of the row `prefix + key`. A read error stops the process.
  template <class Visit>
  void Merge(Engine& engine, const std::string& prefix, std::string_view begin, std::string_view end,
             Visit visit) const {
    if (begin >= end) return;
    const std::unique_ptr<EngineCursor> row =
        engine.Scan(Table::kState, prefix + std::string(begin), prefix + std::string(end));
    auto newer = recent.lower_bound(begin);
    auto older = writing.lower_bound(begin);
    for (;;) {
      if (!row->valid() && !row->status().ok()) StopOnDamage(row->status());
      const std::string_view stored = row->valid() ? row->key().substr(prefix.size()) : end;
      std::string_view key = stored;
      if (older != writing.end() && older->first < key) key = older->first;
      if (newer != recent.end() && newer->first < key) key = newer->first;
      if (key == end) return;
      const Change* change = nullptr;
      if (older != writing.end() && older->first == key) change = &(older++)->second;
      if (newer != recent.end() && newer->first == key) change = &(newer++)->second;
      if (!visit(key, change, change == nullptr ? row->value() : std::string_view())) return;
      if (key == stored) row->Next();
    }
  }
};

}  // namespace paxledger
