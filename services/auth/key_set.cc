#include "services/auth/key_set.h"

#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>
#include <openssl/rsa.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/check.h"

namespace paxledger {
namespace {

using jose::Algorithm;

constexpr size_t kCoordinateBytes = 32;
constexpr int kRsaBitsMin = 2048;
constexpr int kRsaBitsMax = 8192;  // with the next, bounds what a forged token costs
constexpr int kRsaExponentBitsMax = 33;

template <class T>
using Owned = std::unique_ptr<T, void (*)(T*)>;

template <class T>
Owned<T> Own(T* made, void (*release)(T*)) {
  Check(made != nullptr, "OpenSSL has memory, and the algorithms of its default provider");
  return Owned<T>(made, release);
}

const unsigned char* BytesOf(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

Owned<BIGNUM> NumberOf(std::string_view bytes) {
  return Own(BN_bin2bn(BytesOf(bytes), static_cast<int>(bytes.size()), nullptr), BN_free);
}

std::string Decoded(JsonValue jwk, std::string_view name) {
  return jose::Decode(jose::Text(jwk, name)).value_or("");
}

EVP_PKEY* KeyOf(const char* type, OSSL_PARAM_BLD* parts) {
  const auto parameters = Own(OSSL_PARAM_BLD_to_param(parts), OSSL_PARAM_free);
  const auto context = Own(EVP_PKEY_CTX_new_from_name(nullptr, type, nullptr), EVP_PKEY_CTX_free);
  EVP_PKEY* key = nullptr;
  const bool made = EVP_PKEY_fromdata_init(context.get()) == 1 &&
                    EVP_PKEY_fromdata(context.get(), &key, EVP_PKEY_PUBLIC_KEY, parameters.get()) == 1;
  return made ? key : nullptr;
}

EVP_PKEY* RsaKey(JsonValue jwk) {
  const Owned<BIGNUM> n = NumberOf(Decoded(jwk, "n"));
  const Owned<BIGNUM> e = NumberOf(Decoded(jwk, "e"));
  if (BN_num_bits(n.get()) < kRsaBitsMin || BN_num_bits(n.get()) > kRsaBitsMax) return nullptr;
  // With an exponent of 1 everybody can sign.
  if (BN_is_one(e.get()) == 1 || BN_is_odd(e.get()) == 0 || BN_num_bits(e.get()) > kRsaExponentBitsMax)
    return nullptr;
  const auto parts = Own(OSSL_PARAM_BLD_new(), OSSL_PARAM_BLD_free);
  OSSL_PARAM_BLD_push_BN(parts.get(), OSSL_PKEY_PARAM_RSA_N, n.get());
  OSSL_PARAM_BLD_push_BN(parts.get(), OSSL_PKEY_PARAM_RSA_E, e.get());
  return KeyOf("RSA", parts.get());
}

EVP_PKEY* P256Key(JsonValue jwk) {
  const std::string x = Decoded(jwk, "x");
  const std::string y = Decoded(jwk, "y");
  if (x.size() != kCoordinateBytes || y.size() != kCoordinateBytes) return nullptr;
  const std::string point = absl::StrCat("\x04", x, y);  // OpenSSL refuses one that is not on the curve
  const auto parts = Own(OSSL_PARAM_BLD_new(), OSSL_PARAM_BLD_free);
  OSSL_PARAM_BLD_push_utf8_string(parts.get(), OSSL_PKEY_PARAM_GROUP_NAME, "P-256", 0);
  OSSL_PARAM_BLD_push_octet_string(parts.get(), OSSL_PKEY_PARAM_PUB_KEY, point.data(), point.size());
  return KeyOf("EC", parts.get());
}

EVP_PKEY* Ed25519Key(JsonValue jwk) {
  const std::string x = Decoded(jwk, "x");
  if (x.size() != kCoordinateBytes) return nullptr;
  return EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, nullptr, BytesOf(x), x.size());
}

bool IsForVerifying(JsonValue jwk) {
  if (jose::Member(jwk, "d").has_value()) return false;
  if (jose::Member(jwk, "use").has_value() && jose::Text(jwk, "use") != "sig") return false;
  const std::optional<JsonValue> operations = jose::Member(jwk, "key_ops");
  if (!operations.has_value()) return true;
  for (const JsonValue operation : *operations) {
    if (operation.text() == "verify") return operations->is_array();
  }
  return false;
}

std::optional<IssuerKey> ReadKey(JsonValue jwk) {
  if (!IsForVerifying(jwk)) return std::nullopt;
  const std::string_view type = jose::Text(jwk, "kty");
  const std::string_view curve = jose::Text(jwk, "crv");
  IssuerKey key;
  key.kid = jose::Text(jwk, "kid");
  if (type == "RSA") {
    key.algorithm = jose::Text(jwk, "alg") == "PS256" ? Algorithm::kPs256 : Algorithm::kRs256;
    key.also_ps256 = !jose::Member(jwk, "alg").has_value();
    key.key.reset(RsaKey(jwk), EVP_PKEY_free);
  } else if (type == "EC" && curve == "P-256") {
    key.algorithm = Algorithm::kEs256;
    key.key.reset(P256Key(jwk), EVP_PKEY_free);
  } else if (type == "OKP" && curve == "Ed25519") {
    key.algorithm = Algorithm::kEdDsa;
    key.key.reset(Ed25519Key(jwk), EVP_PKEY_free);
  }
  ERR_clear_error();
  if (key.key == nullptr) return std::nullopt;
  if (jose::Member(jwk, "alg").has_value() && jose::AlgorithmNamed(jose::Text(jwk, "alg")) != key.algorithm)
    return std::nullopt;
  return key;
}

/// JWS has the two numbers of ECDSA side by side; OpenSSL wants them in DER.
std::string DerOf(std::string_view signature) {
  const auto pair = Own(ECDSA_SIG_new(), ECDSA_SIG_free);
  ECDSA_SIG_set0(pair.get(), NumberOf(signature.substr(0, kCoordinateBytes)).release(),
                 NumberOf(signature.substr(kCoordinateBytes)).release());
  std::string der(static_cast<size_t>(std::max(i2d_ECDSA_SIG(pair.get(), nullptr), 0)), '\0');
  auto* out = reinterpret_cast<unsigned char*>(der.data());
  if (!der.empty()) i2d_ECDSA_SIG(pair.get(), &out);
  return der;
}

/// RFC 7518, section 3.5: the salt is as long as the hash.
bool UsePssPadding(EVP_PKEY_CTX* context) {
  return EVP_PKEY_CTX_set_rsa_padding(context, RSA_PKCS1_PSS_PADDING) > 0 &&
         EVP_PKEY_CTX_set_rsa_pss_saltlen(context, RSA_PSS_SALTLEN_DIGEST) > 0;
}

}  // namespace

bool IssuerKey::HasSigned(std::string_view text, std::string_view signature) const {
  std::string der;
  if (algorithm == Algorithm::kEs256) {
    if (signature.size() != 2 * kCoordinateBytes) return false;
    der = DerOf(signature);
    signature = der;
  }
  const auto context = Own(EVP_MD_CTX_new(), EVP_MD_CTX_free);
  const EVP_MD* hash = algorithm == Algorithm::kEdDsa ? nullptr : EVP_sha256();
  EVP_PKEY_CTX* parameters = nullptr;  // owned by `context`
  const bool good =
      EVP_DigestVerifyInit(context.get(), &parameters, hash, nullptr, key.get()) == 1 &&
      (algorithm != Algorithm::kPs256 || UsePssPadding(parameters)) &&
      EVP_DigestVerify(context.get(), BytesOf(signature), signature.size(), BytesOf(text), text.size()) == 1;
  ERR_clear_error();  // a TLS connection of this thread would take them for its own
  return good;
}

absl::StatusOr<KeySet> KeySet::Parse(std::string_view text) {
  if (text.size() > kBytesMax)
    return absl::InvalidArgumentError(absl::StrCat("the key set has more than ", kBytesMax, " bytes"));
  JsonDocument document;
  if (!document.Parse(text).ok()) return absl::InvalidArgumentError("the key set is not valid JSON");
  const std::optional<JsonValue> listed = jose::Member(document.root(), "keys");
  if (!listed.has_value() || !listed->is_array())
    return absl::InvalidArgumentError("the key set has no `keys` array");
  KeySet set;
  set.digest = Sha256(text);
  for (const JsonValue jwk : *listed) {
    if (std::optional<IssuerKey> key = ReadKey(jwk)) set.keys.push_back(*std::move(key));
    if (set.keys.size() > kKeysMax)
      return absl::InvalidArgumentError(absl::StrCat("the key set has more than ", kKeysMax, " keys"));
  }
  if (set.keys.empty())
    return absl::InvalidArgumentError(
        "the key set has no public key for ES256, EdDSA, or RS256 or PS256 with at least 2048 bits");
  return set;
}

const IssuerKey* KeySet::Find(std::string_view kid, Algorithm algorithm) const {
  const IssuerKey* found = nullptr;
  for (const IssuerKey& key : keys) {
    const bool fits = key.algorithm == algorithm || (key.also_ps256 && algorithm == Algorithm::kPs256);
    if (!fits || (!kid.empty() && key.kid != kid)) continue;
    if (found != nullptr) return nullptr;
    found = &key;
  }
  return found;
}

bool KeySet::Names(std::string_view kid) const {
  return std::any_of(keys.begin(), keys.end(), [&](const IssuerKey& key) { return key.kid == kid; });
}

}  // namespace paxledger
