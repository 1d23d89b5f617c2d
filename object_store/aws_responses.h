#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

// Reads what S3 and the sources of credentials return. Nothing here does I/O.
namespace paxledger::object_store {

struct AwsCredentials {
  std::string key_id;
  std::string secret;
  std::string session{};   // empty unless the keys are temporary
  int64_t expires_us = 0;  // since the Unix epoch; 0: not known
  friend bool operator==(const AwsCredentials&, const AwsCredentials&) = default;
};

/// True if both keys are present, and all three values can be put in an HTTP header.
bool AreUsable(const AwsCredentials& credentials);

// Each returns nothing unless the text has usable credentials in its format.
std::optional<AwsCredentials> ParseProcessCredentials(const std::string& json);
std::optional<AwsCredentials> ParseContainerCredentials(const std::string& json);
/// `action`: "AssumeRole" or "AssumeRoleWithWebIdentity".
std::optional<AwsCredentials> ParseStsCredentials(const std::string& xml, const std::string& action);

/// The code in an error document of S3 or STS, such as "SlowDown". Empty if there is none. The document's
/// message is never used, because it can repeat a token.
std::string ParseErrorCode(const std::string& xml);
/// True if the same request may succeed later.
bool IsTransient(long http_status, const std::string& code);

/// A page of ListObjectsV2 or ListObjectVersions. Delete markers are left out.
struct ListingPage {
  struct Entry {
    std::string key;
    uint64_t bytes = 0;
    std::string version;  // empty if it is the current one
    int64_t stored_us = 0;
  };
  bool has_versions = false;
  std::vector<Entry> entries;  // by key, and the newest version of each key first
  std::vector<std::string> common_prefixes;
  std::string next;  // the continuation token or key marker; empty on the last page
  std::string next_version;
};

/// Returns nothing if the text is not a complete listing.
std::optional<ListingPage> ParseListing(const std::string& xml);

}  // namespace paxledger::object_store
