#pragma once

#include <vector>

#include "api/v1/requests/body_fields.h"
#include "txn/context/write_requests.h"

namespace paxledger {

/// Reads one item of a batch of captures and voids.
void ReadHoldItem(JsonValue value, const BodyPath& path, FollowUpRequest* out,
                  std::vector<FieldError>* errors);

}  // namespace paxledger
