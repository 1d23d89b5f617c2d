#pragma once

#include <boost/json/fwd.hpp>

#include "absl/status/statusor.h"
#include "clients/cpp/client.h"

namespace paxledger {

/// OK for a 2xx response. kUnknown for a write that may have had an effect.
absl::Status AnswerStatus(const ClientAnswer& answer);

/// The body of a response.
/// Errors: those of `AnswerStatus`; kInternal  it is not a JSON object
[[nodiscard]] absl::StatusOr<boost::json::object> ReadObject(const ClientAnswer& answer);

}  // namespace paxledger
