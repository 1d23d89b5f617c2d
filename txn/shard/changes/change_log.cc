#include "txn/shard/changes/change_log.h"

#include "txn/shard/limits.h"

namespace paxledger {

void ChangeLog::Names::Note(std::string_view name, LogIndex index) {
  if (const auto found = by_name.find(name); found != by_name.end()) {
    found->second->second = index;
    return newest.splice(newest.begin(), newest, found->second);
  }
  newest.emplace_front(name, index);
  by_name.emplace(newest.front().first, newest.begin());
  if (newest.size() <= limits::kChangesKeptMax) return;
  dropped_until = newest.back().second;
  by_name.erase(newest.back().first);
  newest.pop_back();
}

void ChangeLog::NoteRow(std::string_view id, LogIndex index) {
  tables_[std::string(id.substr(0, id.find(':') + 1))].Note(id, index);
}

std::optional<std::vector<std::string>> ChangeLog::Since(std::string_view table, LogIndex from) const {
  if (from <= unknown_until_) return std::nullopt;
  std::vector<std::string> changed;
  const auto rows = tables_.find(table);
  if (!table.empty() && rows == tables_.end()) return changed;
  const Names& names = table.empty() ? ledgers_ : rows->second;
  if (from <= names.dropped_until) return std::nullopt;
  for (auto at = names.newest.begin(); at != names.newest.end() && at->second >= from; ++at)
    changed.push_back(at->first);
  return changed;
}

}  // namespace paxledger
