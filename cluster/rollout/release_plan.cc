#include "cluster/rollout/release_plan.h"

#include <algorithm>
#include <functional>
#include <set>
#include <tuple>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "cluster/limits.h"
#include "cluster/setting_words.h"
#include "cluster/settings.h"

namespace paxledger {
namespace {

constexpr uint64_t kStepSecondsMax = 86'400;
constexpr uint64_t kShareMax = 50;  // the rest are the controls

std::set<std::string> DataCentres(const Directory& directory) {
  std::set<std::string> names;
  for (const NodeEntry& node : directory.nodes) {
    if (node.state == NodeState::kActive) names.insert(node.data_centre);
  }
  return names;
}

absl::Status CheckPlace(const SettingKey& key, const Directory& directory) {
  if (!key.node.empty() && !key.data_centre.empty())
    return absl::InvalidArgumentError("specify a node or a data centre, not both");
  if (!key.node.empty() && directory.FindName(key.node) == nullptr)
    return absl::InvalidArgumentError(absl::StrCat("the cluster has no node ", key.node));
  const std::set<std::string> known = DataCentres(directory);
  if (!key.data_centre.empty() && !known.contains(key.data_centre))
    return absl::InvalidArgumentError(absl::StrCat("the cluster has no active data centre ", key.data_centre,
                                                   "; the data centres are ", absl::StrJoin(known, ", ")));
  return absl::OkStatus();
}

absl::Status NobodyRests(const Directory& directory, std::string_view but = {}) {
  const NodeEntry* resting = RestingNode(directory);
  const NodeEntry* allowed = directory.FindName(but);
  if (resting == nullptr || (allowed != nullptr && ShareMachine(*resting, *allowed))) return absl::OkStatus();
  if (!resting->machine.empty())
    return absl::FailedPreconditionError(absl::StrCat(
        resting->name,
        " is cordoned, and only one machine may be out of service at a time. Nothing was changed. "
        "Fix that node, then run `ledgerctl cluster uncordon --machine ",
        resting->machine, "`"));
  return absl::FailedPreconditionError(
      absl::StrCat(resting->name,
                   " is cordoned, and only one node may be out of service at a time. Nothing was changed. "
                   "Fix that node, then run `ledgerctl cluster set node.cordon=0 --node ",
                   resting->name, "`"));
}

absl::StatusOr<SettingChange> PlanProgram(SettingChange change, const SettingWish& request,
                                          const Directory& directory) {
  if (change.value.empty() || !change.key.ledger.empty() || !change.key.data_centre.empty())
    return absl::InvalidArgumentError(
        "node.program needs the name of the new program as its value, and cannot be restricted to a ledger "
        "or a data centre");
  if (absl::Status may = NobodyRests(directory); !may.ok()) return may;
  const NodeEntry* next = NextToUpgrade(change.value, directory);
  if (next == nullptr)
    return absl::FailedPreconditionError(
        absl::StrCat("all nodes have already been upgraded to ", change.value));
  if (!change.key.node.empty() && change.key.node != next->name)
    return absl::FailedPreconditionError(
        absl::StrCat("the next node to upgrade is ", next->name, ", not ", change.key.node));
  change.key.node = next->name;
  if (!request.at_once) change.steps = {{.node = next->name}};
  return change;
}

std::vector<uint64_t> DefaultShares() { return {1, 10, 50}; }

bool HasCustomShares(const SettingWish& request) {
  return !request.shares.empty() && request.shares != DefaultShares();
}

absl::StatusOr<std::vector<ReleaseStep>> PlanSteps(const SettingWish& request, const SettingSpec& spec,
                                                   const Directory& directory) {
  std::vector<ReleaseStep> steps;
  const bool limited = !request.key.node.empty() || !request.key.data_centre.empty();
  if (HasCustomShares(request) && (limited || !spec.of_requests))
    return absl::InvalidArgumentError(
        "shares can be used only for a setting that applies to requests, and not together with a node or a "
        "data centre");
  if (limited) {
    steps.push_back({.data_centre = request.key.data_centre, .node = request.key.node});
  } else if (!spec.of_requests) {
    for (const std::string& name : DataCentres(directory)) steps.push_back({.data_centre = name});
  } else {
    const std::vector<uint64_t> shares = HasCustomShares(request) ? request.shares : DefaultShares();
    if (shares.size() > limits::kReleaseStepsMax || shares.front() < 1 || shares.back() > kShareMax ||
        std::ranges::adjacent_find(shares, std::greater_equal()) != shares.end())
      return absl::InvalidArgumentError(
          "shares must be up to 8 rising percentages from 1 to 50; after the last one, the value applies to "
          "all accounts");
    for (uint64_t share : shares) steps.push_back({.percent = static_cast<uint8_t>(share)});
  }
  return steps;
}

}  // namespace

absl::StatusOr<SettingChange> PlanChange(const SettingWish& request, const Directory& directory) {
  if (request.step_s < 1 || request.step_s > kStepSecondsMax)
    return absl::InvalidArgumentError("a rollout step must last from 1 second to 1 day");
  if (request.at_once && HasCustomShares(request))
    return absl::InvalidArgumentError("shares cannot be combined with at_once");
  SettingChange change{.key = request.key,
                       .value = request.value,
                       .by = request.by,
                       .step_s = static_cast<uint32_t>(request.step_s)};
  change.key.name = std::string(StoredSettingName(request.key.name));
  // What is left of another release, or of a node that is gone, can always be taken out.
  if (request.at_once && request.value.empty() && !directory.settings.ValueOf(change.key).empty())
    return change;
  if (absl::Status place = CheckPlace(request.key, directory); !place.ok()) return place;
  if (request.key.name == kProgramOfNode) return PlanProgram(std::move(change), request, directory);
  const SettingSpec* spec = FindSetting(change.key.name);
  if (spec == nullptr) {
    const auto name = [](std::string* out, const SettingSpec& known) { out->append(known.name); };
    return absl::InvalidArgumentError(
        absl::StrCat("no such setting; the settings are ", absl::StrJoin(SettingSpecs(), ", ", name)));
  }
  if (!request.value.empty()) {
    const std::optional<int64_t> number = spec->Read(request.value);
    if (!number.has_value())
      return absl::InvalidArgumentError(absl::StrCat(request.key.name, " must be a whole number from ",
                                                     spec->least, " to ", spec->most, " (", spec->unit, ")"));
    change.value = absl::StrCat(*number);
  }
  if (!request.key.ledger.empty() && !spec->of_requests)
    return absl::InvalidArgumentError(
        absl::StrCat(request.key.name, " is set for whole nodes, not for a ledger"));
  if (spec->id == Setting::kNodeRest) {
    if (request.key.node.empty())
      return absl::InvalidArgumentError(
          absl::StrCat(request.key.name, " applies to one node: set `node`, or --node in ledgerctl"));
    if (absl::Status may = NobodyRests(directory, request.key.node); !may.ok() && change.value == "1")
      return may;
    return change;  // who rests has no payments to be judged by
  }
  if (request.at_once) return change;
  absl::StatusOr<std::vector<ReleaseStep>> steps = PlanSteps(request, *spec, directory);
  if (!steps.ok()) return steps.status();
  change.steps = *std::move(steps);
  return change;
}

const NodeEntry* NextToUpgrade(std::string_view program, const Directory& directory) {
  const NodeEntry* next = nullptr;
  for (const NodeEntry& node : directory.nodes) {
    if (node.state != NodeState::kActive) continue;
    if (directory.settings.ValueOf({.name = std::string(kProgramOfNode), .node = node.name}) == program)
      continue;
    if (next == nullptr || std::tie(node.data_centre, node.machine, node.name) <
                               std::tie(next->data_centre, next->machine, next->name))
      next = &node;
  }
  return next;
}

const NodeEntry* RestingNode(const Directory& directory) {
  for (const auto& [key, text] : directory.settings.values) {
    if (key.name != kRestOfNode || text != "1") continue;
    if (const NodeEntry* node = directory.FindName(key.node)) return node;
  }
  return nullptr;
}

std::set<ReplicaId> CordonedNodes(const Directory& directory) {
  std::set<ReplicaId> cordoned;
  const NodeEntry* first = RestingNode(directory);
  if (first == nullptr) return cordoned;
  for (const NodeEntry& node : directory.nodes) {
    if (node.state != NodeState::kGone && ShareMachine(*first, node) &&
        directory.settings.ValueOf({.name = std::string(kRestOfNode), .node = node.name}) == "1")
      cordoned.insert(node.number);
  }
  return cordoned;
}

std::vector<SettingValue> ValuesInForce(const Directory& directory) {
  std::vector<SettingValue> values = directory.settings.values;
  if (const NodeEntry* resting = RestingNode(directory))
    std::erase_if(values, [&](const SettingValue& value) {
      if (value.key.name != kRestOfNode) return false;
      const NodeEntry* node = directory.FindName(value.key.node);
      return node == nullptr || !ShareMachine(*resting, *node);
    });
  return values;
}

absl::Status CheckUndo(uint64_t version, const Directory& directory) {
  const auto change = std::ranges::find(directory.settings.changes, version, &SettingChange::version);
  const bool rests = change != directory.settings.changes.end() && change->key.name == kRestOfNode &&
                     change->old_value == "1";
  return rests ? NobodyRests(directory, change->key.node) : absl::OkStatus();
}

}  // namespace paxledger
