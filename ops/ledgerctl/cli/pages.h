#pragma once

#include <string>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "ops/ledgerctl/cli/json_read.h"

namespace paxledger {

/// Gives every item of a list to `each`, until that says false. `first_query`: of the first page alone, as "&prefix=a".
/// Errors: those of ReadObject
[[nodiscard]] absl::Status ForEachListed(Client& client, const std::string& path_and_query,
                                         absl::FunctionRef<bool(const boost::json::object&)> each,
                                         std::string first_query = "");
/// What may be sent twice.
[[nodiscard]] absl::Status PostRecord(Client& client, std::string path, std::string json);

}  // namespace paxledger
