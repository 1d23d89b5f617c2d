#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "services/http_client/address.h"
#include "services/http_client/outbound.h"
#include "services/http_client/url.h"

namespace paxledger {

/// Where a request may go whose URL came through the API. Pure: it neither resolves nor connects.
/// Threads: any.
class AddressGuard {
 public:
  /// Errors: kInvalidArgument  names the network or host that is wrong
  static absl::StatusOr<AddressGuard> Of(const OutboundOptions& options);

  /// Errors: kInvalidArgument  the message says why not, and may be shown
  [[nodiscard]] absl::Status CheckUrl(const HttpUrl& url) const;
  /// Whether there are `addresses` of the URL's host, and each of them is open. `nodes`: those of the cluster.
  bool Allows(const HttpUrl& url, std::span<const IpAddress> addresses,
              std::span<const IpAddress> nodes) const;

 private:
  AddressGuard() = default;
  bool IsOpen(const HttpUrl& url, const IpAddress& address, std::span<const IpAddress> nodes) const;

  std::vector<IpNetwork> networks_;
  std::vector<std::string> hosts_;  // a name, or from its dot on the end of names
  std::vector<uint16_t> ports_;
  bool loopback_ = false;
};

}  // namespace paxledger
