#pragma once

#include <span>

#include "api/http/routing/router.h"

namespace paxledger {

/// Every call there is. `api/openapi.yaml` documents exactly these; a test compares.
std::span<const RouteSpec> Routes();

}  // namespace paxledger
