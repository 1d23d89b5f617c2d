#include "api/v1/requests/field_readers.h"

#include <algorithm>

#include "absl/strings/str_cat.h"
#include "api/v1/requests/extras_fields.h"
#include "base/limits.h"
#include "base/text/fields.h"
#include "cluster/limits.h"
#include "ledger/limits.h"
#include "services/ledgers/calendars.h"

namespace paxledger {

namespace {

/// Sorted, and each once.
std::vector<std::string> ReadStringSet(BodyFields& fields, std::string_view name, JsonValue value,
                                       size_t most) {
  std::vector<std::string> texts;
  bool fits = value.is_array() && value.begin() != value.end();
  for (auto at = value.begin(); fits && at != value.end(); ++at) {
    fits = (*at).is_string() && texts.size() < most;
    if (fits) texts.emplace_back((*at).text());
  }
  if (!fits) fields.Wrong(name, absl::StrCat("must be a list of 1 to ", most, " strings"));
  std::sort(texts.begin(), texts.end());
  texts.erase(std::unique(texts.begin(), texts.end()), texts.end());
  return texts;
}

void ReadNames(BodyFields& fields, JsonValue value, std::vector<std::string>* out) {
  bool fit = value.is_array();
  for (JsonValue name : value) {
    fit = fit && name.is_string() && !name.text().empty() && name.text().size() <= limits::kIdBytesMax &&
          out->size() < limits::kSearchedMembersMax;
    if (fit && std::ranges::find(*out, name.text()) == out->end()) out->emplace_back(name.text());
  }
  std::ranges::sort(*out);
  if (!fit)
    fields.Wrong("metadata", absl::StrCat("must be an array of up to ", limits::kSearchedMembersMax,
                                          " names of 1 to ", limits::kIdBytesMax, " bytes"));
}

}  // namespace

void ReadLongId(BodyFields& fields, std::string_view name, JsonValue value, std::optional<std::string>* out) {
  fields.LongId(name, value, &out->emplace());
}

void ReadIdField(BodyFields& fields, std::string_view name, JsonValue value,
                 std::optional<std::string>* out) {
  fields.Id(name, value, &out->emplace());
}

void ReadMetadata(BodyFields& fields, std::string_view, JsonValue value, std::optional<std::string>* out) {
  fields.Metadata(value, &out->emplace());
}

void ReadLine(BodyFields& fields, std::string_view name, JsonValue value, std::optional<std::string>* out) {
  const std::string& text = out->emplace(value.is_string() ? value.text() : "");
  const bool has_control = std::ranges::any_of(text, [](unsigned char c) { return c < 0x20 || c == 0x7F; });
  if (text.empty() || text.size() > limits::kRemarkBytesMax || has_control)
    fields.Wrong(name, "must be 1 to 255 bytes without control characters");
}

void ReadIds(BodyFields& fields, std::string_view name, JsonValue value, size_t most,
             std::optional<std::vector<std::string>>* out) {
  std::vector<std::string>& ids = out->emplace();
  bool fits = value.is_array();
  for (const JsonValue one : value) {
    fits = fits && one.is_string() && IsLongId(one.text()) && ids.size() < most;
    if (fits) ids.emplace_back(one.text());
  }
  if (!fits) fields.Wrong(name, absl::StrCat("must be a list of up to ", most, " ids"));
}

void ReadDay(BodyFields& fields, std::string_view name, JsonValue value, std::optional<Date>* out) {
  ReadDateField(fields, name, value, out);
}

void ReadTime(BodyFields& fields, std::string_view name, JsonValue value, std::optional<int64_t>* out) {
  *out = ParseTime(value.text());
  if (out->value_or(0) <= 0) fields.Wrong(name, "must be a time after 1970, such as 2026-03-31T10:00:00Z");
}

void ReadExpiry(BodyFields& fields, std::string_view name, JsonValue value, std::optional<int64_t>* out) {
  *out = value.is_string() ? ParseTime(value.text()).value_or(0) : 0;
  if (**out <= 0 && value.kind() != JsonKind::kNull)
    fields.Wrong(name, "must be null or a time after 1970, such as 2027-01-31T00:00:00Z");
}

void ReadTimeZone(BodyFields& fields, std::string_view name, JsonValue value,
                  std::optional<std::string>* out) {
  if (!LoadZone(out->emplace(value.is_string() ? value.text() : "")).has_value())
    fields.Wrong(name,
                 R"(must exactly match a time zone in this node's tzdata, such as "Europe/Berlin" or "UTC")");
}

void ReadDayEnds(BodyFields& fields, std::string_view name, JsonValue value, std::optional<uint32_t>* out) {
  const std::string_view text = value.is_string() ? value.text() : std::string_view();
  const std::optional<int64_t> at_us =
      text == "24:00" ? 0 : ParseTime(absl::StrCat("1970-01-01T", ToAbsl(text), ":00Z"));
  if (!at_us.has_value()) return fields.Wrong(name, R"(must be a time of day such as "17:00")");
  *out = static_cast<uint32_t>(*at_us / 60'000'000);
}

void ReadScopeNames(BodyFields& fields, std::string_view name, JsonValue value, size_t most,
                    std::optional<std::vector<std::string>>* out) {
  constexpr size_t kBytesMax = 384;  // so that the longest key still fits its row when it is revoked
  const std::vector<std::string>& names = out->emplace(ReadStringSet(fields, name, value, most));
  size_t bytes = 0;
  for (const std::string& one : names) bytes += one.size();
  if (!ReadRights(names).ok()) {
    fields.Wrong(name,
                 "must be scopes such as accounts:read, or the roles reader, payer, opener, corrector, "
                 "auditor, operator, admin");
  } else if (bytes > kBytesMax) {
    fields.Wrong(name, absl::StrCat("must have at most ", kBytesMax,
                                    " characters in all: leave out the scopes that its roles include"));
  }
}

void ReadLedgerPatterns(BodyFields& fields, std::string_view name, JsonValue value, size_t most,
                        std::optional<std::vector<std::string>>* out) {
  std::vector<std::string>& patterns = out->emplace(ReadStringSet(fields, name, value, most));
  if (!std::ranges::all_of(patterns, IsLedgerPattern))
    fields.Wrong(name, "must be ledger names, name prefixes such as shop-*, or *");
  if (LedgersCover(patterns, "*")) patterns.clear();
}

void ReadKeyProof(BodyFields& fields, std::string_view name, JsonValue value, std::optional<KeyProof>* out) {
  if (out->has_value() && !(*out)->value.empty())
    fields.Wrong(name,
                 "cannot be given together with another credential: a key has one secret or one certificate");
  *out = {ProofKindNamed(name).value(), std::string(value.is_string() ? value.text() : "")};
  if (!(*out)->IsWellFormed())
    fields.Wrong(name, (*out)->kind == ProofKind::kCertificateName
                           ? "must be 1 to 255 ASCII characters, without spaces"
                           : "must be 64 hexadecimal digits in lower case");
}

void ReadWebhookUrl(BodyFields& fields, std::string_view name, JsonValue value,
                    std::optional<std::string>* out) {
  constexpr size_t kUrlBytesMax = 1024;
  const std::string& url = out->emplace(value.is_string() ? value.text() : "");
  const bool plain = std::ranges::all_of(url, [](char c) { return c > ' ' && c < 127; });
  if (url.empty() || url.size() > kUrlBytesMax || !plain)
    fields.Wrong(name, "must be a URL of up to 1024 ASCII characters");
}

void ReadSearchRules(BodyFields& fields, std::string_view field, JsonValue value,
                     std::optional<SearchRules>* rules) {
  SearchRules* out = &rules->emplace();
  if (value.kind() == JsonKind::kNull) return;
  if (!value.is_object())
    return fields.Wrong(field, R"(must be an object such as {"metadata":["order"],"amount":true}, or null)");
  const BodyPath path{fields.path(), field, std::nullopt};
  BodyFields search(&path, fields.errors());
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    ++at;
    if (name == "metadata") {
      ReadNames(search, *at, &out->metadata);
    } else if (name == "reference" || name == "amount" || name == "refused") {
      search.Flag(name, *at,
                  name == "reference" ? &out->reference : (name == "amount" ? &out->amount : &out->refused));
    } else {
      search.Unknown(name);
    }
  }
}

}  // namespace paxledger
