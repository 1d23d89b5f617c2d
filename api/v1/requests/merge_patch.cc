#include "api/v1/requests/merge_patch.h"

#include <optional>

#include "base/check.h"
#include "base/json/canonical_json.h"
#include "base/json/json_document.h"

namespace paxledger {

namespace {

struct Member {
  JsonValue name;
  JsonValue value;
};

std::optional<Member> Find(JsonValue object, std::string_view name) {
  if (!object.is_object()) return std::nullopt;
  for (auto at = object.begin(); at != object.end(); ++at) {
    const JsonValue found = *at;
    ++at;
    if (found.text() == name) return Member{found, *at};
  }
  return std::nullopt;
}

void AppendName(std::string* out, JsonValue name) {
  if (out->back() != '{') out->push_back(',');
  out->append(name.raw()).push_back(':');
}

void Merge(std::optional<JsonValue> target, JsonValue patch, std::string* out) {
  if (!patch.is_object()) {
    out->append(patch.raw());
    return;
  }
  out->push_back('{');
  if (target.has_value() && target->is_object()) {
    for (auto at = target->begin(); at != target->end(); ++at) {
      const JsonValue name = *at;
      ++at;
      const std::optional<Member> change = Find(patch, name.text());
      if (change.has_value() && change->value.kind() == JsonKind::kNull) continue;
      AppendName(out, name);
      if (change.has_value()) {
        Merge(*at, change->value, out);
      } else {
        out->append((*at).raw());
      }
    }
  }
  for (auto at = patch.begin(); at != patch.end(); ++at) {
    const JsonValue name = *at;
    ++at;
    const bool merged = target.has_value() && Find(*target, name.text()).has_value();
    if (merged || (*at).kind() == JsonKind::kNull) continue;
    AppendName(out, name);
    Merge(std::nullopt, *at, out);
  }
  out->push_back('}');
}

/// Whether merging `patch` leaves `target` as it is.
bool ChangesNothing(JsonValue target, JsonValue patch) {
  if (!patch.is_object()) return SameJson(target, patch);
  if (!target.is_object()) return false;
  for (auto at = patch.begin(); at != patch.end(); ++at) {
    const std::optional<Member> found = Find(target, (*at).text());
    ++at;
    const bool removes = (*at).kind() == JsonKind::kNull;
    if (found.has_value() ? removes || !ChangesNothing(found->value, *at) : !removes) return false;
  }
  return true;
}

}  // namespace

std::string MergePatch(std::string_view target, std::string_view patch) {
  JsonDocument before, change;
  const bool parsed = before.Parse(target.empty() ? "{}" : target).ok() && change.Parse(patch).ok();
  Check(parsed, "metadata is checked before it is kept");
  if (ChangesNothing(before.root(), change.root())) return std::string(target);
  std::string merged;
  Merge(before.root(), change.root(), &merged);
  return merged;
}

}  // namespace paxledger
