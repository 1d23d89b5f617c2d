// Cluster settings are part of the directory, which a restored cluster does not inherit (ADR 0023). So each value is also copied to an
// access row, which a backup contains. A restored cluster finds rows that an earlier cluster wrote, and applies them.
// Format: docs/internals/formats.md#access-rows
#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/v1/common/ask_service.h"
#include "api/v1/webhooks/webhook_rows.h"
#include "base/json/json_fields.h"
#include "base/json/json_member.h"
#include "base/level.h"
#include "base/log.h"
#include "base/text/fields.h"
#include "cluster/rollout/release_plan.h"
#include "cluster/settings.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

constexpr char kSettingRows[] = "setting:";
constexpr int64_t kSavesApartUs = 250'000;

struct SavedSetting {
  SettingKey key;
  std::string value{};     // empty: it was reset
  uint64_t era = 0;        // of the cluster that wrote the row
  uint64_t directory = 0;  // the version of that cluster's directory
  uint64_t row_version = 0;
};

/// A cordon and the state of an upgrade describe machines, which a restore replaces.
bool SurvivesRestore(const SettingKey& key) { return key.name != kRestOfNode && key.name != kProgramOfNode; }

std::string RowIdOfSetting(const SettingKey& key) {
  return HashedRowId(kSettingRows,
                     absl::StrCat(key.name, " ", key.ledger, " ", key.data_centre, " ", key.node));
}

std::optional<SavedSetting> DecodeSavedSetting(const AccessRow& row) {
  JsonDocument document;
  if (!document.Parse(row.json).ok()) return std::nullopt;
  const auto text = [&document](std::string_view name) {
    const std::optional<JsonValue> member = FindMember(document.root(), name);
    return member.has_value() ? std::string(member->text()) : std::string();
  };
  return SavedSetting{{text("name"), text("ledger"), text("data_centre"), text("node")},
                      text("value"),
                      ParseUint64(text("era")).value_or(0),
                      ParseUint64(text("directory")).value_or(0),
                      row.version};
}

/// False if it has to be tried again.
Task<bool> WriteSavedSetting(ApiContext& context, const SavedSetting& saved, Deadline deadline) {
  AccessRow row{RowIdOfSetting(saved.key), saved.row_version};
  JsonFields(&row.json)
      .Text("name", saved.key.name)
      .Text("ledger", saved.key.ledger)
      .Text("data_centre", saved.key.data_centre)
      .Text("node", saved.key.node)
      .Text("value", saved.value)
      .Number("era", saved.era)
      .Number("directory", saved.directory);
  const absl::StatusOr<bool> written = co_await WriteAccessRow(context, std::move(row), deadline);
  co_return written.value_or(false);
}

/// Applies a value of an earlier cluster, and updates `saved` to the result. False if it has to be tried again.
Task<bool> RestoreSetting(ApiContext& context, const Directory& directory, SavedSetting* saved,
                          Deadline deadline) {
  const SettingWish wish{.key = saved->key,
                         .value = saved->value,
                         .by = {context.clock.WallMicros(), "restore", "restored from the backup"},
                         .at_once = true};
  absl::StatusOr<SettingChange> change = PlanChange(wish, directory);
  std::string failure(change.status().message());
  if (change.ok()) {
    // All nodes use the same request id, so the change is made once.
    DirectoryCommand command{.request = RowIdOfSetting(saved->key), .change = *std::move(change)};
    const absl::StatusOr<DirectoryResult> result =
        co_await Ask(context, &LedgerService::ChangeCluster, std::move(command), deadline);
    if (!result.ok()) co_return false;
    saved->directory = result->version;
    if (result->outcome == DirectoryOutcome::kDone) co_return true;
    failure = DirectoryOutcomeText(result->outcome);
  }
  Log(LogLevel::kWarn, "restore", "a setting of the backup does not fit this cluster, and was not restored")
      .With("setting", saved->key.name)
      .With("value", std::exchange(saved->value, ""))
      .With("why", failure);
  co_return true;
}

/// Brings one row and the directory into agreement. False if it has to be tried again.
Task<bool> SyncSetting(ApiContext& context, const Directory& directory, SavedSetting saved) {
  const Deadline deadline{context.clock.MonotonicMicros() + limits::kRequestTimeoutDefaultUs};
  const std::string_view in_force = directory.settings.ValueOf(saved.key);
  const bool inherited = std::exchange(saved.era, context.origin.era) != context.origin.era;
  if (inherited ? saved.value.empty() && in_force.empty()
                : saved.value == in_force || saved.directory >= directory.version)
    co_return true;
  saved.directory = directory.version;
  const bool changed_here =
      !in_force.empty() || std::ranges::count(directory.settings.changes, saved.key, &SettingChange::key) > 0;
  if (inherited && !changed_here) {
    const bool restored = co_await RestoreSetting(context, directory, &saved, deadline);
    if (!restored) co_return false;
  } else {
    saved.value = in_force;
  }
  const bool written = co_await WriteSavedSetting(context, saved, deadline);
  co_return written;
}

}  // namespace

Task<int64_t> SaveSettings(ApiContext& context) {
  const std::shared_ptr<const FleetView> fleet = context.service.fleet();
  if (fleet == nullptr || fleet->directory.level < kLevelOfAccess || context.origin.drill ||
      context.saved_settings == fleet->directory.version)
    co_return kSavesApartUs;
  const Directory& directory = fleet->directory;
  if (context.origin.cuts.empty() && directory.settings.changes.empty()) co_return kSavesApartUs;
  const absl::StatusOr<std::vector<AccessRow>> rows = co_await ListAllRows(
      context, kSettingRows, Deadline{context.clock.MonotonicMicros() + limits::kRequestTimeoutDefaultUs});
  if (!rows.ok()) co_return kSavesApartUs;
  std::map<SettingKey, SavedSetting> all;
  for (const AccessRow& row : *rows) {
    if (const std::optional<SavedSetting> saved = DecodeSavedSetting(row)) all.emplace(saved->key, *saved);
  }
  for (const SettingValue& value : directory.settings.values) {
    if (SurvivesRestore(value.key))
      all.emplace(value.key, SavedSetting{.key = value.key, .era = context.origin.era});
  }
  for (const auto& [key, saved] : all) {
    const bool synced = co_await SyncSetting(context, directory, saved);
    if (!synced) co_return kSavesApartUs;
  }
  context.saved_settings = directory.version;
  co_return kSavesApartUs;
}

}  // namespace paxledger
