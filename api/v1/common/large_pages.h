#pragma once

#include <cstddef>

#include "absl/functional/any_invocable.h"
#include "api/v1/common/handlers.h"

namespace paxledger {

/// Calls `render`, on `context.aside` if the page has so many items that other clients would notice the wait.
/// `render` must own all that it uses, because it outlives its caller when the server stops.
Task<HttpResponse> RenderLargePage(ApiContext& context, const Call& call, size_t items,
                                   absl::AnyInvocable<HttpResponse()> render);

}  // namespace paxledger
