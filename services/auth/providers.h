#pragma once

#include <string_view>

#include "absl/status/status.h"
#include "services/auth/console_sign_in.h"
#include "services/auth/issuer.h"

namespace paxledger {

/// Sets `profile` and `life_s_max` to fit the default access tokens of an identity provider
/// (docs/guides/identity-providers.md). `audience` must already be set. An empty name changes nothing.
/// Errors: kInvalidArgument  the provider is unknown
[[nodiscard]] absl::Status ApplyProviderPreset(std::string_view provider, IssuerOptions* issuer);

/// Errors: kInvalidArgument  a setting is invalid, or needs another one; the message names it
[[nodiscard]] absl::Status CheckTokenProfile(const TokenProfile& profile);

/// Fills in what the console must ask `provider` for, unless `sign_in` says it. Call it when the issuer's profile is complete.
void ApplySignInPreset(std::string_view provider, IssuerOptions* issuer, ConsoleSignIn* sign_in);

}  // namespace paxledger
