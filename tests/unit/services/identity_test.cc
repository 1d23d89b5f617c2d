#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <unistd.h>

#include <atomic>
#include <filesystem>
#include <future>
#include <memory>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "services/auth/access_token.h"
#include "services/auth/door_key.h"
#include "services/auth/issuer_keys.h"
#include "services/auth/providers.h"
#include "services/auth/token_verifier.h"
#include "services/http_client/outbound.h"
#include "tests/integration/test_certificates.h"
#include "tests/unit/services/test_tokens.h"

namespace paxledger {
namespace {

using jose::Algorithm;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr int64_t kNow = 1'800'000'000;
constexpr int64_t kSecond = 1'000'000;

std::string SetOf(const std::string& keys) { return R"({"keys":[)" + keys + "]}"; }

class InFolder : public testing::Test {
 protected:
  InFolder() { std::filesystem::create_directories(folder); }
  ~InFolder() override { std::filesystem::remove_all(folder); }

  const std::string folder = testing::TempDir() + "identity_test." + std::to_string(::getpid());
};

// --- the signing secret ---

using SigningSecrets = InFolder;

TEST_F(SigningSecrets, AgreeWithThePublishedVectors) {
  // RFC 4231, test case 2; RFC 5869, test case 3.
  EXPECT_EQ(ToHex(HmacSha256("Jefe", "what do ya want for nothing?")),
            "5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843");
  EXPECT_EQ(ToHex(DoorKey::Of(std::string(22, '\x0b')).Derive("")),
            "8da4e775a563c18f715f802a063c5a31b8a11f5c5ee1879ec3454e5f3c738d2d");
  EXPECT_NE(DoorKey::Of("a").Derive("x"), DoorKey::Of("a").Derive("y"));
  EXPECT_TRUE(SameSecret("ab", "ab"));
  EXPECT_FALSE(SameSecret("ab", "ac") || SameSecret("ab", "a"));
}

TEST_F(SigningSecrets, AreLongEnoughAndTheSameWithOrWithoutALineEnd) {
  const std::string path = folder + "/door.key";
  EXPECT_TRUE(absl::IsNotFound(DoorKey::Read(path).status()));
  EXPECT_TRUE(absl::IsNotFound(DoorKey::Read(folder).status()));
  ASSERT_TRUE(ReplaceFile(path, std::string(31, 'k') + "\n", 0600).ok());
  EXPECT_TRUE(absl::IsInvalidArgument(DoorKey::Read(path).status()));
  ASSERT_TRUE(ReplaceFile(path, std::string(32, 'k') + "\r\n", 0600).ok());
  EXPECT_EQ(DoorKey::Read(path).value().id(), DoorKey::Of(std::string(32, 'k')).id());
}

// --- key sets ---

TEST(KeySets, VerifyThePublishedSignaturesAndNoOthers) {
  const std::string payload =
      "eyJpc3MiOiJqb2UiLA0KICJleHAiOjEzMDA4MTkzODAsDQogImh0dHA6Ly9leGFtcGxlLmNvbS9pc19yb290Ijp0cnVlfQ";
  struct Vector {
    Algorithm algorithm;
    std::string key, text, signature;
  };
  const Vector vectors[] = {
      // RFC 7515, appendix A.2
      {Algorithm::kRs256,
       R"({"kty":"RSA","e":"AQAB","n":")"
       "ofgWCuLjybRlzo0tZWJjNiuSfb4p4fAkd_wWJcyQoTbji9k0l8W26mPddxHmfHQp-Vaw-4qPCJrcS2mJPMEzP1Pt0Bm4d4Ql"
       "L-yRT-SFd2lZS-pCgNMsD1W_YpRPEwOWvG6b32690r2jZ47soMZo9wGzjb_7OMg0LOL-bSf63kpaSHSXndS5z5rexMdbBYUs"
       "LA9e-KXBdQOS-UTo7WTBEMa2R2CapHg665xsmtdVMTBQY4uDZlxvb3qCo5ZwKh9kG4LT6_I5IhlJH7aGhyxXFvUK-DWNmoud"
       "F8NAco9_h9iaGNj8q2ethFkMLs91kzk2PAcDTW9gb54h4FRWyuXpoQ\"}",
       "eyJhbGciOiJSUzI1NiJ9." + payload,
       "cC4hiUPoj9Eetdgtv3hF80EGrhuB__dzERat0XF9g2VtQgr9PJbu3XOiZj5RZmh7AAuHIm4Bh-0Qc_lF5YKt_O8W2Fp5jujG"
       "bds9uJdbF9CUAr7t1dnZcAcQjbKBYNX4BAynRFdiuB--f_nZLgrnbyTyWzO75vRK5h6xBArLIARNPvkSjtQBMHlb1L07Qe7K"
       "0GarZRmB_eSN9383LcOLn6_dO--xi12jzDwusC-eOkHWEsqtFZESc6BfI7noOPqvhJ1phCnvWh6IeYI2w9QOYEUipUTI8np6"
       "LbgGY9Fs98rqVt5AXLIhWkWywlVmtVrBp0igcN_IoypGlUPQGe77Rw"},
      // RFC 7515, appendix A.3
      {Algorithm::kEs256,
       R"({"kty":"EC","crv":"P-256","x":"f83OJ3D2xF1Bg8vub9tLe1gHMzV76e8Tus9uPHvRVEU",)"
       R"("y":"x_FEzRu9m36HLN_tue659LNpXW6pCyStikYjKIWI5a0"})",
       "eyJhbGciOiJFUzI1NiJ9." + payload,
       "DtEhU3ljbEg8L38VWAfUAqOyKAM6-Xx-F4GawxaepmXFCgfTjDxw5djxLa8ISlSApmWQxfKTUJqPP3-Kg6NU1Q"},
      // RFC 8037, appendix A.4
      {Algorithm::kEdDsa,
       R"({"kty":"OKP","crv":"Ed25519","x":"11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"})",
       "eyJhbGciOiJFZERTQSJ9.RXhhbXBsZSBvZiBFZDI1NTE5IHNpZ25pbmc",
       "hgyY0il_MGCjP0JzlnLWG1PPOt7-09PGcvMg3AIbQR6dWbhijcNR4ki4iylGjg5BhVsPt9g7sVvpAr_MuM0KAg"}};
  for (const Vector& vector : vectors) {
    SCOPED_TRACE(vector.key);
    const IssuerKey key = KeySet::Parse(SetOf(vector.key)).value().keys.at(0);
    std::string signature = jose::Decode(vector.signature).value();
    EXPECT_EQ(key.algorithm, vector.algorithm);
    EXPECT_TRUE(key.HasSigned(vector.text, signature));
    EXPECT_FALSE(key.HasSigned(vector.text + "A", signature));
    for (const std::string& other :
         {std::string(), signature + '\0', '\0' + signature, std::string(signature.size(), '\0')})
      EXPECT_FALSE(key.HasSigned(vector.text, other));
    signature[20] ^= 1;
    EXPECT_FALSE(key.HasSigned(vector.text, signature));
    EXPECT_EQ(ERR_peek_error(), 0U);
  }
}

TEST(KeySets, PassOverKeysThatAreWeakOrForSomethingElse) {
  const TestIssuer ec("ES256");
  const TestIssuer rsa("RS256");
  const std::string good = ec.Key({{"use", R"("sig")"}, {"alg", R"("ES256")"}, {"key_ops", R"(["verify"])"}});
  for (const std::string& key :
       {TestIssuer("RS256", "k1", 1024).Key(), rsa.Key({{"e", R"("AQ")"}}), rsa.Key({{"e", ""}}),
        rsa.Key({{"alg", R"("PS384")"}}), rsa.Key({{"alg", R"("ES256")"}}), ec.Key({{"use", R"("enc")"}}),
        ec.Key({{"key_ops", R"(["encrypt"])"}}), ec.Key({{"d", R"("AQ")"}}), ec.Key({{"crv", R"("P-384")"}}),
        ec.Key({{"y", TestIssuer::Quoted(TestIssuer::Encode(std::string(32, '\x01')))}}),
        TestIssuer("EdDSA").Key({{"crv", R"("X25519")"}}), std::string(R"({"kty":"oct","k":"AQ"})"),
        std::string("7")}) {
    EXPECT_FALSE(KeySet::Parse(SetOf(key)).ok()) << key;
    EXPECT_EQ(KeySet::Parse(SetOf(std::string(key).append(",").append(good))).value().keys.size(), 1U) << key;
  }
  for (const char* text : {"", "[]", "{}", R"({"keys":{}})", R"({"keys":[]})"})
    EXPECT_FALSE(KeySet::Parse(text).ok());
}

class KeysOfAnIssuer : public testing::Test {
 protected:
  void Read(int64_t at_s, const std::string& kid) {
    keys.Begin();
    End(at_s, kid);
  }
  /// An empty `kid`: the reading fails.
  void End(int64_t at_s, const std::string& kid) {
    const absl::StatusOr<KeySet> set = KeySet::Parse(TestIssuer("EdDSA", kid).KeySet());
    keys.End(kid.empty() ? nullptr : std::make_unique<const KeySet>(*set), at_s * kSecond);
  }
  absl::StatusCode Find(int64_t at_s, const std::string& kid) {
    return keys.Find(kid, Algorithm::kEdDsa, at_s * kSecond).status().code();
  }
  bool IsDue(int64_t at_s) const { return keys.due_us() <= at_s * kSecond; }

