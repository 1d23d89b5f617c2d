#pragma once

#include <initializer_list>
#include <map>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"

// The settings that AWS tools share: environment variables, the config file and the credentials file.
namespace paxledger::object_store {

/// Values by section and key. A nested key is joined to its parent with a dot: "s3.addressing_style".
using IniSections = std::map<std::string, std::map<std::string, std::string>>;

/// Skips lines that it does not understand, because other tools keep their settings in the same files.
IniSections ParseIni(std::string_view text);

/// Empty if the variable is not set.
std::string EnvironmentValue(const char* name);
std::string FirstNonEmpty(std::initializer_list<std::string> values);

/// Errors: kNotFound; kInvalidArgument  it cannot be read, or is larger than kCredentialBytesMax
[[nodiscard]] absl::StatusOr<std::string> ReadCredentialFile(const std::string& path);

/// The two files as they were when it was constructed.
class AwsConfig {
 public:
  /// A file that cannot be read counts as empty; see `files`.
  AwsConfig();

  /// The selected profile.
  const std::string& profile() const { return profile_; }
  bool HasProfile(const std::string& profile) const;
  /// From the credentials file, or else from the config file. Empty if it is in neither.
  std::string Setting(const std::string& profile, const std::string& key) const;
  /// The environment variable, or else the setting of the selected profile.
  std::string Option(const char* variable, const std::string& key) const;
  /// The endpoint that is configured for "s3" or "sts"; empty if there is none.
  std::string Endpoint(const std::string& service) const;

  /// For messages: the paths of both files, and why any could not be read.
  const std::string& files() const { return files_; }

 private:
  std::string profile_;
  IniSections credentials_;
  IniSections config_;
  std::string files_;
};

/// Amazon's own endpoint for "s3" or "sts".
std::string AmazonEndpoint(const std::string& service, const std::string& region);

/// The URL to which "/" and an object's key are appended. `endpoint` is empty for Amazon S3. `addressing` is
/// "path", "virtual" or "auto", which means virtual for Amazon S3 if the bucket's name allows it.
/// Errors: kInvalidArgument
[[nodiscard]] absl::StatusOr<std::string> BucketUrl(std::string endpoint, const std::string& region,
                                                    const std::string& bucket, const std::string& addressing);

}  // namespace paxledger::object_store
