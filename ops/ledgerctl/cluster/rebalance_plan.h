#pragma once

#include <boost/json.hpp>
#include <string>

#include "absl/status/status.h"

/// Reads the response of `GET /v1/cluster/rebalance`.
namespace paxledger {

/// For a person: the load of each node before and after the plan, and the moves.
std::string RenderRebalanceTables(const boost::json::object& plan);

/// Errors: kFailedPrecondition  a node did not report its load, so the plan may be wrong
[[nodiscard]] absl::Status CheckAllNodesReported(const boost::json::object& plan);

}  // namespace paxledger
