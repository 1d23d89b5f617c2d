#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "base/bytes.h"
#include "base/json/exact_json.h"
#include "base/json/json_objects.h"
#include "base/strong_id.h"
#include "clients/cpp/client.h"
#include "clients/cpp/src/answer_status.h"

/// Reads members of answers. What is absent or of another type reads as empty or zero: answers may grow, and
/// the callers print what is there.
namespace paxledger {

/// Minor units of `asset`, with or without a minus, as people write them: "-12.50".
std::string JsonMoney(const boost::json::object& object, std::string_view name, std::string_view asset);
/// The other way: "12.50" of USD/2 is 1250.
/// Errors: kInvalidArgument
[[nodiscard]] absl::StatusOr<Uint128> InMinorUnits(std::string_view decimal, std::string_view asset);
/// Empty ones where the member is absent.
std::vector<LogIndex> JsonIndexes(const boost::json::object& object, std::string_view name);

}  // namespace paxledger
