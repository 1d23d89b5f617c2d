#include "replication/store/batch_file.h"

#include <algorithm>
#include <string_view>
#include <variant>
#include <vector>

#include "base/bulk/key_order.h"

namespace paxledger {
namespace {

Table TableOf(const EngineBatch::Change& change) {
  return std::visit([](const auto& any) { return any.table; }, change);
}

/// A null value deletes its key.
rocksdb::Status AddSorted(const std::vector<std::string_view>& keys,
                          const std::vector<std::string_view>& values, rocksdb::SstFileWriter& file) {
  constexpr size_t kAhead = 4;
  const std::vector<uint32_t> order = KeyOrder(keys);
  for (size_t i = 0; i < order.size(); ++i) {
    if (i + 2 * kAhead < order.size()) {
      for (const auto* parts : {&keys, &values}) {
        __builtin_prefetch(&(*parts)[order[i + 2 * kAhead]]);
        __builtin_prefetch((*parts)[order[i + kAhead]].data());
      }
    }
    const std::string_view key = keys[order[i]];
    if (i + 1 < order.size() && keys[order[i + 1]] == key) continue;
    const std::string_view value = values[order[i]];
    rocksdb::Status added = value.data() == nullptr ? file.Delete(key) : file.Put(key, value);
    if (!added.ok()) return added;
  }
  return rocksdb::Status::OK();
}

}  // namespace

bool ChangesTable(const EngineBatch& batch, Table table) {
  return std::ranges::find(batch.changes(), table, TableOf) != batch.changes().end();
}

rocksdb::Status AddChanges(const EngineBatch& batch, Table table, rocksdb::SstFileWriter& file) {
  std::vector<std::string_view> keys;
  std::vector<std::string_view> values;
  for (const EngineBatch::Change& change : batch.changes()) {
    if (TableOf(change) != table) continue;
    if (const auto* range = std::get_if<EngineBatch::DeleteRange>(&change)) {
      if (rocksdb::Status added = file.DeleteRange(range->begin, range->end); !added.ok()) return added;
    } else if (const auto* put = std::get_if<EngineBatch::Put>(&change)) {
      keys.emplace_back(put->key);
      values.emplace_back(put->value);
    } else {
      keys.emplace_back(std::get<EngineBatch::Delete>(change).key);
      values.emplace_back();
    }
  }
  return AddSorted(keys, values, file);
}

}  // namespace paxledger
