#include "services/settings/settings_saver.h"

#include <algorithm>
#include <map>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "absl/strings/str_cat.h"
#include "base/json/json_fields.h"
#include "base/json/json_member.h"
#include "base/level.h"
#include "base/log.h"
#include "base/text/fields.h"
#include "cluster/rollout/release_plan.h"
#include "cluster/settings.h"

namespace paxledger {

namespace {

constexpr char kSettingRows[] = "setting:";
constexpr int64_t kSavesApartUs = 250'000;

/// A cordon and the state of an upgrade describe machines, which a restore replaces. Each restore chooses whether it starts paused or closed.
bool SurvivesRestore(const SettingKey& key) {
  return key.name != kRestOfNode && key.name != kProgramOfNode && key.name != kTimersPausedName &&
         key.name != kAccessClosedName;
}

std::string EncodeSavedSetting(const SavedSetting& saved) {
  std::string json;
  JsonFields(&json)
      .Text("name", saved.key.name)
      .Text("ledger", saved.key.ledger)
      .Text("data_centre", saved.key.data_centre)
      .Text("node", saved.key.node)
      .Text("value", saved.value)
      .Number("era", saved.era)
      .Number("directory", saved.directory);
  return json;
}

}  // namespace

std::string RowIdOfSetting(const SettingKey& key) {
  return HashedRowId(kSettingRows,
                     absl::StrCat(key.name, " ", key.ledger, " ", key.data_centre, " ", key.node));
}

std::optional<SavedSetting> DecodeSavedSetting(std::string_view json) {
  JsonDocument document;
  if (!document.Parse(json).ok()) return std::nullopt;
  const auto text = [&](std::string_view name) { return std::string(JsonMemberText(document.root(), name)); };
  return SavedSetting{{text("name"), text("ledger"), text("data_centre"), text("node")},
                      text("value"),
                      ParseUint64(text("era")).value_or(0),
                      ParseUint64(text("directory")).value_or(0)};
}

SettingsSaver::SettingsSaver(NodeClient& node, SystemRows& rows, const BooksOrigin& origin)
    : node_(node), table_(rows, EncodeSavedSetting, DecodeSavedSetting), origin_(origin) {}

Task<int64_t> SettingsSaver::RunOnce() {
  const std::shared_ptr<const FleetView> fleet = node_.fleet();
  const Directory& directory = fleet->directory;
  if (!node_.has_cluster() || !IsActive(Feature::kAccess, directory.level) || origin_.drill ||
      saved_version_ == directory.version)
    co_return kSavesApartUs;
  if (origin_.cuts.empty() && directory.settings.changes.empty()) co_return kSavesApartUs;
  const absl::StatusOr<std::vector<SystemRow<SavedSetting>>> rows =
      co_await table_.ListAll(kSettingRows, node_.DefaultDeadline());
  if (!rows.ok()) co_return kSavesApartUs;
  std::map<SettingKey, SystemRow<SavedSetting>> all;
  for (const SystemRow<SavedSetting>& row : *rows) {
    if (row.value.has_value()) all.emplace(row.value->key, row);
  }
  for (const SettingValue& value : directory.settings.values) {
    if (SurvivesRestore(value.key))
      all.insert({value.key, {"", 0, SavedSetting{.key = value.key, .era = origin_.era}}});
  }
  for (const auto& [key, row] : all) {
    const bool synced = co_await Sync(directory, *row.value, row.version);
    if (!synced) co_return kSavesApartUs;
  }
  saved_version_ = directory.version;
  co_return kSavesApartUs;
}

// Applies a value of an earlier cluster, and updates `saved` to the result. False if it has to be tried again.
Task<bool> SettingsSaver::Restore(const Directory& directory, SavedSetting* saved, Deadline deadline) {
  const SettingWish requested{.key = saved->key,
                              .value = saved->value,
                              .by = {node_.clock().WallMicros(), "restore", "restored from the backup"},
                              .at_once = true};
  absl::StatusOr<SettingChange> change = PlanChange(requested, directory);
  std::string failure(change.status().message());
  if (change.ok()) {
    // All nodes use the same request id, so the change is made once.
    DirectoryCommand command{.request = RowIdOfSetting(saved->key), .change = *std::move(change)};
    const absl::StatusOr<DirectoryResult> result =
        co_await node_.Ask(&ClusterService::ChangeCluster, std::move(command), deadline);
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

// Brings one row and the directory into agreement. False if it has to be tried again.
Task<bool> SettingsSaver::Sync(const Directory& directory, SavedSetting saved, uint64_t row_version) {
  const Deadline deadline = node_.DefaultDeadline();
  const std::string_view in_force = directory.settings.ValueOf(saved.key);
  const bool inherited = std::exchange(saved.era, origin_.era) != origin_.era;
  if (inherited ? saved.value.empty() && in_force.empty()
                : saved.value == in_force || saved.directory >= directory.version)
    co_return true;
  saved.directory = directory.version;
  const bool changed_here =
      !in_force.empty() || std::ranges::count(directory.settings.changes, saved.key, &SettingChange::key) > 0;
  if (inherited && !changed_here) {
    const bool restored = co_await Restore(directory, &saved, deadline);
    if (!restored) co_return false;
  } else {
    saved.value = in_force;
  }
  const absl::StatusOr<bool> written =
      co_await table_.Put(RowIdOfSetting(saved.key), row_version, saved, deadline);
  co_return written.value_or(false);
}

}  // namespace paxledger