  IssuerOptions options;
  IssuerKeys keys{options};
};

TEST_F(KeysOfAnIssuer, AreReadEveryFiveMinutesAndReplacedWhole) {
  EXPECT_TRUE(IsDue(0));
  EXPECT_EQ(Find(0, "old"), absl::StatusCode::kUnavailable);
  Read(0, "old");
  EXPECT_EQ(Find(1, "old"), absl::StatusCode::kOk);
  EXPECT_FALSE(IsDue(299));
  EXPECT_TRUE(IsDue(300));
  Read(300, "new");
  EXPECT_EQ(Find(300, "new"), absl::StatusCode::kOk);
  EXPECT_NE(Find(300, "old"), absl::StatusCode::kOk);
}

TEST_F(KeysOfAnIssuer, AreReadOnceInThirtySecondsHoweverManyUnknownKeysCome) {
  Read(0, "k");
  int readings = 0;
  for (int64_t at_s = 1; at_s <= 300; ++at_s) {
    const absl::StatusCode found = Find(at_s, "junk" + std::to_string(at_s));
    EXPECT_EQ(found, IsDue(at_s) ? absl::StatusCode::kUnavailable : absl::StatusCode::kUnauthenticated);
    EXPECT_EQ(Find(at_s, "k"), absl::StatusCode::kOk);
    if (IsDue(at_s)) Read(at_s, ++readings % 2 == 0 ? "k" : "");
  }
  EXPECT_EQ(readings, 10);
}

TEST_F(KeysOfAnIssuer, AreReadAgainForAKeyThatCameDuringAReading) {
  Read(0, "old");
  keys.Begin();
  EXPECT_EQ(Find(300, "new"), absl::StatusCode::kUnavailable);
  EXPECT_FALSE(IsDue(300));
  End(301, "old");
  EXPECT_EQ(Find(301, "new"), absl::StatusCode::kUnavailable);
  EXPECT_TRUE(IsDue(301));
}

TEST_F(KeysOfAnIssuer, ServeThroughADayOfOutageAndNoLonger) {
  Read(0, "k");
  Read(300, "");
  EXPECT_FALSE(IsDue(329));
  EXPECT_TRUE(IsDue(330));
  EXPECT_EQ(Find(300 + 86'399, "k"), absl::StatusCode::kOk);
  EXPECT_EQ(Find(300 + 86'400, "k"), absl::StatusCode::kUnavailable);
}

// --- tokens ---

class SetClock : public Clock {
 public:
  int64_t WallMicros() override { return now_s * kSecond; }
  int64_t MonotonicMicros() override { return (now_s - kNow) * kSecond; }
  std::atomic<int64_t> now_s = kNow;
};

/// Keeps the first request for the test to answer.
class HeldOutbound : public Outbound {
 public:
  using Done = absl::AnyInvocable<void(OutboundAnswer)>;
  void Send(OutboundRequest, Done done) override {
    if (!std::exchange(asked_, true)) first_.set_value(std::move(done));
  }
  absl::Status CheckUrl(std::string_view) const override { return absl::OkStatus(); }
  Done Await() { return first_.get_future().get(); }

 private:
  bool asked_ = false;
  std::promise<Done> first_;
};

class Tokens : public InFolder {
 protected:
  Tokens() { Start(issuer.Options(path)); }
  ~Tokens() override { verifier.reset(); }

  void Start(IssuerOptions options) {
    verifier.reset();
    outbound = std::make_unique<HeldOutbound>();
    verifier = std::make_unique<TokenVerifier>(std::vector{std::move(options)}, folder + "/kept",
                                               outbound.get(), clock);
    ASSERT_EQ(verifier->Start(), absl::OkStatus());
  }
  /// Empty: it is taken.
  std::string Refusal(const std::string& token, const ClientCertificate* certificate = nullptr) {
    const absl::Status status = verifier->Verify(token, certificate).status();
    EXPECT_TRUE(status.ok() || absl::IsUnauthenticated(status)) << status;
    return std::string(status.message());
  }
  absl::Status OnceRead(const std::string& token) {
    while (true) {
      absl::Status status = verifier->Verify(token, nullptr).status();
      if (!absl::IsUnavailable(status)) return status;
      std::this_thread::yield();
    }
  }

  const std::string path = folder + "/keys.json";
  const TestIssuer issuer{"ES256"};
  SetClock clock;
  std::unique_ptr<HeldOutbound> outbound;
  std::unique_ptr<TokenVerifier> verifier;
};

TEST_F(Tokens, OfEachAlgorithmSayWhoCalls) {
  for (const char* algorithm : {"ES256", "EdDSA", "RS256"}) {
    const TestIssuer signer(algorithm);
    Start(signer.Options(path));
    const std::string token = signer.Token(kNow, {{"scope", R"("payer  accounts:read")"}});
    EXPECT_TRUE(LooksLikeJwt(token));
    const std::shared_ptr<const TokenClaims> claims = verifier->Verify(token, nullptr).value();
    EXPECT_EQ(claims->issuer, verifier->FindIssuer(TestIssuer::kIssuer));
    EXPECT_EQ(claims->subject + claims->client_id + claims->jti, "aliceshopt1");
    EXPECT_THAT(claims->scopes, ElementsAre("payer", "accounts:read"));
    EXPECT_EQ(claims->expires_us, (kNow + 600) * kSecond);
    EXPECT_EQ(verifier->Verify(token, nullptr).value(), claims);
    EXPECT_THAT(Refusal(TestIssuer(algorithm).Token(kNow)), HasSubstr("signature"));
  }
  EXPECT_FALSE(LooksLikeJwt("a.b.c") || LooksLikeJwt("eye-key") || LooksLikeJwt("eyJ.a b.c"));
}

TEST_F(Tokens, AreTakenInAllFormsOfTheRfcs) {
  EXPECT_EQ(Refusal(issuer.Token(kNow, {}, {{"typ", R"("application/AT+JWT")"}, {"kid", ""}})), "");
  EXPECT_EQ(Refusal(issuer.Token(kNow, {{"aud", R"(["other","https://ledger.test"])"}, {"scope", ""}})), "");
  EXPECT_EQ(Refusal(issuer.Token(kNow, {{"exp", "1800003600.5"}, {"nbf", "1800000060"}})), "");
}

TEST_F(Tokens, AreRefusedForEachFaultOfTheirHeader) {
  const std::pair<TestMembers, const char*> table[] = {
      {{{"alg", R"("none")"}}, "not signed with"},
      {{{"alg", R"("HS256")"}}, "not signed with"},
      {{{"alg", R"("es256")"}}, "not signed with"},
      {{{"alg", ""}}, "not signed with"},
      {{{"alg", R"("RS256")"}}, "do not match exactly one key"},
      {{{"alg", R"("ES256","alg":"none")"}}, "not a signed JWT"},
      {{{"typ", R"("JWT")"}}, "`typ`"},
      {{{"typ", ""}}, "`typ`"},
      {{{"kid", "1"}}, "`kid`"},
      {{{"crit", R"(["exp"])"}}, "`crit`"},
      {{{"jwk", issuer.Key()}}, "`jwk`"},
      {{{"jku", R"("https://issuer.test/keys")"}}, "`jku`"},
      {{{R"(\u006aku)", R"("https://issuer.test/keys")"}}, "`jku`"},
      {{{"x5u", R"("https://issuer.test/chain")"}}, "`x5u`"},
      {{{"x5c", R"(["AQ=="])"}}, "`x5c`"}};
  for (const auto& [header, cause] : table)
    EXPECT_THAT(Refusal(issuer.Token(kNow, {}, header)), HasSubstr(cause)) << TestIssuer::Object(header);
}

TEST_F(Tokens, AreRefusedForEachFaultOfTheirClaims) {
  const std::pair<TestMembers, const char*> table[] = {
      {{{"iss", R"("https://issuer.test/")"}}, "issuer is not configured"},
      {{{"aud", R"("https://other.test")"}}, "another audience"},
      {{{"aud", "[]"}}, "another audience"},
      {{{"aud", R"({"https://ledger.test":"x"})"}}, "`aud`"},
      {{{"sub", R"("a\nb")"}}, "`sub`"},
      {{{"sub", TestIssuer::Quoted(std::string(256, 'a'))}}, "`sub`"},
      {{{"scope", R"(["payer"])"}}, "`scope`"},
      {{{"exp", R"("1800000600")"}}, "`exp`"},
      {{{"exp", "1800000600.0e9"}}, "`exp`"},
      {{{"exp", "99999999999999999999"}}, "`exp`"},
      {{{"exp", "1800003601"}}, "lifetime longer"},
      {{{"iat", "1800000061"}}, "not valid yet"},
      {{{"nbf", "1800000061"}}, "not valid yet"},
      {{{"nbf", "null"}}, "`nbf`"},
      {{{"cnf", R"({"jkt":"AQ"})"}}, "`cnf`"},
      {{{"cnf", R"({"jkt":"AQ",)" + TestIssuer::BoundTo(Sha256("c")).substr(1)}}, "`cnf`"},
      {{{"more", TestIssuer::Quoted(std::string(AccessToken::kBytesMax, 'a'))}}, "more than 14336"}};
  for (const auto& [claims, cause] : table)
    EXPECT_THAT(Refusal(issuer.Token(kNow, claims)), HasSubstr(cause)) << TestIssuer::Object(claims);
  for (const std::string name : {"iss", "aud", "sub", "client_id", "jti", "iat", "exp"})
    EXPECT_THAT(Refusal(issuer.Token(kNow, {{name, ""}})), HasSubstr("`" + name + "`"));
}

TEST_F(Tokens, OfAProviderAreAcceptedOnlyWithItsPreset) {
  const std::string token =
      issuer.Token(kNow, {{"client_id", ""}, {"azp", R"("shop")"}, {"jti", ""}}, {{"typ", R"("JWT")"}});
  EXPECT_THAT(Refusal(token), HasSubstr("set `provider`"));
  IssuerOptions options = issuer.Options(path);
  ASSERT_EQ(ApplyProviderPreset("auth0", &options), absl::OkStatus());
  Start(options);
  const std::string signed_text = token.substr(0, token.rfind('.'));
  const std::string signed_again = issuer.Sign(signed_text);
  ASSERT_NE(signed_again, token);
  for (const std::string& one : {token, signed_again})
    EXPECT_EQ(verifier->Verify(one, nullptr).value()->jti, Sha256(signed_text).hex());
}

TEST(TokenProfiles, RejectSettingsThatDoNotFitTogether) {
  const std::pair<TokenProfile, const char*> table[] = {{{.token_types = {"id+jwt"}}, "`token_types`"},
                                                        {{.type_claim = "typ"}, "`type_value`"},
                                                        {{.scope_claims = {""}}, "`scope_claims`"},
                                                        {{.audience_optional = true}, "`scope_prefix`"}};
  for (const auto& [profile, named] : table)
    EXPECT_THAT(std::string(CheckTokenProfile(profile).message()), HasSubstr(named));
}

TEST_F(Tokens, AreRefusedWithThePublicKeyAsASecretOrWithoutASignature) {
  for (const char* algorithm : {R"("HS256")", R"("ES256")", R"("none")"}) {
    std::string text = issuer.Token(kNow, {}, {{"alg", algorithm}});
    text.resize(text.rfind('.'));
    EXPECT_NE(Refusal(text + "." + TestIssuer::Encode(HmacSha256(issuer.Key(), text))), "");
    EXPECT_NE(Refusal(text + "."), "");
    EXPECT_NE(Refusal(text), "");
  }
}

TEST_F(Tokens, AreRefusedWithAnyCharacterChanged) {
  const std::string token = issuer.Token(kNow);
  ASSERT_EQ(Refusal(token), "");
  for (size_t i = 0; i < token.size(); ++i) {
    std::string changed = token;
    ++changed[i];
    EXPECT_FALSE(verifier->Verify(changed, nullptr).ok()) << i;
  }
  for (const char* end : {"=", "==", " ", ".", ".a.b"}) EXPECT_NE(Refusal(token + end), "");
}

TEST_F(Tokens, EndAlthoughTheyAreRemembered) {
  const std::string token = issuer.Token(kNow - 600);
  clock.now_s = kNow + 59;
  EXPECT_EQ(Refusal(token), "");
  clock.now_s = kNow + 60;
  EXPECT_THAT(Refusal(token), HasSubstr("expired"));
}

TEST_F(Tokens, ThatAreBoundNeedTheirCertificateEachTime) {
  const ClientCertificate own{Sha256("own"), {}};
  const ClientCertificate other{Sha256("other"), {}};
  const std::string token = issuer.Token(kNow, {{"cnf", TestIssuer::BoundTo(own.sha256)}});
  for (int round = 0; round < 2; ++round) {
    EXPECT_THAT(Refusal(token), HasSubstr("bound"));
    EXPECT_THAT(Refusal(token, &other), HasSubstr("bound"));
    EXPECT_EQ(Refusal(token, &own), "");
  }
}

TEST_F(Tokens, EndWithTheirKeyAlthoughTheyAreRemembered) {
  const std::string old_token = issuer.Token(kNow);
  ASSERT_EQ(Refusal(old_token), "");
  const TestIssuer next("EdDSA", "k2");
  next.Options(path);
  EXPECT_EQ(OnceRead(next.Token(kNow)), absl::OkStatus());
  EXPECT_THAT(Refusal(old_token), HasSubstr("not in its issuer's key set"));
}

TEST_F(Tokens, AreTakenAfterARestartWhileTheirIssuerIsAway) {
  IssuerOptions options = issuer.Options(path);
  options.key_set_file = "";
  options.key_set_url = "https://issuer.test/keys";
  options.outage_s_max = 10;
  const std::string token = issuer.Token(kNow);
  const auto is_unavailable = [&] { return absl::IsUnavailable(verifier->Verify(token, nullptr).status()); };
  Start(options);
  EXPECT_TRUE(is_unavailable());
  outbound->Await()({.status = 200, .body = issuer.KeySet()});
  EXPECT_EQ(OnceRead(token), absl::OkStatus());

  Start(options);
  HeldOutbound::Done late = outbound->Await();
  clock.now_s = kNow + 309;
  EXPECT_EQ(Refusal(token), "");
  clock.now_s = kNow + 310;
  EXPECT_TRUE(is_unavailable());
  Start(options);
  late({.status = 200, .body = issuer.KeySet()});  // for a verifier that is gone
  EXPECT_TRUE(is_unavailable()) << "a restart makes no set younger";

  clock.now_s = kNow;
  options.key_set_url += "/other";
  Start(options);
  EXPECT_TRUE(is_unavailable()) << "what was kept is of another URL";
}

TEST_F(Tokens, OfAnIssuerThatIsNamedWronglyStopTheStart) {
  const auto start = [&](const std::function<void(IssuerOptions&)>& change, size_t copies = 1) {
    IssuerOptions options = issuer.Options(path);
    change(options);
    return std::string(
        TokenVerifier(std::vector(copies, options), "", outbound.get(), clock).Start().message());
  };
  EXPECT_THAT(start([](IssuerOptions& o) { o.name = "../x"; }), HasSubstr("`name`"));
  EXPECT_THAT(start([](IssuerOptions& o) { o.audience = ""; }), HasSubstr("`audience`"));
  EXPECT_THAT(start([](IssuerOptions& o) { o.life_s_max = 0; }), HasSubstr("`life_s_max`"));
  EXPECT_THAT(start([](IssuerOptions& o) { o.key_set_file += "x"; }), HasSubstr("cannot read"));
  EXPECT_THAT(start([](IssuerOptions& o) { o.key_set_url = "https://issuer.test/"; }), HasSubstr("one of"));
  EXPECT_THAT(start([](IssuerOptions& o) {
                o.key_set_url = std::exchange(o.key_set_file, "").insert(0, "http://a");
              }),
              HasSubstr("https://"));
  EXPECT_THAT(start([](IssuerOptions&) {}, 2), HasSubstr("the same"));
}

// --- client certificates ---

/// Handshakes in memory.
class ClientCertificates : public InFolder {
 protected:
  using Context = std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)>;

  ClientCertificates() { EXPECT_TRUE(AskForClientCertificates(server.get(), clients.ca()).ok()); }

  static Context ContextOf(const TestCertificates::Files& files) {
    Context context(SSL_CTX_new(TLS_method()), SSL_CTX_free);
    if (files.certificate.empty()) return context;
    SSL_CTX_use_certificate_chain_file(context.get(), files.certificate.c_str());
    SSL_CTX_use_PrivateKey_file(context.get(), files.key.c_str(), SSL_FILETYPE_PEM);
    return context;
  }

  /// What the server makes of the client, which must be the same when its session is resumed.
  std::shared_ptr<const ClientCertificate> Shown(const TestCertificates::Files& files) {
    const Context client = ContextOf(files);
    std::unique_ptr<SSL_SESSION, decltype(&SSL_SESSION_free)> session(nullptr, SSL_SESSION_free);
    std::shared_ptr<const ClientCertificate> seen[2];
    for (const int resumed : {0, 1}) {
      const std::unique_ptr<SSL, decltype(&SSL_free)> near(SSL_new(client.get()), SSL_free);
      const std::unique_ptr<SSL, decltype(&SSL_free)> far(SSL_new(server.get()), SSL_free);
      BIO* ends[2];
      BIO_new_bio_pair(&ends[0], 0, &ends[1], 0);
      SSL_set_bio(near.get(), ends[0], ends[0]);
      SSL_set_bio(far.get(), ends[1], ends[1]);
      SSL_set_session(near.get(), session.get());
      for (int turn = 0; turn < 3; ++turn) {
        SSL_connect(near.get());
        SSL_accept(far.get());
      }
      char none = 0;
      SSL_read(near.get(), &none, 1);  // its ticket
      EXPECT_TRUE(SSL_is_init_finished(far.get()));
      EXPECT_EQ(SSL_session_reused(far.get()), resumed);
      seen[resumed] = CertificateOf(far.get());
      session.reset(SSL_get1_session(near.get()));
      SSL_shutdown(near.get());
      SSL_shutdown(far.get());
    }
    EXPECT_EQ(seen[0] == nullptr, seen[1] == nullptr);
    if (seen[0] != nullptr && seen[1] != nullptr) {
      EXPECT_EQ(seen[0]->sha256, seen[1]->sha256);
      EXPECT_EQ(seen[0]->names, seen[1]->names);
    }
    return seen[0];
  }

  TestCertificates cluster{folder, "cluster"};
  TestCertificates clients{folder, "clients"};
  Context server = ContextOf(cluster.Issue("door"));
};

TEST_F(ClientCertificates, HaveNamesOnlyUnderTheClientAuthority) {
  const auto good =
      Shown(clients.Issue("shop", "DNS:Shop.example,URI:spiffe://corp/shop,email:a@b,IP:10.0.0.1,DNS:x:y"));
  ASSERT_NE(good, nullptr);
  EXPECT_THAT(good->names, ElementsAre("shop.example", "spiffe://corp/shop", "a@b"));
  SSL_CTX_load_verify_file(server.get(), cluster.ca().c_str());
  const auto foreign = Shown(cluster.Issue("node", "DNS:shop.example"));
  ASSERT_NE(foreign, nullptr);
  EXPECT_THAT(foreign->names, IsEmpty());
  EXPECT_NE(foreign->sha256, good->sha256);
}

TEST_F(ClientCertificates, ThatAreMissingOrExpiredAreNone) {
  EXPECT_EQ(Shown({}), nullptr);
  EXPECT_EQ(Shown(clients.Issue("late", "DNS:shop.example", -60)), nullptr);
}

TEST_F(ClientCertificates, NeedAnAuthorityThatIsNotTheClusters) {
  EXPECT_TRUE(CheckClientAuthority(clients.ca(), cluster.ca()).ok());
  EXPECT_FALSE(CheckClientAuthority(cluster.ca(), cluster.ca()).ok());
  EXPECT_FALSE(CheckClientAuthority(clients.ca(), clients.IssueFor("below", "CA:TRUE", "").certificate).ok());
  EXPECT_FALSE(AskForClientCertificates(server.get(), folder + "/missing.pem").ok());
}

}  // namespace
}  // namespace paxledger
