#pragma once

#include <optional>

#include "api/v1/common/handlers.h"
#include "base/digest.h"

namespace paxledger {

/// False below the level of access, on books that were restored as a drill, and where there is no cluster behind the service: then nothing
/// is noted, and nothing waits.
bool Supervises(const ApiContext& context);

/// Has the call's note chosen; an answer says why the call must not be done. A command to the cluster may be what gives shard 0 its
/// majority back, so it goes on without, and its note is written later. `body`: the digest that is noted.
Task<std::optional<HttpResponse>> TakeNote(ApiContext& context, const Call& call, Digest body);

}  // namespace paxledger
