#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "object_store/limits.h"

namespace paxledger::object_store {

struct CurlRequest {
  std::string method = "GET";
  std::string url{};  // with the query's names in order, as a signature needs them
  std::vector<std::string> headers{};
  std::string_view body{};  // of a PUT or POST
  std::string range{};      // of bytes; empty: all
  std::string sign_for{};   // "region:service" for AWS Signature Version 4; empty: unsigned
  std::string key_id{};
  std::string secret{};
  size_t response_bytes_max = kStoreResponseBytesMax;
  long seconds_max = 0;  // 0: no limit while data moves
  bool bypass_proxy = false;
};

struct CurlResponse {
  long status = 0;
  std::string content_type;
  std::string body;
};

/// Sends HTTP requests over a connection that it keeps open. It follows no redirect, and does not connect to
/// an instance metadata address, whatever a URL resolves to.
/// Threads: one at a time.
class CurlClient {
 public:
  /// `ca_file`: the certificates to trust, which are read again when the file changes. Empty: the system's.
  explicit CurlClient(std::string ca_file);
  ~CurlClient();
  CurlClient(const CurlClient&) = delete;
  CurlClient& operator=(const CurlClient&) = delete;

  /// Makes one attempt. A response with any HTTP status is a success. Errors name `server`, never the URL.
  /// Errors: kUnavailable       no complete response arrived
  ///         kPermissionDenied  the certificate is not trusted, the address is forbidden, or the response is
  ///                            too large
  [[nodiscard]] absl::StatusOr<CurlResponse> Send(const CurlRequest& request, const std::string& server);

 private:
  void Reconnect();

  std::string ca_file_;
  std::string ca_stamp_;    // identifies the version of the file that `handle_` uses
  void* handle_ = nullptr;  // CURL
};

/// The host to which `Send` would connect; an IPv6 address has brackets. Empty if the URL is invalid.
std::string HostOfUrl(const std::string& url);

/// `address`: a numeric IPv4 or IPv6 address in its usual form.
bool IsInstanceMetadataAddress(std::string_view address);

/// Percent-encodes everything except letters, digits and "-._~".
std::string PercentEncoded(std::string_view text);

}  // namespace paxledger::object_store
