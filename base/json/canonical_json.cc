#include "base/json/canonical_json.h"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <utility>
#include <vector>

#include "base/text/fields.h"

namespace paxledger {

namespace {

constexpr size_t kExponentDigitsMax = 17;  // beyond, sums with lengths of texts might not fit

/// The exponent of "e-07"; false: more digits than anybody means.
bool ReadExponent(std::string_view text, int64_t* exponent) {
  const bool negative = text.starts_with('-');
  if (negative || text.starts_with('+')) text.remove_prefix(1);
  text.remove_prefix(std::min(text.find_first_not_of('0'), text.size()));
  if (text.size() > kExponentDigitsMax) return false;
  int64_t value = 0;
  if (!text.empty()) std::from_chars(text.data(), text.data() + text.size(), value);
  *exponent = negative ? -value : value;
  return true;
}

/// As "{digits}" or "{digits}e{exponent}", whose digits neither begin nor end with a 0.
void AppendNumber(std::string* out, std::string_view source) {
  const size_t e = source.find_first_of("eE");
  std::string_view mantissa = source.substr(0, e);
  const bool negative = mantissa.starts_with('-');
  if (negative) mantissa.remove_prefix(1);
  const size_t point = mantissa.find('.');
  std::string digits(mantissa.substr(0, point));
  int64_t exponent = 0;
  if (e != std::string_view::npos && !ReadExponent(source.substr(e + 1), &exponent)) {
    out->append(source);
    return;
  }
  if (point != std::string_view::npos) {
    const std::string_view fraction = mantissa.substr(point + 1);
    digits.append(fraction);
    exponent -= static_cast<int64_t>(fraction.size());
  }
  digits.erase(0, digits.find_first_not_of('0'));
  if (digits.empty()) {
    out->push_back('0');
    return;
  }
  const size_t kept = digits.find_last_not_of('0') + 1;
  exponent += static_cast<int64_t>(digits.size() - kept);
  digits.resize(kept);
  if (negative) out->push_back('-');
  out->append(digits);
  if (exponent == 0) return;
  out->push_back('e');
  AppendInt64(out, exponent);
}

void AppendArray(std::string* out, JsonValue array) {
  out->push_back('[');
  for (JsonValue element : array) {
    if (out->back() != '[') out->push_back(',');
    AppendCanonicalJson(out, element);
  }
  out->push_back(']');
}

void AppendObject(std::string* out, JsonValue object, std::string_view without = {}) {
  std::vector<std::pair<std::string_view, JsonValue>> members;
  for (auto at = object.begin(); at != object.end(); ++at) {
    const std::string_view name = (*at).text();
    ++at;
    if (without.empty() || name != without) members.emplace_back(name, *at);
  }
  std::sort(members.begin(), members.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
  out->push_back('{');
  for (const auto& [name, value] : members) {
    if (out->back() != '{') out->push_back(',');
    AppendJsonString(out, name);
    out->push_back(':');
    AppendCanonicalJson(out, value);
  }
  out->push_back('}');
}

}  // namespace

void AppendCanonicalJson(std::string* out, JsonValue value) {
  switch (value.kind()) {
    case JsonKind::kNull:
    case JsonKind::kFalse:
    case JsonKind::kTrue:
      out->append(value.raw());
      return;
    case JsonKind::kNumber:
      return AppendNumber(out, value.raw());
    case JsonKind::kString:
      return AppendJsonString(out, value.text());
    case JsonKind::kArray:
      return AppendArray(out, value);
    case JsonKind::kObject:
      return AppendObject(out, value);
  }
}

bool SameJson(JsonValue a, JsonValue b) {
  if (a.raw() == b.raw()) return true;
  if (a.kind() != b.kind()) return false;
  std::string one, other;
  AppendCanonicalJson(&one, a);
  AppendCanonicalJson(&other, b);
  return one == other;
}

Digest DigestOfMeaning(JsonValue object, std::string_view without) {
  std::string canonical;
  AppendObject(&canonical, object, without);
  return Sha256(canonical);
}

bool SameMetadata(std::string_view a, std::string_view b) {
  if (a == b) return true;
  JsonDocument one, other;
  const bool parsed = one.Parse(a.empty() ? "{}" : a).ok() && other.Parse(b.empty() ? "{}" : b).ok();
  return parsed && SameJson(one.root(), other.root());
}

}  // namespace paxledger
