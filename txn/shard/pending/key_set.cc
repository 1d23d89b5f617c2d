#include "txn/shard/pending/key_set.h"

namespace paxledger {

void StoredKeySet::Apply(Change change, std::string key) {
  const auto earlier = changes_.recent.try_emplace(std::move(key), change).first;
  if (earlier->second != change) changes_.recent.erase(earlier);
}

void StoredKeySet::ForEach(std::string_view begin, std::string_view end,
                           absl::FunctionRef<bool(std::string_view)> visit) const {
  changes_.Merge(engine_, prefix_, begin, end,
                 [visit](std::string_view key, const Change* change, std::string_view /*value*/) {
                   return (change != nullptr && *change == Change::kRemove) || visit(key);
                 });
}

std::vector<std::string> StoredKeySet::Suffixes(const std::string& prefix, std::string_view after,
                                                size_t limit) const {
  std::vector<std::string> suffixes;
  ForEach(prefix + std::string(after) + '\0', PrefixEnd(prefix), [&](std::string_view key) {
    if (suffixes.size() < limit) suffixes.emplace_back(key.substr(prefix.size()));
    return suffixes.size() < limit;
  });
  return suffixes;
}

void StoredKeySet::AddRows(size_t* budget, EngineBatch* batch) {
  changes_.AddRows(budget, [&](const std::string& key, Change change) {
    if (change == Change::kAdd) {
      batch->Add(EngineBatch::Put{Table::kState, prefix_ + key, {}});
    } else {
      batch->Add(EngineBatch::Delete{Table::kState, prefix_ + key});
    }
  });
}

}  // namespace paxledger
