// Whatever is read as an access token has all that the API server relies on, and no key that has signed nothing takes it.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/check.h"
#include "services/auth/access_token.h"
#include "services/auth/key_set.h"
#include "services/auth/providers.h"
#include "tests/unit/services/test_tokens.h"

namespace paxledger {
namespace {

void Judge(const std::string& text, const TokenProfile& profile) {
  static const absl::StatusOr<KeySet> set =
      KeySet::Parse(R"({"keys":[)" + TestIssuer("ES256").Key() + "," + TestIssuer("EdDSA").Key() + "," +
                    TestIssuer("RS256").Key() + "]}");
  const absl::StatusOr<AccessToken> token =
      AccessToken::Parse(text, [&](std::string_view) { return &profile; });
  if (!token.ok()) return Check(absl::IsUnauthenticated(token.status()), "a token is refused in one way");
  for (const std::string& name :
       {token->issuer, token->claims.subject, token->claims.client_id, token->claims.jti})
    Check(!name.empty() && name.size() <= 255 && name.find('\n') == std::string::npos,
          "names fit a row and a line");
  Check(token->issued_us >= 0 && token->issued_us <= token->terms.until_us,
        "a token ends after it was issued");
  Check(std::string(token->signed_text) + "." + TestIssuer::Encode(token->signature) == text,
        "a signature is written in one way, and covers all else");
  Check(!token->terms.CheckUse(token->terms.until_us + kTokenSkewUs, nullptr).ok(), "a token ends");
  Check(!set->Find("", token->algorithm)->HasSigned(token->signed_text, token->signature),
        "nobody has signed this");
}

}  // namespace
}  // namespace paxledger

// Random bytes hardly ever make JSON in base64url, so they stand in for each part, and for each member, of a good token too.
extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger;
  if (size < 2) return 0;
  const std::string in(reinterpret_cast<const char*>(data) + 2, size - 2);
  const char* algorithms[] = {R"("ES256")", R"("EdDSA")", R"("RS256")", R"("PS256")"};
  const char* providers[] = {"", "entra", "okta", "cognito", "auth0", "keycloak"};
  IssuerOptions issuer{.audience = "a"};
  Check(ApplyProviderPreset(providers[data[0] / 8 % std::size(providers)], &issuer).ok(),
        "the provider is known");
  const char* names[] = {"alg", "typ", "kid", "iss", "sub", "aud", "iat",   "exp",       "nbf",  "scope",
                         "cnf", "jti", "azp", "cid", "uti", "scp", "roles", "token_use", "nonce"};
  const TestMembers header{{"alg", algorithms[data[0] % 4]},
                           {"typ", (data[0] & 4) == 0 ? R"("at+jwt")" : R"("JWT")"}};
  const TestMembers claims{{"iss", R"("i")"},
                           {"sub", R"("s")"},
                           {"client_id", R"("c")"},
                           {"jti", R"("j")"},
                           {"aud", R"("a")"},
                           {"iat", "1"},
                           {"exp", "2"},
                           {"azp", R"("c")"},
                           {"cid", R"("c")"},
                           {"uti", R"("j")"},
                           {"scp", R"(["r"])"},
                           {"scope", R"("a/r")"},
                           {"token_use", R"("access")"},
                           {"typ", R"("Bearer")"}};
  const TestMembers change{{names[data[1] % std::size(names)], in}};
  const auto token = [&](const std::string& first, const std::string& second) {
    return TestIssuer::Encode(first) + "." + TestIssuer::Encode(second) + "." + TestIssuer::Encode(in);
  };
  Judge(in, issuer.profile);
  Judge(token(in, TestIssuer::Object(claims)), issuer.profile);
  Judge(token(TestIssuer::Object(header), in), issuer.profile);
  Judge(token(TestIssuer::Object(header), TestIssuer::Object(claims)), issuer.profile);
  Judge(token(TestIssuer::Object(header, change), TestIssuer::Object(claims, change)), issuer.profile);
  return 0;
}
