#include "api/identity/access_token.h"

#include <algorithm>
#include <utility>

#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "base/bytes.h"
#include "base/characters.h"

namespace paxledger {
namespace {

constexpr size_t kNameBytesMax = 255;

absl::Status Refused(absl::string_view cause) {
  return absl::UnauthenticatedError(absl::StrCat("the token ", cause));
}

/// It will stand in logs and journals.
bool IsName(std::string_view text) {
  if (text.empty() || text.size() > kNameBytesMax) return false;
  while (!text.empty()) {
    const Character first = FirstCharacter(text);
    if (IsActing(first.code)) return false;
    text.remove_prefix(first.bytes);
  }
  return true;
}

/// Seconds since the epoch, of which a fraction is dropped.
std::optional<int64_t> MicrosOf(std::optional<JsonValue> time) {
  if (!time.has_value() || !time->is_number()) return std::nullopt;
  const std::string_view whole = time->raw().substr(0, time->raw().find('.'));
  if (whole.size() > 11 || time->raw().find_first_of("-eE") != std::string_view::npos) return std::nullopt;
  int64_t seconds = 0;
  for (const char digit : whole) seconds = seconds * 10 + (digit - '0');
  return seconds * 1'000'000;
}

bool HasMoreThanOneMember(JsonValue object) {
  size_t names_and_values = 0;
  for ([[maybe_unused]] const JsonValue one : object) ++names_and_values;
  return names_and_values > 2;
}

absl::Status ReadHeader(JsonValue header, AccessToken* token) {
  const std::optional<jose::Algorithm> algorithm = jose::AlgorithmNamed(jose::Text(header, "alg"));
  if (!algorithm.has_value()) return Refused("is not signed with ES256, EdDSA or RS256");
  token->algorithm = *algorithm;
  const absl::string_view type = ToAbsl(jose::Text(header, "typ"));
  if (!absl::EqualsIgnoreCase(type, "at+jwt") && !absl::EqualsIgnoreCase(type, "application/at+jwt"))
    return Refused("is not an access token: its `typ` is not at+jwt");
  for (const char* name : {"crit", "jwk", "jku", "x5c", "x5u"}) {
    if (jose::Member(header, name).has_value())
      return Refused(absl::StrCat("has `", name, "` in its header, which is not allowed"));
  }
  token->kid = jose::Text(header, "kid");
  if (token->kid.empty() && jose::Member(header, "kid").has_value()) return Refused("has an invalid `kid`");
  return absl::OkStatus();
}

absl::Status ReadTerms(JsonValue claims, AccessToken* token) {
  const std::optional<int64_t> issued = MicrosOf(jose::Member(claims, "iat"));
  if (!issued.has_value()) return Refused("has a missing or invalid `iat`");
  const std::optional<int64_t> expires = MicrosOf(jose::Member(claims, "exp"));
  if (!expires.has_value() || *expires < *issued) return Refused("has a missing or invalid `exp`");
  const std::optional<JsonValue> not_before = jose::Member(claims, "nbf");
  const std::optional<int64_t> from = not_before.has_value() ? MicrosOf(not_before) : issued;
  if (!from.has_value()) return Refused("has an invalid `nbf`");
  token->issued_us = *issued;
  token->terms.from_us = std::max(*issued, *from);
  token->terms.until_us = token->claims.expires_us = *expires;
  const std::optional<JsonValue> binding = jose::Member(claims, "cnf");
  if (!binding.has_value()) return absl::OkStatus();
  // Taken as a bearer's, a token that is bound in another way would work for whoever stole it.
  const std::string thumbprint = jose::Decode(jose::Text(*binding, "x5t#S256")).value_or("");
  if (thumbprint.size() != sizeof(Digest::bytes) || HasMoreThanOneMember(*binding))
    return Refused("has an unsupported binding in `cnf`: only a single x5t#S256 is supported");
  token->terms.certificate = Digest::FromRaw(thumbprint);
  return absl::OkStatus();
}

absl::Status ReadClaims(JsonValue claims, AccessToken* token) {
  const std::pair<const char*, std::string*> names[] = {{"iss", &token->issuer},
                                                        {"sub", &token->claims.subject},
                                                        {"client_id", &token->claims.client_id},
                                                        {"jti", &token->claims.jti}};
  for (const auto& [name, into] : names) {
    *into = jose::Text(claims, name);
    if (!IsName(*into)) return Refused(absl::StrCat("has a missing or invalid `", name, "`"));
  }
  const std::optional<JsonValue> audience = jose::Member(claims, "aud");
  if (!audience.has_value() || (!audience->is_string() && !audience->is_array()))
    return Refused("has a missing or invalid `aud`");
  if (audience->is_string()) token->audiences.emplace_back(audience->text());
  for (const JsonValue one : *audience) {
    if (!one.is_string()) return Refused("has a missing or invalid `aud`");
    token->audiences.emplace_back(one.text());
  }
  if (const std::optional<JsonValue> scope = jose::Member(claims, "scope")) {
    if (!scope->is_string()) return Refused("has an invalid `scope`: it must be a string");
    for (const absl::string_view one : absl::StrSplit(ToAbsl(scope->text()), ' ', absl::SkipEmpty()))
      token->claims.scopes.emplace_back(one);
  }
  return ReadTerms(claims, token);
}

absl::Status ReadPart(std::string_view part, absl::Status (*read)(JsonValue, AccessToken*),
                      AccessToken* token) {
  const std::optional<std::string> text = jose::Decode(part);
  JsonDocument document;
  if (!text.has_value() || !document.Parse(*text).ok() || !document.root().is_object())
    return Refused("is not a signed JWT");
  return read(document.root(), token);
}

}  // namespace

absl::StatusOr<AccessToken> AccessToken::Parse(std::string_view text) {
  if (text.size() > kBytesMax) return Refused(absl::StrCat("has more than ", kBytesMax, " bytes"));
  if (std::count(text.begin(), text.end(), '.') != 2) return Refused("is not a signed JWT");
  const size_t first = text.find('.');
  const size_t last = text.rfind('.');
  AccessToken token;
  token.signed_text = text.substr(0, last);
  if (absl::Status read = ReadPart(text.substr(0, first), ReadHeader, &token); !read.ok()) return read;
  if (absl::Status read = ReadPart(token.signed_text.substr(first + 1), ReadClaims, &token); !read.ok())
    return read;
  token.signature = jose::Decode(text.substr(last + 1)).value_or("");
  if (token.signature.empty()) return Refused("is not a signed JWT");
  return token;
}

absl::Status AccessToken::CheckGrant(const IssuerOptions& options) const {
  if (std::find(audiences.begin(), audiences.end(), options.audience) == audiences.end())
    return Refused("is for another audience");
  if ((terms.until_us - issued_us) / 1'000'000 > options.life_s_max)
    return Refused(absl::StrCat("has a lifetime longer than the maximum of ", options.life_s_max, " s"));
  return absl::OkStatus();
}

absl::Status TokenTerms::CheckUse(int64_t wall_us, const ClientCertificate* shown) const {
  if (wall_us >= until_us + kTokenSkewUs) return Refused("has expired");
  if (wall_us < from_us - kTokenSkewUs) return Refused("is not valid yet");
  if (certificate.has_value() && (shown == nullptr || shown->sha256 != *certificate))
    return Refused("is bound to a certificate that this connection did not present");
  return absl::OkStatus();
}

}  // namespace paxledger
