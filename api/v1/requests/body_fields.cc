#include "api/v1/requests/body_fields.h"

#include <algorithm>

#include "absl/strings/str_cat.h"
#include "api/http/wire/limits.h"
#include "base/limits.h"
#include "base/text/fields.h"
#include "base/text/utf8.h"

namespace paxledger {

namespace {

std::optional<Amount> AmountOf(JsonValue value) {
  if (value.is_string()) return ParseAmount(value.text());
  if (value.is_number()) return ParseJsonIntegerAmount(value.raw());
  return std::nullopt;
}

bool IsOneOf(std::initializer_list<std::string_view> allowed, JsonValue value) {
  return value.is_string() && std::ranges::count(allowed, value.text()) > 0;
}

/// "a, b or c".
std::string Alternatives(std::initializer_list<std::string_view> names) {
  std::string text;
  for (const std::string_view& name : names)
    text.append(text.empty() ? "" : &name + 1 == names.end() ? " or " : ", ").append(name);
  return text;
}

}  // namespace

std::string BodyPath::Pointer() const {
  std::string out = parent == nullptr ? std::string() : parent->Pointer();
  if (parent == nullptr && name.empty() && !index.has_value()) return out;
  out.push_back('/');
  if (index.has_value()) {
    AppendUint64(&out, *index);
    return out;
  }
  for (char c : name) {
    if (c == '~') {
      out.append("~0");
    } else if (c == '/') {
      out.append("~1");
    } else {
      out.push_back(c);
    }
  }
  return out;
}

void BodyFields::Add(ApiCode code, std::string_view name, std::string_view reason) {
  if (errors_->size() >= limits::kFieldErrorsMax) return;
  const BodyPath at{path_, name, std::nullopt};
  errors_->push_back(FieldError{code, FieldPlace::kBody, at.Pointer(), std::string(reason)});
}

void BodyFields::Id(std::string_view name, JsonValue value, std::string* out) {
  if (!value.is_string() || !IsId(value.text()))
    return Wrong(name, "must be 1 to 64 characters from A-Z a-z 0-9 . _ : @ -");
  *out = value.text();
}

void BodyFields::LongId(std::string_view name, JsonValue value, std::string* out) {
  if (!value.is_string() || !IsLongId(value.text()))
    return Wrong(name, "must be 1 to 128 characters from A-Z a-z 0-9 . _ : @ -");
  *out = value.text();
}

void BodyFields::Asset(std::string_view name, JsonValue value, std::string* out) {
  if (!value.is_string() || !IsAsset(value.text())) return Wrong(name, "must be an asset such as \"USD/2\"");
  *out = value.text();
}

void BodyFields::PositiveAmount(std::string_view name, JsonValue value, Amount* out) {
  const std::optional<Amount> amount = AmountOf(value);
  if (!amount.has_value() || *amount == 0) {
    return Wrong(name,
                 "must be a positive whole number of minor units such as cents: a string such as \"1050\" "
                 "(up to 2^127-1) or a JSON number (up to 2^53)");
  }
  *out = *amount;
}

void BodyFields::AmountOrZero(std::string_view name, JsonValue value, Amount* out) {
  const std::optional<Amount> amount = AmountOf(value);
  if (!amount.has_value())
    return Wrong(name, "must be a whole number of minor units such as cents, 0 to 2^127-1");
  *out = *amount;
}

void BodyFields::Flag(std::string_view name, JsonValue value, bool* out) {
  if (value.kind() != JsonKind::kTrue && value.kind() != JsonKind::kFalse)
    return Wrong(name, "must be true or false");
  *out = value.kind() == JsonKind::kTrue;
}

void BodyFields::Integer(std::string_view name, JsonValue value, uint64_t least, uint64_t most,
                         uint64_t* out) {
  const std::optional<uint64_t> number = ParseUint64(value.raw());
  if (!number.has_value() || *number < least || *number > most)
    return Wrong(name, most == UINT64_MAX ? absl::StrCat("must be an integer of at least ", least)
                                          : absl::StrCat("must be an integer from ", least, " to ", most));
  *out = *number;
}

void BodyFields::Choice(std::string_view name, JsonValue value,
                        std::initializer_list<std::string_view> allowed, std::string* out) {
  if (!IsOneOf(allowed, value)) return Wrong(name, "must be " + Alternatives(allowed));
  *out = value.text();
}

void BodyFields::Choices(std::string_view name, JsonValue value,
                         std::initializer_list<std::string_view> allowed, std::vector<std::string>* out) {
  bool known = value.is_array();
  for (const JsonValue one : value) {
    known = known && IsOneOf(allowed, one);
    if (known) out->emplace_back(one.text());
  }
  if (!known || out->empty()) Wrong(name, "must be a list of one or more of " + Alternatives(allowed));
}

void BodyFields::Text(std::string_view name, JsonValue value, size_t characters_max, std::string* out) {
  if (value.kind() == JsonKind::kNull) return;
  if (!value.is_string() || !HasUpTo(characters_max, value.text())) {
    return Wrong(name, absl::StrCat("must be a string of up to ", characters_max, " characters"));
  }
  *out = value.text();
}

void BodyFields::Metadata(JsonValue value, std::string* out) {
  if (value.kind() == JsonKind::kNull) return;
  if (!value.is_object()) return Wrong("metadata", "must be an object");
  if (value.raw().size() > limits::kMetadataBytesMax) {
    return Wrong("metadata", absl::StrCat("must have at most ", limits::kMetadataBytesMax, " bytes"));
  }
  if (value.begin() != value.end()) *out = value.raw();
}

void NotAnObject(const BodyPath& path, std::vector<FieldError>* errors) {
  errors->push_back(
      FieldError{ApiCode::kInvalidField, FieldPlace::kBody, path.Pointer(), "must be an object"});
}

void ReadLimitRule(BodyFields& fields, JsonValue value, LimitRule* out) {
  const std::string_view text = value.is_string() ? value.text() : std::string_view();
  if (text == "none") {
    *out = LimitRule::kNone;
  } else if (text == "debits_must_not_exceed_credits") {
    *out = LimitRule::kDebitsMustNotExceedCredits;
  } else if (text == "credits_must_not_exceed_debits") {
    *out = LimitRule::kCreditsMustNotExceedDebits;
  } else {
    fields.Wrong(
        "limit",
        "must be \"none\", \"debits_must_not_exceed_credits\" or \"credits_must_not_exceed_debits\"");
  }
}

void ReadFrozen(BodyFields& fields, JsonValue value, Frozen* out) {
  const std::string_view text = value.is_string() ? value.text() : std::string_view();
  if (text == "none") {
    *out = Frozen::kNone;
  } else if (text == "debits") {
    *out = Frozen::kDebits;
  } else if (text == "credits") {
    *out = Frozen::kCredits;
  } else if (text == "both") {
    *out = Frozen::kBoth;
  } else {
    fields.Wrong("frozen", "must be \"none\", \"debits\", \"credits\" or \"both\"");
  }
}

}  // namespace paxledger
