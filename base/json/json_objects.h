#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "base/bytes.h"

namespace paxledger {

/// Write the result, or a part of it, with `ExactJsonText`.
/// Errors: kInternal  not a JSON object
[[nodiscard]] absl::StatusOr<boost::json::object> ParseJsonObject(std::string_view text);

// A member that is absent, or of another type, reads as empty or zero.
std::string JsonText(const boost::json::object& object, std::string_view name);
bool JsonTrue(const boost::json::object& object, std::string_view name);
/// A number, or a decimal string of one.
int64_t JsonInteger(const boost::json::object& object, std::string_view name);
Uint128 JsonAmount(const boost::json::object& object, std::string_view name);
const boost::json::array& JsonArray(const boost::json::object& object, std::string_view name);
std::vector<boost::json::object> JsonObjects(const boost::json::object& object, std::string_view name);
const boost::json::object& JsonObject(const boost::json::object& object, std::string_view name);

}  // namespace paxledger
