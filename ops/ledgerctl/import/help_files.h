#pragma once

#include <string_view>

/// Help that several commands share: about the files that they read, and where backups are kept.
namespace paxledger {

inline constexpr char kBackupUrlHelp[] = R"(
URL is the location of the backup:
  file:/path                                 an existing folder, on another disk or mounted from another machine
  s3://bucket/prefix?endpoint=https://host   a bucket in an object store; leave out the endpoint for Amazon S3
You can append &region=NAME, &ca=FILE and &addressing=path|virtual. S3 credentials come from AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY,
a profile in ~/.aws, web identity or container credentials. See docs/operating/object-stores.md.
)";

/// Describes an option of a mapping (files/cells/mapping.h) as a flag. It is empty for an unknown name.
std::string_view ReadingFlagHelp(std::string_view name);

}  // namespace paxledger
