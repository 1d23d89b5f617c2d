#pragma once

#include <string_view>

#include "clients/cpp/client.h"

namespace paxledger {

/// Whether the body names the id of what it creates.
bool HasOwnId(const ClientRequest& request);

/// Whether the body of a response is about another account, transfer or batch than the request. False if one of them names none.
bool IsAboutOtherId(const ClientRequest& request, std::string_view body);

}  // namespace paxledger
