#pragma once

#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/evp.h>

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "absl/strings/escaping.h"
#include "base/bytes.h"
#include "base/check.h"
#include "base/digest.h"
#include "base/durable_file.h"
#include "services/auth/issuer.h"

namespace paxledger {

/// Members of a JSON object: name, and value as JSON text. An empty value leaves the member out.
using TestMembers = std::map<std::string, std::string>;

/// An issuer of access tokens with one key, made anew. Shares no code with what verifies them.
/// Example: TestIssuer issuer;
///          TokenVerifier verifier({issuer.Options(folder + "/keys.json")}, "", nullptr, clock);  // then Start()
///          issuer.Token(now_s, {{"scope", R"("transfers:post")"}, {"cnf", TestIssuer::BoundTo(digest)}});
class TestIssuer {
 public:
  static constexpr const char* kIssuer = "https://issuer.test";
  static constexpr const char* kAudience = "https://ledger.test";

  /// `algorithm`: ES256, EdDSA or RS256.
  explicit TestIssuer(std::string algorithm = "EdDSA", std::string kid = "k1", size_t rsa_bits = 2048)
      : algorithm_(std::move(algorithm)),
        kid_(std::move(kid)),
        key_(Make(algorithm_, rsa_bits), EVP_PKEY_free) {
    Check(key_ != nullptr, "a key is made");
  }

  static std::string Encode(std::string_view bytes) { return absl::WebSafeBase64Escape(ToAbsl(bytes)); }
  static std::string Quoted(std::string_view text) { return '"' + std::string(text) + '"'; }
  /// The value of `cnf`.
  static std::string BoundTo(const Digest& certificate) {
    return Object({{"x5t#S256", Quoted(Encode(certificate.view()))}});
  }
  static std::string Object(TestMembers members, const TestMembers& changes = {}) {
    for (const auto& [name, value] : changes) members[name] = value;
    std::string out;
    for (const auto& [name, value] : members) {
      if (!value.empty()) out.append(out.empty() ? "" : ",").append(Quoted(name)).append(":").append(value);
    }
    return "{" + out + "}";
  }

  /// The public key as a JWK.
  std::string Key(const TestMembers& changes = {}) const {
    TestMembers key{{"kid", Quoted(kid_)}};
    if (algorithm_ == "RS256") {
      key.insert({{"kty", R"("RSA")"},
                  {"n", Number(OSSL_PKEY_PARAM_RSA_N, 0)},
                  {"e", Number(OSSL_PKEY_PARAM_RSA_E, 0)}});
    } else if (algorithm_ == "ES256") {
      key.insert({{"kty", R"("EC")"},
                  {"crv", R"("P-256")"},
                  {"x", Number(OSSL_PKEY_PARAM_EC_PUB_X, 32)},
                  {"y", Number(OSSL_PKEY_PARAM_EC_PUB_Y, 32)}});
    } else {
      std::string x(32, 0);
      size_t size = x.size();
      Check(EVP_PKEY_get_raw_public_key(key_.get(), BytesOf(x), &size) == 1, "the key has a public part");
      key.insert({{"kty", R"("OKP")"}, {"crv", R"("Ed25519")"}, {"x", Quoted(Encode(x))}});
    }
    return Object(std::move(key), changes);
  }
  std::string KeySet() const { return R"({"keys":[)" + Key() + "]}"; }

  /// Writes the key set to `path`, and names it. The caller adds `rights` and `ledgers`.
  IssuerOptions Options(const std::string& path) const {
    Check(ReplaceFile(path, KeySet(), 0600).ok(), "the key set is written");
    return {.name = "test", .issuer = kIssuer, .audience = kAudience, .key_set_file = path};
  }

  /// A good token of "alice" (client "shop", jti "t1", scope "accounts:read") for ten minutes from `now_s`, but for the
  /// changes.
  std::string Token(int64_t now_s, const TestMembers& claims = {}, const TestMembers& header = {}) const {
    const TestMembers good_header{{"alg", Quoted(algorithm_)}, {"kid", Quoted(kid_)}, {"typ", R"("at+jwt")"}};
    const TestMembers good_claims{{"iss", Quoted(kIssuer)},
                                  {"aud", Quoted(kAudience)},
                                  {"sub", R"("alice")"},
                                  {"client_id", R"("shop")"},
                                  {"jti", R"("t1")"},
                                  {"scope", R"("accounts:read")"},
                                  {"iat", std::to_string(now_s)},
                                  {"exp", std::to_string(now_s + 600)}};
    return Sign(Encode(Object(good_header, header)) + "." + Encode(Object(good_claims, claims)));
  }

  /// `text`, a dot, and its signature.
  std::string Sign(std::string text) const {
    const std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> context(EVP_MD_CTX_new(), EVP_MD_CTX_free);
    const EVP_MD* hash = algorithm_ == "EdDSA" ? nullptr : EVP_sha256();
    std::string signature(1024, 0);
    size_t size = signature.size();
    Check(EVP_DigestSignInit(context.get(), nullptr, hash, nullptr, key_.get()) == 1 &&
              EVP_DigestSign(context.get(), BytesOf(signature), &size, BytesOf(text), text.size()) == 1,
          "the key signs");
    signature.resize(size);
    if (algorithm_ == "ES256") {
      const unsigned char* der = BytesOf(signature);
      ECDSA_SIG* pair = d2i_ECDSA_SIG(nullptr, &der, static_cast<long>(size));
      signature = Padded(ECDSA_SIG_get0_r(pair), 32) + Padded(ECDSA_SIG_get0_s(pair), 32);
      ECDSA_SIG_free(pair);
    }
    return text + "." + Encode(signature);
  }

 private:
  static EVP_PKEY* Make(const std::string& algorithm, size_t rsa_bits) {
    if (algorithm == "RS256") return EVP_PKEY_Q_keygen(nullptr, nullptr, "RSA", rsa_bits);
    if (algorithm == "ES256") return EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256");
    return EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519");
  }
  static unsigned char* BytesOf(std::string& text) { return reinterpret_cast<unsigned char*>(text.data()); }
  static std::string Padded(const BIGNUM* number, int bytes) {
    std::string out(static_cast<size_t>(bytes), 0);
    BN_bn2binpad(number, BytesOf(out), bytes);
    return out;
  }
  /// `bytes` 0: as few as it takes.
  std::string Number(const char* name, int bytes) const {
    BIGNUM* number = nullptr;
    Check(EVP_PKEY_get_bn_param(key_.get(), name, &number) == 1, "the key has this number");
    const std::string out = Padded(number, bytes == 0 ? BN_num_bytes(number) : bytes);
    BN_free(number);
    return Quoted(Encode(out));
  }

  std::string algorithm_;
  std::string kid_;
  std::shared_ptr<EVP_PKEY> key_;
};

}  // namespace paxledger
