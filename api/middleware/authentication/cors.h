#pragma once

#include <span>
#include <string>

#include "api/http/wire/message.h"
#include "cluster/settings.h"

namespace paxledger {

/// For the answer to a request with an Origin: lets a page that one API server of the cluster served call the others, and no other page.
void AddCorsHeaders(const HttpRequest& request, const FleetView& fleet, HttpResponse* response,
                    std::span<const std::string> public_origins = {});

}  // namespace paxledger
