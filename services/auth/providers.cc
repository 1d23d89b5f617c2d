#include "services/auth/providers.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "absl/strings/strip.h"
#include "base/bytes.h"

namespace paxledger {

absl::Status ApplyProviderPreset(std::string_view provider, IssuerOptions* issuer) {
  if (provider.empty()) return absl::OkStatus();
  TokenProfile profile{.token_types = {"at+jwt", "JWT"}, .scope_arrays = true};
  if (provider == "entra") {
    profile.client_id_claims = {"azp", "appid"};  // token versions 2.0 and 1.0
    profile.token_id_claim = "uti";
    // A user's token also lists the user's roles, but the client may use only what was delegated to it.
    profile.scope_claims = {"scp", "roles"};
    issuer->life_s_max = 7'200;  // Entra ID chooses 60 to 90 minutes
  } else if (provider == "okta") {
    profile.token_types.emplace_back("none");
    profile.client_id_claims = {"cid"};
    profile.scope_claims = {"scp"};
  } else if (provider == "cognito") {
    profile.token_types.emplace_back("none");
    profile.type_claim = "token_use";
    profile.type_value = "access";
    profile.scope_prefix = issuer->audience + "/";
    profile.audience_optional = true;
  } else if (provider == "auth0") {
    profile.client_id_claims = {"client_id", "azp"};
    profile.token_id_optional = true;
    issuer->life_s_max = 86'400;
  } else if (provider == "keycloak") {
    profile.type_claim = "typ";
    profile.type_value = "Bearer";
    profile.client_id_claims = {"azp", "client_id"};
  } else {
    return absl::InvalidArgumentError(absl::StrCat("unknown `provider` \"", ToAbsl(provider),
                                                   "\": use entra, okta, cognito, auth0 or keycloak"));
  }
  issuer->profile = std::move(profile);
  return absl::OkStatus();
}

void ApplySignInPreset(std::string_view provider, IssuerOptions* issuer, ConsoleSignIn* sign_in) {
  const std::string& audience = issuer->audience;
  if (provider == "auth0" && !absl::StrContains("&" + sign_in->parameters, "&audience=")) {
    absl::StrAppend(&sign_in->parameters, sign_in->parameters.empty() ? "" : "&",
                    "audience=", absl::StrReplaceAll(audience, {{"%", "%25"}, {"&", "%26"}, {"+", "%2B"}}));
  }
  // Cognito's token endpoint is at the user pool's domain, which the issuer does not name.
  absl::string_view region = issuer->issuer;
  if (provider == "cognito" && sign_in->origins.size() == 1 &&
      absl::ConsumePrefix(&region, "https://cognito-idp."))
    sign_in->origins.push_back(
        absl::StrCat("https://*.auth.", region.substr(0, region.find_first_of(".:/")), ".amazoncognito.com"));
  if (!sign_in->scope.empty()) return;
  // Cognito and Keycloak issue a refresh token unasked. Okta rejects a sign-in if its policy does not list every scope.
  sign_in->scope = provider == "cognito" ? "openid profile" : "openid";
  if (provider == "entra" || provider == "auth0") sign_in->scope += " profile offline_access";
  if (provider == "entra") {
    absl::StrAppend(&sign_in->scope, " ", absl::StrContains(audience, "://") ? "" : "api://", audience,
                    "/.default");
    issuer->profile.client_with_roles = sign_in->client_id;  // `scp` is the same for all its users
    return;
  }
  for (const std::string& right : issuer->rights)
    absl::StrAppend(&sign_in->scope, " ", issuer->profile.scope_prefix, right);
}

absl::Status CheckTokenProfile(const TokenProfile& profile) {
  const auto is_known = [](const std::string& type) {
    return type == "at+jwt" || type == "JWT" || type == "none";
  };
  if (profile.token_types.empty() || !std::ranges::all_of(profile.token_types, is_known))
    return absl::InvalidArgumentError("`token_types` can list only at+jwt, JWT and none");
  if (profile.type_claim.empty() != profile.type_value.empty())
    return absl::InvalidArgumentError("`type_claim` and `type_value` must be set together");
  const auto are_names = [](const std::vector<std::string>& names) {
    return !names.empty() &&
           std::ranges::none_of(names, [](const std::string& name) { return name.empty(); });
  };
  if (!are_names(profile.client_id_claims) || !are_names(profile.scope_claims))
    return absl::InvalidArgumentError("`client_id_claims` and `scope_claims` cannot contain an empty name");
  if (profile.audience_optional && profile.scope_prefix.empty())
    return absl::InvalidArgumentError(
        "`audience_optional` requires a `scope_prefix`, or tokens for any other API would be accepted");
  return absl::OkStatus();
}

}  // namespace paxledger
