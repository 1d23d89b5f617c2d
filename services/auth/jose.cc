#include "services/auth/jose.h"

#include "absl/strings/escaping.h"
#include "base/bytes.h"

namespace paxledger::jose {

std::optional<Algorithm> AlgorithmNamed(std::string_view name) {
  if (name == "ES256") return Algorithm::kEs256;
  if (name == "EdDSA" || name == "Ed25519") return Algorithm::kEdDsa;
  if (name == "RS256") return Algorithm::kRs256;
  if (name == "PS256") return Algorithm::kPs256;
  return std::nullopt;
}

std::optional<std::string> Decode(std::string_view text) {
  std::string bytes;
  if (!absl::WebSafeBase64Unescape(ToAbsl(text), &bytes) || absl::WebSafeBase64Escape(bytes) != text)
    return std::nullopt;
  return bytes;
}

std::optional<JsonValue> Member(JsonValue object, std::string_view name) {
  if (!object.is_object()) return std::nullopt;
  for (JsonValue::Iterator at = object.begin(); at != object.end(); ++at) {
    const bool found = (*at).text() == name;
    ++at;
    if (found) return *at;
  }
  return std::nullopt;
}

std::string_view Text(JsonValue object, std::string_view name) {
  const std::optional<JsonValue> value = Member(object, name);
  return value.has_value() && value->is_string() ? value->text() : std::string_view();
}

}  // namespace paxledger::jose
