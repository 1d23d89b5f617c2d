#include "backup/resend/change_series.h"

#include <algorithm>

#include "base/json/exact_json.h"
#include "base/json/json_objects.h"

namespace paxledger::backup {

namespace {

using SeriesKind = RecordedChange::Kind;

boost::json::object ObjectIn(const std::string& json) {
  return ParseJsonObject(json).value_or(boost::json::object());
}

bool HasKeys(std::string_view field) {
  return field == "metadata" || field == "annotations" || field == "spending";
}

boost::json::value ValueOf(const auto& fields, const auto& name) {
  const auto found = fields.find(name);
  return found == fields.end() ? boost::json::value() : found->second;
}

/// Sets the fields that `altered` has, from the values in `current`.
std::string MergePatch(const RecordedChange& change, const auto& altered, const auto& current) {
  boost::json::object body;
  if (change.is_forced) body["force"] = true;
  for (const auto& [name, value] : altered) {
    if (!HasKeys(name.first)) {
      body[name.first] = value;
      continue;
    }
    const boost::json::value old = ValueOf(current, name);
    boost::json::value& keys = body[name.first];
    (keys.is_object() ? keys.get_object() : keys.emplace_object())[name.second] =
        old.is_object() && value.is_object() ? PatchBetween(old.get_object(), value.get_object()) : value;
  }
  return ExactJsonText(body);
}

}  // namespace

boost::json::object PatchBetween(const boost::json::object& before, const boost::json::object& after) {
  boost::json::object patch;
  for (const auto& member : before) {
    if (!after.contains(member.key())) patch[member.key()] = nullptr;
  }
  for (const auto& member : after) {
    const boost::json::value* old = before.if_contains(member.key());
    if (old != nullptr && *old == member.value()) continue;
    const bool merges = old != nullptr && old->is_object() && member.value().is_object();
    patch[member.key()] =
        merges ? PatchBetween(old->get_object(), member.value().get_object()) : member.value();
  }
  return patch;
}

bool RestrictsPayments(const RecordedChange& change) {
  if (change.kind != SeriesKind::kAccount) return change.kind == SeriesKind::kPeriod;
  const boost::json::object before = ObjectIn(change.before);
  const boost::json::object after = ObjectIn(change.after);
  const auto leaves = [&](std::string_view field, std::string_view free) {
    return JsonText(after, field) != free && JsonText(after, field) != JsonText(before, field);
  };
  return leaves("frozen", "none") || leaves("status", "open") || leaves("limit", "none") ||
         JsonAmount(after, "overdraft") < JsonAmount(before, "overdraft") ||
         (after.contains("spending") && JsonObject(after, "spending") != JsonObject(before, "spending"));
}

ChangeSeries::Fields ChangeSeries::FieldsIn(const boost::json::object& object) {
  Fields fields;
  for (const auto& member : object) {
    const std::string name(member.key());
    if (!HasKeys(name) && !member.value().is_null()) fields[{name, ""}] = member.value();
    if (!HasKeys(name)) continue;
    for (const auto& inner : JsonObject(object, name)) {
      if (!inner.value().is_null()) fields[{name, inner.key()}] = inner.value();
    }
  }
  return fields;
}

size_t ChangeSeries::Add(RecordedChange change, Role role) {
  Fields altered;
  if (role != Role::kSkipped) {
    const Fields before = FieldsIn(ObjectIn(change.before));
    altered = FieldsIn(ObjectIn(change.after));
    for (const auto& [name, value] : before) altered.try_emplace(name, nullptr);
    // A chart is replaced as a whole.
    if (change.kind != SeriesKind::kChart)
      std::erase_if(altered, [&](const auto& field) { return field.second == ValueOf(before, field.first); });
  }
  for (const auto& [name, value] : altered) {
    last_listed_[name] = value;
    if (role == Role::kSent) last_sent_[name] = items_.size();
  }
  items_.push_back({std::move(change), role, std::move(altered)});
  return items_.size() - 1;
}

// Each change that was sent has raised the version by one. So the version tells which state was restored, unless somebody else has raised it too.
void ChangeSeries::Begin(uint64_t version) {
  const auto first =
      std::ranges::find_if(items_, [](const Item& item) { return item.role != Role::kSkipped; });
  const auto sent = static_cast<uint64_t>(std::ranges::count(items_, Role::kSent, &Item::role));
  const auto next = std::find_if(items_.begin(), first, [&](const Item& item) {
    return item.change.kind != SeriesKind::kSettings && item.change.version + sent == version + 1;
  });
  has_other_change_ = first->change.version + sent < version + 1;
  expected_version_ = version;
  expected_ = FieldsIn(ObjectIn(next->change.before));
  for (const Item& item : items_) {
    if (item.role != Role::kSent) continue;
    if (item.change.kind == SeriesKind::kChart) expected_.clear();
    Expect(item.altered);
  }
}

void ChangeSeries::Expect(const Fields& altered) {
  for (const auto& [name, value] : altered) expected_[name] = value;
}

ChangeSeries::Step ChangeSeries::Plan(size_t position, const boost::json::object& current) {
  const Item& item = items_[position];
  const SeriesKind kind = item.change.kind;
  const auto version = static_cast<uint64_t>(JsonInteger(current, "version"));
  if (!expected_version_.has_value()) Begin(version);
  if (item.role == Role::kSent) return {};
  const Fields now = FieldsIn(current);
  planned_ = item.altered;
  std::erase_if(planned_, [&](const auto& field) {
    return last_sent_.contains(field.first) && last_sent_[field.first] > position;
  });
  const auto all_are = [&](const Fields& wanted) {
    return std::ranges::all_of(planned_, [&](const auto& field) {
      return ValueOf(now, field.first) == ValueOf(wanted, field.first);
    });
  };
  if (all_are(planned_) || (kind == SeriesKind::kChart && planned_.size() != item.altered.size())) return {};

  const bool has_other_value = std::ranges::any_of(planned_, [&](const auto& field) {
    // See `ForEachChange`: the first limit of an account may not be known.
    const bool is_known =
        expected_.contains(field.first) || (field.first.first != "limit" && field.first.first != "overdraft");
    const boost::json::value value = ValueOf(now, field.first);
    return is_known && value != ValueOf(expected_, field.first) && value != field.second;
  });
  // Settings have no version, and annotations of others have their own keys.
  const bool is_guarded = kind == SeriesKind::kAccount || kind == SeriesKind::kChart;
  if (has_other_value || (is_guarded && (has_other_change_ || version != expected_version_)))
    return {all_are(last_listed_) ? Step::Action::kNothing : Step::Action::kReportNewer};
  return {Step::Action::kSend,
          kind == SeriesKind::kChart ? item.change.after : MergePatch(item.change, planned_, now),
          kind == SeriesKind::kSettings ? std::nullopt : std::optional(version)};
}

void ChangeSeries::NoteSent(size_t position) {
  items_[position].role = Role::kSent;
  if (items_[position].change.kind == SeriesKind::kChart) expected_.clear();
  Expect(planned_);
  expected_version_ = expected_version_.value_or(0) + 1;
}

}  // namespace paxledger::backup
