#include "txn/shard/pending/key_set.h"

#include "base/bytes.h"

namespace paxledger {

void StoredKeySet::Apply(Change change, std::initializer_list<std::string_view> parts) {
  constexpr size_t kUnusedBytesKept = size_t{64} << 10;
  PackedKeys& keys = changes_.recent;
  size_t size = 0;
  for (const std::string_view part : parts) size += part.size();
  char* const key = keys.bytes.Room(size);
  ByteCursor out(key);
  for (const std::string_view part : parts) out.Raw(part);
  const auto [earlier, is_new] = keys.try_emplace(absl::string_view(key, size), change);
  if (is_new) keys.bytes.Commit(size);
  if (earlier->second == change) return;
  keys.erase(earlier);
  keys.unused_bytes += size;
  if (keys.unused_bytes > kUnusedBytesKept + keys.bytes.size() / 4 * 3) Repack();
}

void StoredKeySet::Repack() {
  PackedKeys packed;
  for (const auto& [key, change] : changes_.recent)
    packed.emplace_hint(packed.end(), ToAbsl(packed.bytes.Keep(ToStd(key))), change);
  changes_.recent = std::move(packed);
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
  changes_.AddRows(budget, [&](absl::string_view key, Change change) {
    std::string row;
    row.reserve(prefix_.size() + key.size());
    row.append(prefix_).append(ToStd(key));
    if (change == Change::kAdd) {
      batch->Add(EngineBatch::Put{Table::kState, std::move(row), {}});
    } else {
      batch->Add(EngineBatch::Delete{Table::kState, std::move(row)});
    }
  });
}

}  // namespace paxledger
