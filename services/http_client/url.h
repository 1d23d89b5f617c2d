#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"
#include "services/http_client/address.h"

namespace paxledger {

/// An http or https URL of the plainest kind. Whatever two parsers might read differently is refused, and only what
/// Format writes is passed on.
struct HttpUrl {
  static constexpr size_t kBytesMax = 2048;

  bool secure = true;
  std::string host;                  // a name in lower case, or `address` as text
  std::optional<IpAddress> address;  // where the host is no name
  uint16_t port = 0;
  std::string target;  // path and query; begins with '/'

  /// Errors: kInvalidArgument  the message says why, and holds nothing of the text
  static absl::StatusOr<HttpUrl> Parse(std::string_view text);
  std::string Format() const;
  /// An address of loopback, or "localhost".
  bool NamesLoopback() const;
  friend bool operator==(const HttpUrl&, const HttpUrl&) = default;
};

/// Labels of lower-case letters, digits, '-' and '_', of which the last cannot be taken for a number.
bool IsHostName(std::string_view text);

}  // namespace paxledger
