// The settings and formats of S3 and its credentials. No test here opens a connection.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>
#include <string>

#include "object_store/aws_config.h"
#include "object_store/aws_credentials.h"
#include "object_store/aws_responses.h"
#include "object_store/credential_process.h"
#include "tests/unit/backup/backup_world.h"

namespace paxledger::object_store {
namespace {

using ::testing::HasSubstr;

constexpr int64_t kMinuteUs = 60'000'000;

TEST(AwsSettings, TheConfigFileHasSectionsAndNestedKeys) {
  IniSections file = ParseIni(
      "stray = 1\n# note\n[ profile   night ] ; note\r\n  Region = eu-north-1\r\n  s3 =\n"
      "    addressing_style = path\n  not a setting\n  credential_process = get --as=x\n");
  EXPECT_EQ(file.size(), 1U);
  EXPECT_EQ(file["profile night"]["region"], "eu-north-1");
  EXPECT_EQ(file["profile night"]["s3.addressing_style"], "path");
  EXPECT_EQ(file["profile night"]["credential_process"], "get --as=x");
}

TEST(AwsSettings, TheBucketIsInTheHostNameWhereThatWorks) {
  EXPECT_EQ(*BucketUrl("", "eu-west-1", "pay", "auto"), "https://pay.s3.eu-west-1.amazonaws.com");
  EXPECT_EQ(*BucketUrl("", "eu-west-1", "pay.eu", "auto"), "https://s3.eu-west-1.amazonaws.com/pay.eu");
  EXPECT_EQ(*BucketUrl("", "cn-north-1", "pay", "path"), "https://s3.cn-north-1.amazonaws.com.cn/pay");
  EXPECT_EQ(*BucketUrl("https://store.example/", "r", "pay", "auto"), "https://store.example/pay");
  EXPECT_EQ(*BucketUrl("https://store.example:9", "r", "pay", "virtual"), "https://pay.store.example:9");
  EXPECT_FALSE(BucketUrl("", "r", "Pay_1", "virtual").ok());
  EXPECT_FALSE(BucketUrl("", "r", "pay", "host").ok());
}

TEST(AwsSettings, AContainersTokenIsNotSentAcrossANetworkInTheClear) {
  for (const char* url :
       {"http://127.0.0.1:1/keys", "http://[::1]/", "http://localhost", "https://keys.example"})
    EXPECT_TRUE(CheckContainerUrl(url).ok()) << url;
  for (const char* url : {"http://192.0.2.1/", "http://127.0.0.1.example/", "http://127.0.0.1@keys.example/",
                          "file:///keys", "/keys"})
    EXPECT_FALSE(CheckContainerUrl(url).ok()) << url;
}

TEST(AwsResponses, CredentialsMustBeCompleteAndFitInAHeader) {
  const std::string keys = R"("AccessKeyId": "id", "SecretAccessKey": "secret")";
  EXPECT_EQ(
      ParseProcessCredentials(
          R"({"Version": 1, "SessionToken": "t", "Expiration": "1970-01-01T01:00:01+01:00", )" + keys + "}"),
      (AwsCredentials{"id", "secret", "t", 1'000'000}));
  EXPECT_EQ(ParseProcessCredentials(R"({"Version": 2, )" + keys + "}"), std::nullopt);
  EXPECT_EQ(ParseContainerCredentials(R"({"Expiration": "soon", )" + keys + "}"), std::nullopt);
  EXPECT_EQ(ParseContainerCredentials(R"({"Token": "a\r\nb: c", )" + keys + "}"), std::nullopt);
  EXPECT_EQ(ParseContainerCredentials(R"({"AccessKeyId": "id"})"), std::nullopt);
}

TEST(AwsResponses, AnIncompleteListingIsNoListing) {
  EXPECT_TRUE(ParseListing("<ListBucketResult><Prefix/></ListBucketResult>").has_value());
  EXPECT_FALSE(ParseListing("<ListBucketResult><Contents><Key>a</Key>").has_value());
  EXPECT_FALSE(
      ParseListing("<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>").has_value());
  std::string nested;
  for (int level = 0; level < 1'000'000; ++level) nested += "<a>";
  EXPECT_FALSE(ParseListing(nested).has_value());
}

TEST(CredentialProcess, ItsOutputIsLimitedAndItsErrorsAreNotRepeated) {
  EXPECT_EQ(*RunCredentialProcess("printf '%s' \"a b\""), "a b");
  const absl::Status failed = RunCredentialProcess("echo hunter2; echo hunter2 >&2; exit 7").status();
  EXPECT_THAT(failed.ToString(), HasSubstr("exited with code 7"));
  EXPECT_THAT(failed.ToString(), testing::Not(HasSubstr("hunter2")));
  EXPECT_THAT(RunCredentialProcess("head -c 2000000 /dev/zero").status().ToString(),
              HasSubstr("more than 1048576 bytes"));
}

class CachedCredentials : public testing::Test {
 protected:
  absl::StatusOr<AwsCredentials> Fetch() {
    ++fetches_;
    if (!failure_.ok()) return failure_;
    return AwsCredentials{std::to_string(fetches_), "secret", "", clock_.WallMicros() + 60 * kMinuteUs};
  }

  backup::ManualClock clock_;
  int fetches_ = 0;
  absl::Status failure_ = absl::OkStatus();
  CredentialCache cache_{[this] { return Fetch(); }, clock_};
};

TEST_F(CachedCredentials, TheyAreRenewedBeforeTheyExpire) {
  EXPECT_EQ(cache_.Get()->key_id, "1");
  clock_.now_us += 54 * kMinuteUs;
  EXPECT_EQ(cache_.Get()->key_id, "1");
  clock_.now_us += 2 * kMinuteUs;
  EXPECT_EQ(cache_.Get()->key_id, "2");
}

TEST_F(CachedCredentials, TheyOutliveAFailedRenewalUntilTheyExpire) {
  ASSERT_TRUE(cache_.Get().ok());
  failure_ = absl::UnavailableError("away");
  clock_.now_us += 56 * kMinuteUs;
  EXPECT_EQ(cache_.Get()->key_id, "1");
  EXPECT_EQ(cache_.Get()->key_id, "1");
  EXPECT_EQ(fetches_, 2);
  clock_.now_us += 5 * kMinuteUs;
  EXPECT_EQ(cache_.Get().status(), failure_);
}

TEST_F(CachedCredentials, RepeatedRejectionsDoNotFloodTheSource) {
  ASSERT_TRUE(cache_.Get().ok());
  EXPECT_TRUE(*cache_.Replace());
  EXPECT_FALSE(*cache_.Replace());
  cache_.NoteAccepted();
  EXPECT_TRUE(*cache_.Replace());
  EXPECT_EQ(fetches_, 3);
}

}  // namespace
}  // namespace paxledger::object_store
