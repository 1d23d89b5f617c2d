#pragma once

#include <span>
#include <string>
#include <string_view>

#include "services/http_client/address.h"

namespace paxledger {

/// The last address in `forwarded_for` and `peer` that is not a trusted proxy. The client can forge anything before it.
std::string ClientAddress(IpAddress peer, std::string_view forwarded_for,
                          std::span<const IpNetwork> trusted_proxies);

}  // namespace paxledger
