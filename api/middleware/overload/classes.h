#pragma once

#include <cstdint>
#include <string_view>

#include "api/middleware/authentication/admission.h"
#include "base/priority.h"

namespace paxledger {

WorkClass ClassOf(const Call& call);

/// Whether the time that it takes tells of queues: one small piece of work, which waits for nothing that its client chose.
bool IsTimed(const Call& call);

/// Of a batch, `{"transfers":[{…},{…}]}`, without parsing it. Of any other text some number below its length.
uint64_t CountItems(std::string_view body);

}  // namespace paxledger
