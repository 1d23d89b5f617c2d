#pragma once

/// Help that the backup commands share.
namespace paxledger {

inline constexpr char kBackupUrlHelp[] = R"(
URL is the location of the backup:
  file:/path                                 an existing folder, on another disk or mounted from another machine
  s3://bucket/prefix?endpoint=https://host   a bucket in an object store; leave out the endpoint for Amazon S3
You can append &region=NAME, &ca=FILE, &addressing=path|virtual, &sse=AES256|aws:kms and &kms_key_id=ARN. S3 credentials come from
AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, a profile in ~/.aws, web identity or container credentials. See docs/operating/object-stores.md.
)";

}  // namespace paxledger
