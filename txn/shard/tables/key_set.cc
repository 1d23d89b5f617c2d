#include "txn/shard/tables/key_set.h"

#include <iterator>
#include <memory>

#include "base/check.h"

namespace paxledger {

bool StoredKeySet::Survives(std::string_view key) const {
  for (const Changes* changes : {&changed_, &writing_}) {
    if (const auto found = changes->find(key); found != changes->end()) return found->second;
  }
  return true;
}

std::set<std::string> StoredKeySet::Scan(std::string_view begin, std::string_view end, size_t limit) const {
  std::set<std::string> keys;
  size_t taken = 0;
  const auto take = [&](std::string_view key) {
    if (!Survives(key)) return true;
    keys.emplace(key);
    return ++taken < limit && key < end;
  };
  for (const Changes* changes : {&changed_, &writing_}) {
    taken = 0;
    for (auto at = changes->lower_bound(begin); at != changes->end() && take(at->first);) ++at;
  }
  const std::unique_ptr<EngineCursor> rows =
      engine_.Scan(Table::kState, prefix_ + std::string(begin), PrefixEnd(prefix_));
  for (taken = 0; rows->valid() && take(rows->key().substr(prefix_.size()));) rows->Next();
  if (!rows->status().ok()) StopOnDamage(rows->status());
  while (keys.size() > limit || (keys.size() > 1 && *std::prev(keys.end(), 2) >= end))
    keys.erase(std::prev(keys.end()));
  return keys;
}

void StoredKeySet::AppendRows(EngineBatch* batch) {
  Check(writing_.empty(), "one checkpoint at a time");
  writing_.swap(changed_);
  for (const auto& [key, there] : writing_) {
    if (there) {
      batch->Add(EngineBatch::Put{Table::kState, prefix_ + key, {}});
    } else {
      batch->Add(EngineBatch::Delete{Table::kState, prefix_ + key});
    }
  }
}

}  // namespace paxledger
