#include <algorithm>
#include <boost/url.hpp>
#include <filesystem>
#include <map>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/match.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/strip.h"
#include "base/bytes.h"
#include "base/text/moment.h"
#include "object_store/aws_config.h"
#include "object_store/folder_store.h"
#include "object_store/limits.h"
#include "object_store/object_store.h"
#include "object_store/s3_store.h"

namespace paxledger::object_store {
namespace {

constexpr int kReaderAttempts = 10;  // the pauses add up to at most 46 s
constexpr int kWriterAttempts = 5;   // and these to 1.5 s

using Parameters = std::map<std::string, std::string>;

absl::Status ReadVersionOptions(const Parameters& given, StoreUse use, S3Options* options) {
  const std::string versions = FirstNonEmpty({given.at("versions"), "original"});
  if (versions != "original" && versions != "current")
    return absl::InvalidArgumentError(absl::StrCat("versions=", versions, " must be original or current"));
  options->original_versions = versions == "original";
  if (given.at("as_of").empty()) return absl::OkStatus();
  if (use != StoreUse::kReader || !options->original_versions)
    return absl::InvalidArgumentError(
        "as_of= is only for reading a backup, and cannot be combined with versions=current");
  const absl::StatusOr<int64_t> as_of_us = ParseMoment(given.at("as_of"));
  if (!as_of_us.ok()) return as_of_us.status();
  options->as_of_us = *as_of_us;
  return absl::OkStatus();
}

absl::Status ReadEncryptionOptions(const Parameters& given, S3Options* options) {
  options->encryption = given.at("sse");
  options->kms_key_id = given.at("kms_key_id");
  const bool uses_kms = options->encryption == "aws:kms" || options->encryption == "aws:kms:dsse";
  if (!uses_kms && !options->encryption.empty() && options->encryption != "AES256")
    return absl::InvalidArgumentError(
        absl::StrCat("sse=", options->encryption, " must be AES256, aws:kms or aws:kms:dsse"));
  if (!uses_kms && !options->kms_key_id.empty())
    return absl::InvalidArgumentError("kms_key_id= needs sse=aws:kms or sse=aws:kms:dsse");
  if (!std::ranges::all_of(options->kms_key_id, absl::ascii_isgraph))
    return absl::InvalidArgumentError(
        "kms_key_id= must be the id, alias or ARN of a key, without spaces or control characters");
  return absl::OkStatus();
}

/// Takes each option from the URL if it is there, and otherwise from the settings of the AWS tools.
absl::Status ReadConnectionOptions(const Parameters& given, const std::string& bucket, StoreUse use,
                                   S3Options* options) {
  const AwsConfig config;
  options->region = FirstNonEmpty({given.at("region"), EnvironmentValue("AWS_REGION"),
                                   config.Option("AWS_DEFAULT_REGION", "region"), "us-east-1"});
  absl::StatusOr<std::string> bucket_url =
      BucketUrl(FirstNonEmpty({given.at("endpoint"), config.Endpoint("s3")}), options->region, bucket,
                FirstNonEmpty({given.at("addressing"),
                               config.Setting(config.profile(), "s3.addressing_style"), "auto"}));
  if (!bucket_url.ok()) return bucket_url.status();
  options->bucket_url = *std::move(bucket_url);
  const std::string ca_bundle = config.Option("AWS_CA_BUNDLE", "ca_bundle");
  options->ca_file = FirstNonEmpty({given.at("ca"), ca_bundle});
  options->attempts = use == StoreUse::kWriter ? kWriterAttempts : kReaderAttempts;
  const std::string attempts = config.Option("AWS_MAX_ATTEMPTS", "max_attempts");
  if (!attempts.empty() && (!absl::SimpleAtoi(attempts, &options->attempts) || options->attempts < 1 ||
                            options->attempts > kStoreAttemptsMax))
    return absl::InvalidArgumentError(absl::StrCat("AWS_MAX_ATTEMPTS or max_attempts is ", attempts,
                                                   "; use a number from 1 to ", kStoreAttemptsMax));
  // A private CA of the store does not sign Amazon's certificates.
  const std::string sts_endpoint = config.Endpoint("sts");
  const StsOptions sts{FirstNonEmpty({sts_endpoint, AmazonEndpoint("sts", options->region)}), options->region,
                       sts_endpoint.empty() ? ca_bundle : options->ca_file};
  options->credentials = [sts] { return FetchCredentials(sts); };
  return absl::OkStatus();
}

absl::StatusOr<std::unique_ptr<ObjectStore>> OpenS3(std::string_view text, StoreUse use) {
  const auto url = boost::urls::parse_uri({text.data(), text.size()});
  if (!url.has_value())
    return absl::InvalidArgumentError(
        absl::StrCat(ToAbsl(text), " is not a valid URL; use s3://bucket/prefix?endpoint=https://…"));
  S3Options options;
  const std::string bucket = url->host();
  options.prefix = url->path();
  while (absl::StartsWith(options.prefix, "/")) options.prefix.erase(0, 1);
  while (absl::EndsWith(options.prefix, "/")) options.prefix.pop_back();
  if (!options.prefix.empty()) options.prefix += "/";
  if (bucket.empty()) return absl::InvalidArgumentError("the URL has no bucket; use s3://bucket/prefix");
  Parameters given;
  for (const char* name :
       {"endpoint", "region", "ca", "addressing", "versions", "as_of", "sse", "kms_key_id"})
    given[name] = "";
  for (const auto& parameter : url->params()) {
    const auto found = given.find(parameter.key);
    if (found == given.end()) {
      return absl::InvalidArgumentError(
          absl::StrCat("the store's URL has the unknown parameter ", parameter.key,
                       "=; the valid parameters are endpoint, region and ca, as well as addressing, "
                       "versions, as_of, sse and kms_key_id"));
    }
    found->second = parameter.value;
  }
  if (absl::Status read = ReadVersionOptions(given, use, &options); !read.ok()) return read;
  if (absl::Status read = ReadEncryptionOptions(given, &options); !read.ok()) return read;
  if (absl::Status read = ReadConnectionOptions(given, bucket, use, &options); !read.ok()) return read;
  auto store = std::make_unique<S3Store>(std::move(options));
  if (absl::Status checked = store->CheckSettings(); !checked.ok()) return checked;
  return std::unique_ptr<ObjectStore>(std::move(store));
}

absl::StatusOr<std::unique_ptr<ObjectStore>> OpenFolder(absl::string_view path) {
  absl::ConsumePrefix(&path, "//");
  if (!absl::StartsWith(path, "/"))
    return absl::InvalidArgumentError("the folder must be an absolute path, such as file:/mnt/backup");
  std::error_code error;
  if (!std::filesystem::is_directory(std::string(path), error))
    return absl::InvalidArgumentError(
        absl::StrCat("there is no folder ", path, ": mount its disk, or create it if the store is new"));
  return std::make_unique<FolderStore>(std::string(path));
}

}  // namespace
}  // namespace paxledger::object_store

namespace paxledger {

absl::StatusOr<std::unique_ptr<ObjectStore>> OpenStore(std::string_view url, StoreUse use) {
  absl::string_view path = ToAbsl(url);
  if (absl::ConsumePrefix(&path, "file:")) return object_store::OpenFolder(path);
  if (absl::StartsWith(path, "s3://")) return object_store::OpenS3(url, use);
  if (absl::StartsWith(path, "/")) return object_store::OpenFolder(path);
  return absl::InvalidArgumentError(
      absl::StrCat("\"", path, "\" is neither file:/path nor s3://bucket/prefix"));
}

}  // namespace paxledger
