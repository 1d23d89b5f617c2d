#include "api/v1/requests/account_change.h"

#include <utility>

#include "absl/strings/str_cat.h"
#include "api/v1/requests/body_fields.h"
#include "api/v1/requests/merge_patch.h"
#include "base/limits.h"

namespace paxledger {

namespace {

void ReadStatus(BodyFields& fields, JsonValue value, std::optional<bool>* closed) {
  if (value.is_string() && value.text() == "closed") {
    *closed = true;
  } else if (value.is_string() && value.text() == "open") {
    *closed = false;
  } else {
    fields.Wrong("status", "must be \"open\" or \"closed\"");
  }
}

void ReadMetadataPatch(BodyFields& fields, JsonValue value, std::string* out) {
  std::string ignored;
  fields.Metadata(value, &ignored);
  *out = value.raw();
}

/// A text is encrypted for its subject, so it can go with no other.
void CheckPersonalChange(BodyFields& fields, const Personal& kept, const ExtrasChange& change) {
  if (!change.personal.has_value() || change.personal->subject == kept.subject) return;
  if (!change.names_text && !kept.sealed.empty() && !change.personal->subject.empty()) {
    fields.Wrong("subject",
                 "cannot change while the account has personal data for its current subject: also send new "
                 "personal data in personal, or null to remove it");
  } else if (!change.names_subject && !change.personal->sealed.empty()) {
    fields.Wrong("subject", "was changed by a concurrent request: send subject together with personal");
  }
}

void ReadField(BodyFields& fields, std::string_view name, JsonValue value, AccountChange* out) {
  if (name == "limit") return ReadLimitRule(fields, value, &out->limit.emplace());
  if (name == "overdraft") return fields.AmountOrZero(name, value, &out->overdraft.emplace());
  if (name == "force") return fields.Flag(name, value, &out->force);
  if (name == "frozen") return ReadFrozen(fields, value, &out->frozen.emplace());
  if (name == "status") return ReadStatus(fields, value, &out->closed);
  if (name == "metadata") return ReadMetadataPatch(fields, value, &out->metadata);
  for (std::string_view fixed : {"id", "asset", "normal_side"}) {
    if (name == fixed) return fields.Wrong(name, "cannot be changed: create a new account");
  }
  for (std::string_view read_only : {"balances", "version", "created_at", "spent", "personal_sealed"}) {
    if (name == read_only) return fields.Wrong(name, kReadOnlyField);
  }
  if (!ReadAccountExtra(fields, name, value, &out->extras)) fields.Unknown(name);
}

}  // namespace

ParsedAccountChange ParseAccountChange(JsonValue value) {
  ParsedAccountChange parsed;
  const BodyPath top;
  if (!value.is_object()) {
    NotAnObject(top, &parsed.errors);
    return parsed;
  }
  BodyFields fields(&top, &parsed.errors);
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    ++at;
    ReadField(fields, name, *at, &parsed.change);
  }
  const ExtrasChange& extras = parsed.change.extras;
  if (extras.personal.has_value() && extras.names_subject) CheckPersonal(fields, *extras.personal);
  return parsed;
}

ChangedSettings ChangeSettings(AccountSettings settings, const AccountChange& change) {
  ChangedSettings changed;
  const BodyPath top;
  BodyFields fields(&top, &changed.errors);
  if (change.limit.has_value()) settings.limit = *change.limit;
  // An overdraft goes with its limit.
  if (settings.limit == LimitRule::kNone) settings.overdraft = 0;
  if (change.overdraft.has_value()) settings.overdraft = *change.overdraft;
  if (settings.limit == LimitRule::kNone && settings.overdraft > 0)
    fields.Wrong("overdraft", "needs a balance limit: also set limit");
  if (change.frozen.has_value()) settings.frozen = *change.frozen;
  if (change.closed.has_value()) settings.closed = *change.closed;
  CheckPersonalChange(fields, settings.extras->personal, change.extras);
  if (change.extras.any()) change.extras.ApplyTo(&settings.extras.Edit());
  if (change.metadata == "null") {
    settings.metadata.clear();
  } else if (!change.metadata.empty()) {
    settings.metadata = MergePatch(settings.metadata, change.metadata);
    if (settings.metadata == "{}") settings.metadata.clear();
  }
  if (settings.metadata.size() > limits::kMetadataBytesMax) {
    fields.Wrong(
        "metadata",
        absl::StrCat("would have more than ", limits::kMetadataBytesMax,
                     " bytes after merging with the existing metadata: set keys to null to remove them"));
  }
  changed.settings = std::move(settings);
  return changed;
}

}  // namespace paxledger
