#include "services/auth/access_token.h"

#include <algorithm>
#include <utility>

#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"
#include "absl/strings/strip.h"
#include "base/bytes.h"
#include "base/text/characters.h"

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
  if (!algorithm.has_value()) return Refused("is not signed with ES256, EdDSA, RS256 or PS256");
  token->algorithm = *algorithm;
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

/// The "application/" of a media type is optional (RFC 7515, section 4.1.9).
bool HasType(JsonValue header, const std::string& wanted) {
  if (wanted == "none") return !jose::Member(header, "typ").has_value();
  const absl::string_view type = ToAbsl(jose::Text(header, "typ"));
  return absl::EqualsIgnoreCase(type, wanted) || absl::EqualsIgnoreCase(type, "application/" + wanted);
}

std::optional<JsonValue> FirstPresent(JsonValue claims, const std::vector<std::string>& names) {
  for (const std::string& name : names) {
    if (std::optional<JsonValue> value = jose::Member(claims, name)) return value;
  }
  return std::nullopt;
}

std::string Alternatives(const std::vector<std::string>& names) {
  return absl::StrCat("`", absl::StrJoin(names, "` or `"), "`");
}

/// Keeps out ID tokens, which providers sign with the same keys as access tokens.
absl::Status CheckIsAccessToken(JsonValue header, JsonValue claims, const TokenProfile& profile) {
  if (std::ranges::none_of(profile.token_types,
                           [&](const std::string& type) { return HasType(header, type); }))
    return Refused(absl::StrCat("is not an access token: its `typ` is not ",
                                absl::StrJoin(profile.token_types, " or "),
                                ". If it is one, set `provider` for its issuer in the node's configuration"));
  if (!profile.type_claim.empty()) {
    if (jose::Text(claims, profile.type_claim) == profile.type_value) return absl::OkStatus();
    return Refused(absl::StrCat("is not an access token: its claim `", profile.type_claim, "` is not ",
                                profile.type_value));
  }
  if (HasType(header, "at+jwt")) return absl::OkStatus();
  // Nothing states the type, so it must have what only access tokens have, and nothing of an ID token.
  for (const char* name : {"nonce", "at_hash", "c_hash"}) {
    if (jose::Member(claims, name).has_value())
      return Refused(absl::StrCat("is not an access token: it has the claim `", name, "` of an ID token"));
  }
  for (const std::vector<std::string>* names : {&profile.client_id_claims, &profile.scope_claims}) {
    if (!FirstPresent(claims, *names).has_value())
      return Refused(absl::StrCat("is not an access token for this API: it has no ", Alternatives(*names)));
  }
  return absl::OkStatus();
}

absl::Status ReadName(JsonValue claims, const std::vector<std::string>& names, std::string* into) {
  const std::optional<JsonValue> value = FirstPresent(claims, names);
  if (!value.has_value() || !value->is_string() || !IsName(value->text()))
    return Refused(absl::StrCat("has a missing or invalid ", Alternatives(names)));
  *into = value->text();
  return absl::OkStatus();
}

absl::Status ReadIdentity(JsonValue claims, const TokenProfile& profile, AccessToken* token) {
  absl::Status read = ReadName(claims, {profile.subject_claim}, &token->claims.subject);
  if (read.ok()) read = ReadName(claims, profile.client_id_claims, &token->claims.client_id);
  if (!read.ok()) return read;
  if (!profile.token_id_optional || jose::Member(claims, profile.token_id_claim).has_value())
    return ReadName(claims, {profile.token_id_claim}, &token->claims.jti);
  // Without the signature: anyone can turn an ECDSA signature into a second valid one, and so evade a block.
  token->claims.jti = Sha256(token->signed_text).hex();
  return absl::OkStatus();
}

