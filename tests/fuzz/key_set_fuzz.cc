// What an issuer's address answers is a set of strong keys, each of the type of its algorithm, or is refused.

#include <cstddef>
#include <cstdint>
#include <string>

#include "base/check.h"
#include "services/auth/key_set.h"
#include "tests/unit/services/test_tokens.h"

namespace paxledger {
namespace {

void Judge(const std::string& text) {
  const absl::StatusOr<KeySet> set = KeySet::Parse(text);
  if (!set.ok()) return;
  Check(!set->keys.empty() && set->keys.size() <= KeySet::kKeysMax, "a set has keys, and not too many");
  for (const IssuerKey& key : set->keys) {
    const bool rsa = key.algorithm == jose::Algorithm::kRs256 || key.algorithm == jose::Algorithm::kPs256;
    const char* type = rsa ? "RSA" : key.algorithm == jose::Algorithm::kEs256 ? "EC" : "ED25519";
    Check(EVP_PKEY_is_a(key.key.get(), type) == 1, "a key is of the type of its algorithm");
    Check(!rsa || EVP_PKEY_get_bits(key.key.get()) >= 2048, "no short RSA key is taken");
    Check(!key.HasSigned("text", std::string(rsa ? 256 : 64, '\x01')), "nobody has signed this");
  }
}

}  // namespace
}  // namespace paxledger

// The bytes are a set, and one member of a good key: as JSON, and as a number in base64url.
extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger;
  if (size < 2) return 0;
  static const TestIssuer issuers[] = {TestIssuer("ES256"), TestIssuer("EdDSA"), TestIssuer("RS256")};
  const char* names[] = {"kty", "crv", "x", "y", "n", "e", "alg", "use", "key_ops", "kid"};
  const std::string in(reinterpret_cast<const char*>(data) + 2, size - 2);
  Judge(in);
  for (const std::string& value : {in, TestIssuer::Quoted(TestIssuer::Encode(in))})
    Judge(R"({"keys":[)" + issuers[data[0] % 3].Key({{names[data[1] % std::size(names)], value}}) + "]}");
  return 0;
}
