#include "cluster/setting_log.h"

#include <algorithm>
#include <utility>

#include "base/planted.h"
#include "cluster/limits.h"

namespace paxledger {
namespace {

bool IsUnderWay(const SettingChange& change) { return change.state == ChangeState::kUnderWay; }

SettingChange* Find(uint64_t version, SettingLog& log) {
  const auto at = std::ranges::find(log.changes, version, &SettingChange::version);
  return at == log.changes.end() ? nullptr : &*at;
}

void TakeBack(SettingChange& release, int64_t at_us, const std::string& why) {
  release.state = ChangeState::kTakenBack;
  release.decided_at_us = at_us;
  release.verdict = why;
}

}  // namespace

std::string_view SettingLog::ValueOf(const SettingKey& key) const {
  const auto at = std::ranges::lower_bound(values, key, {}, &SettingValue::key);
  return at != values.end() && at->key == key ? std::string_view(at->text) : std::string_view();
}

const SettingChange* SettingLog::UnderWay() const {
  const auto at = std::ranges::find_if(changes, IsUnderWay);
  return at == changes.end() ? nullptr : &*at;
}

void PutValue(const SettingKey& key, const std::string& text, std::vector<SettingValue>& values) {
  auto at = std::ranges::lower_bound(values, key, {}, &SettingValue::key);
  if (at != values.end() && at->key == key) at = values.erase(at);
  if (!text.empty()) values.insert(at, {key, text});
}

SettingOutcome Apply(const SettingChange& request, uint64_t version, SettingLog& log) {
  const bool at_once = request.steps.empty();
  const SettingChange* release = log.UnderWay();
  const bool overtakes = release != nullptr && release->key == request.key;
  if (release != nullptr && !at_once)
    return overtakes && release->value == request.value ? SettingOutcome::kAsBefore
                                                        : SettingOutcome::kAnotherUnderWay;
  SettingChange change{.key = request.key,
                       .value = request.value,
                       .by = request.by,
                       .steps = request.steps,
                       .step_s = request.step_s,
                       .version = version,
                       .old_value = std::string(log.ValueOf(request.key)),
                       .state = at_once ? ChangeState::kDone : ChangeState::kUnderWay,
                       .decided_at_us = request.by.at_us};
  if (change.old_value == change.value && !overtakes) return SettingOutcome::kAsBefore;
  // A release that is under way keeps a place for its value.
  if (change.old_value.empty() &&
      log.values.size() + (release != nullptr ? 1 : 0) >= limits::kSettingValuesMax)
    return SettingOutcome::kFull;
  if (overtakes)
    TakeBack(*Find(release->version, log), request.by.at_us, "another value was applied immediately");
  if (at_once) PutValue(change.key, change.value, log.values);
  log.changes.push_back(std::move(change));
  if (log.changes.size() > limits::kSettingChangesKept)
    log.changes.erase(std::ranges::find_if_not(log.changes, IsUnderWay));
  return SettingOutcome::kChanged;
}

SettingOutcome Apply(const UndoChange& undo, uint64_t version, SettingLog& log) {
  const SettingChange* change = Find(undo.version, log);
  if (change == nullptr) return SettingOutcome::kUnknownChange;
  const std::string_view now = log.ValueOf(change->key);
  if (!IsUnderWay(*change)) {
    if (change->state == ChangeState::kTakenBack || now == change->old_value)
      return SettingOutcome::kAsBefore;
    if (now != change->value) return SettingOutcome::kChangedSince;
  }
  return Apply(SettingChange{.key = change->key, .value = change->old_value, .by = undo.by}, version, log);
}

SettingOutcome Apply(const ReleaseVerdict& verdict, uint64_t version, SettingLog& log) {
  SettingChange* release = Find(verdict.version, log);
  if (release == nullptr || !IsUnderWay(*release)) return SettingOutcome::kAsBefore;
  // Harm that one judge saw counts, though another went on meanwhile.
  if (verdict.kind == ReleaseVerdict::Kind::kTakeBack) {
    TakeBack(*release, verdict.by.at_us, verdict.by.why);
    if (release->key.name == kProgramOfNode) {
      const SettingKey rest{.name = std::string(kRestOfNode), .node = release->key.node};
      Apply(SettingChange{.key = rest, .value = "1", .by = verdict.by}, version, log);
    }
    return SettingOutcome::kChanged;
  }
  if (release->step != verdict.step && !Bug("release.decided_twice")) return SettingOutcome::kAsBefore;
  if (verdict.kind == ReleaseVerdict::Kind::kWait) {
    const bool known = std::exchange(release->verdict, verdict.by.why) == verdict.by.why;
    return known ? SettingOutcome::kAsBefore : SettingOutcome::kChanged;
  }
  if (release->step == 0) {
    if (verdict.usual.size() != release->steps.size()) return SettingOutcome::kAsBefore;
    for (size_t i = 0; i < verdict.usual.size(); ++i) release->steps[i].usual = verdict.usual[i];
    release->old_process = verdict.old_process;
  }
  release->verdict.clear();
  release->decided_at_us = verdict.by.at_us;
  if (release->step < release->steps.size()) {
    ++release->step;
  } else {
    release->state = ChangeState::kDone;
    PutValue(release->key, release->value, log.values);
  }
  return SettingOutcome::kChanged;
}

}  // namespace paxledger
