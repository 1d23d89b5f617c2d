#include <gtest/gtest.h>

#include <fstream>

#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"
#include "audit/proof/signing.h"
#include "base/bytes.h"
#include "base/text/hex.h"

namespace paxledger::audit {
namespace {

/// An Ed25519 private key (RFC 8410) in a file.
std::string KeyFile(const std::string& name, const std::string& seed_hex) {
  const std::string path = absl::StrCat(testing::TempDir(), "/", name);
  const std::string der = FromHex(absl::StrCat("302e020100300506032b657004220420", seed_hex));
  std::ofstream(path) << "-----BEGIN PRIVATE KEY-----\n"
                      << absl::Base64Escape(der) << "\n-----END PRIVATE KEY-----\n";
  return path;
}

TEST(SigningKey, SignsAsRfc8032Says) {
  absl::StatusOr<SigningKey> key = SigningKey::Read(
      KeyFile("rfc8032.key", "9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60"));
  ASSERT_TRUE(key.ok()) << key.status();
  const std::string signature = key->Sign("");
  EXPECT_EQ(
      ToHex(signature),
      "e5564300c360ac729086e2cc806e828a84877f1eb8e5d974d873e065224901555fb8821590a33bacc61e39701cf9b46bd25bf"
      "5f0595bbe24655141438e7a100b");
  EXPECT_TRUE(key->public_key().Verifies("", signature));
  EXPECT_FALSE(key->public_key().Verifies("x", signature));
  EXPECT_FALSE(key->public_key().Verifies("", signature.substr(1)));
  EXPECT_FALSE(key->public_key().Verifies("", ""));
}

TEST(SigningKey, ItsPublicHalfIsForOthers) {
  absl::StatusOr<SigningKey> one = SigningKey::Read(KeyFile("one.key", std::string(64, '1')));
  absl::StatusOr<SigningKey> two = SigningKey::Read(KeyFile("two.key", std::string(64, '2')));
  ASSERT_TRUE(one.ok() && two.ok());
  absl::StatusOr<PublicKey> read = PublicKey::FromPem(one->public_key().pem());
  ASSERT_TRUE(read.ok());
  EXPECT_EQ(*read, one->public_key());
  EXPECT_TRUE(read->Verifies("report 7", one->Sign("report 7")));
  EXPECT_FALSE(read->Verifies("report 7", two->Sign("report 7")));
  EXPECT_FALSE(PublicKey::FromPem("-----BEGIN PUBLIC KEY-----\nno\n-----END PUBLIC KEY-----\n").ok());
  EXPECT_FALSE(SigningKey::Read("/no/such/file").ok());
}

}  // namespace
}  // namespace paxledger::audit