absl::Status ReadScopes(JsonValue claims, const TokenProfile& profile, AccessToken* token) {
  const std::optional<JsonValue> scopes = token->claims.client_id == profile.client_with_roles
                                              ? jose::Member(claims, "roles")
                                              : FirstPresent(claims, profile.scope_claims);
  if (!scopes.has_value()) return absl::OkStatus();
  const auto invalid = [&profile] {
    return Refused(absl::StrCat("has an invalid ", Alternatives(profile.scope_claims),
                                ": it must be a string",
                                profile.scope_arrays ? " or an array of strings" : ""));
  };
  std::vector<absl::string_view> names;
  if (scopes->is_string()) {
    names = absl::StrSplit(ToAbsl(scopes->text()), ' ', absl::SkipEmpty());
  } else if (!profile.scope_arrays || !scopes->is_array()) {
    return invalid();
  }
  for (const JsonValue one : *scopes) {
    if (!one.is_string()) return invalid();
    names.push_back(ToAbsl(one.text()));
  }
  for (absl::string_view name : names) {
    if (absl::ConsumePrefix(&name, profile.scope_prefix)) token->claims.scopes.emplace_back(name);
  }
  return absl::OkStatus();
}

/// After `ReadScopes`.
absl::Status ReadAudience(JsonValue claims, const TokenProfile& profile, AccessToken* token) {
  const std::optional<JsonValue> audience = jose::Member(claims, "aud");
  if (!audience.has_value() && profile.audience_optional) {
    // A name with a slash belongs to another API, whose identifier merely begins with ours.
    token->audience_in_scope = std::ranges::any_of(
        token->claims.scopes, [](const std::string& scope) { return !absl::StrContains(scope, '/'); });
    if (token->audience_in_scope) return absl::OkStatus();
    return Refused("is for another audience: it has no `aud`, and no scope of this API");
  }
  if (!audience.has_value() || (!audience->is_string() && !audience->is_array()))
    return Refused("has a missing or invalid `aud`");
  if (audience->is_string()) token->audiences.emplace_back(audience->text());
  for (const JsonValue one : *audience) {
    if (!one.is_string()) return Refused("has a missing or invalid `aud`");
    token->audiences.emplace_back(one.text());
  }
  return absl::OkStatus();
}

/// `document` borrows `text`.
bool ParsePart(const std::optional<std::string>& text, JsonDocument* document) {
  return text.has_value() && document->Parse(*text).ok() && document->root().is_object();
}

}  // namespace

absl::StatusOr<AccessToken> AccessToken::Parse(std::string_view text, FindProfile find_profile) {
  if (text.size() > kBytesMax) return Refused(absl::StrCat("has more than ", kBytesMax, " bytes"));
  if (std::count(text.begin(), text.end(), '.') != 2) return Refused("is not a signed JWT");
  const size_t first = text.find('.');
  const size_t last = text.rfind('.');
  AccessToken token;
  token.signed_text = text.substr(0, last);
  const std::optional<std::string> header_text = jose::Decode(text.substr(0, first));
  const std::optional<std::string> claims_text = jose::Decode(token.signed_text.substr(first + 1));
  JsonDocument header;
  JsonDocument payload;
  if (!ParsePart(header_text, &header) || !ParsePart(claims_text, &payload))
    return Refused("is not a signed JWT");
  const JsonValue claims = payload.root();
  absl::Status read = ReadHeader(header.root(), &token);
  if (read.ok()) read = ReadName(claims, {"iss"}, &token.issuer);
  if (!read.ok()) return read;
  const TokenProfile* profile = find_profile(token.issuer);
  if (profile == nullptr)
    return absl::UnauthenticatedError("the token's issuer is not configured on this node");
  read = CheckIsAccessToken(header.root(), claims, *profile);
  if (read.ok()) read = ReadIdentity(claims, *profile, &token);
  if (read.ok()) read = ReadScopes(claims, *profile, &token);
  if (read.ok()) read = ReadAudience(claims, *profile, &token);
  if (read.ok()) read = ReadTerms(claims, &token);
  if (!read.ok()) return read;
  token.signature = jose::Decode(text.substr(last + 1)).value_or("");
  if (token.signature.empty()) return Refused("is not a signed JWT");
  return token;
}

absl::StatusOr<AccessToken> AccessToken::Parse(std::string_view text) {
  const TokenProfile strict;
  return Parse(text, [&strict](std::string_view) { return &strict; });
}

absl::Status AccessToken::CheckGrant(const IssuerOptions& options) const {
  if (!audience_in_scope &&
      std::find(audiences.begin(), audiences.end(), options.audience) == audiences.end())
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
