#pragma once

#include <string>
#include <vector>

#include "absl/time/time.h"
#include "object_store/curl_client.h"

namespace paxledger::object_store {

/// The headers to send for `request`: its own, with Host, X-Amz-Date and an Authorization of AWS Signature
/// Version 4 that covers them all. If the URL is invalid, they are only its own.
///
/// libcurl can sign too. But the version in Debian 12 sorts a header after those whose names begin with its
/// name, so S3 would reject every upload that has both headers for encryption with a KMS key.
std::vector<std::string> SignedHeaders(const CurlRequest& request, absl::Time now);

}  // namespace paxledger::object_store
