#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "cluster/directory.h"
#include "services/runtime/books_origin.h"
#include "services/runtime/worker.h"
#include "services/system_tables/system_table.h"

namespace paxledger {

struct SavedSetting {
  SettingKey key;
  std::string value{};     // empty: it was reset
  uint64_t era = 0;        // of the cluster that wrote the row
  uint64_t directory = 0;  // the version of that cluster's directory
};

/// The id of the system row that has a copy of the setting.
std::string RowIdOfSetting(const SettingKey& key);
/// nullopt: the row is not JSON.
std::optional<SavedSetting> DecodeSavedSetting(std::string_view json);

/// Cluster settings are part of the directory, which a restored cluster does not inherit (ADR 0023). So this worker copies each value to a
/// system row, which a backup contains. A restored cluster finds the rows that an earlier cluster wrote, and applies them.
/// Format:  docs/internals/formats.md#access-rows
class SettingsSaver : public Worker {
 public:
  SettingsSaver(NodeClient& node, SystemRows& rows, const BooksOrigin& origin);
  Task<int64_t> RunOnce() override;

 private:
  Task<bool> Restore(const Directory& directory, SavedSetting* saved, Deadline deadline);
  Task<bool> Sync(const Directory& directory, SavedSetting saved, uint64_t row_version);

  NodeClient& node_;
  SystemTable<SavedSetting> table_;
  const BooksOrigin& origin_;
  std::optional<uint64_t> saved_version_;  // of the directory
};

}  // namespace paxledger
